import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { once } from "node:events";
import { DatabaseSync } from "node:sqlite";
import { Worker } from "node:worker_threads";
import { expect, it, onTestFinished } from "vitest";

it("doesn't mistake a locked file for a corrupt one", async () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-locked-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const file = join(dir, "locked.sqlite");
  const database = new DatabaseSync(file);
  onTestFinished(() => database.close());
  database.exec("pragma locking_mode = exclusive; pragma journal_mode = wal; create table thread (id)");
  const worker = new Worker(new URL("integrity-check-worker.ts", import.meta.url), { workerData: file });
  expect(await once(worker, "message")).toEqual([undefined]);
});
