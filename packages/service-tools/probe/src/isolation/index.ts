/** The namespaces that keep a program away from the user's files and databases. They can change in any release. */
export { describeSqlite, listChangedFiles, listSqliteFiles } from "./changed-files.ts";
export { enterIsolation } from "./isolate.ts";
export { findNamespaces, isolationFixes, IsolationError, readNamespaceIds } from "./namespaces.ts";
