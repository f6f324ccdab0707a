export type { ComposeOptions } from "./compose-calls.ts";
export { ImportError } from "./draft.ts";
export { formatImportNotes, importGraph } from "./import-graph.ts";
export type { ImportedGraph } from "./import-graph.ts";
export { maxImportBytes } from "./parse-file.ts";
