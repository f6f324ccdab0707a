/** Builds the site from another process, without loading the book. These names can change in any release. */
export { hasLinkPreviews } from "../data/link-previews.ts";
export { BuilderProcess } from "./builder-process.ts";
export { hashHandbook } from "./handbook-hash.ts";
export { startPreview } from "./start-preview.ts";
export { isOwnOutput, watchSources } from "./watch-sources.ts";
