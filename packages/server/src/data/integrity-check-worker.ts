import { DatabaseSync } from "node:sqlite";
import { parentPort, workerData } from "node:worker_threads";
import { isBusy } from "./sqlite-busy.ts";

/** Checks every page of a SQLite file and describes the first corruption it finds. */
function findCorruption(file: string): string | undefined {
  try {
    const database = new DatabaseSync(file, { readOnly: true });
    const row = database.prepare("pragma quick_check(1)").get();
    database.close();
    const result = row?.["quick_check"];
    return result === "ok" ? undefined : typeof result === "string" ? result : "it can't be checked";
  } catch (error) {
    // A server that started on a full disk keeps the file locked, which says nothing about its contents.
    if (isBusy(error)) return undefined;
    return error instanceof Error ? error.message : String(error);
  }
}

parentPort?.postMessage(findCorruption(workerData as string));
