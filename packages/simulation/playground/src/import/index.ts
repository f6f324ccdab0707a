export { formatImportNotes, importGraph } from "./import-graph.ts";
export { maxImportBytes } from "./parse-file.ts";
