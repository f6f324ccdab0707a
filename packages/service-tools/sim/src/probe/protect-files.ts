// Keeps the service from changing the user's files. The simulator already stops its commands and real connections.
import { describeSqlite, enterIsolation, listChangedFiles, listSqliteFiles } from "@fieldbook/probe/isolation";
import { blockWrites } from "./blocked-writes.ts";
import type { WorkerPlan } from "./run-probe.ts";

/**
 * Call it before any of the user's code runs. It returns a function that lists its additions to the report.
 *
 * @throws IsolationError if the namespaces can't be set up.
 */
export function protectFiles({ protection, cwd, ignore }: WorkerPlan): () => { notes: string[]; unknown: string[] } {
  if (protection.kind === "namespaces") {
    const files = enterIsolation(cwd, protection.outerIds);
    return () => ({
      notes: [],
      unknown: listSqliteFiles(files.listWritten(), ignore).map((path) => describeSqlite("the service", path)),
    });
  }
  const startedAt = Date.now();
  if (protection.kind === "blocked-writes") {
    blockWrites();
    return () => ({ notes: [], unknown: [] });
  }
  return () => ({
    notes: ["Not isolated: the service could change your files, and its migration could reach your network."],
    unknown: listSqliteFiles(listChangedFiles(cwd, startedAt), ignore).map((path) =>
      describeSqlite("the service", path),
    ),
  });
}
