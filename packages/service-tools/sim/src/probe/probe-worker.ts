// The process that runs the simulator, which patches Node's globals as it loads.
import { assertUsable } from "../internals/install.ts";
import type { Database, PostgresDatabase } from "../api.ts";
import { outside, storage } from "../context.ts";
import { startPostgres } from "../databases/postgres-setup.ts";
import { startRedis } from "../databases/redis-setup.ts";
import { isPortable } from "../databases/launch.ts";
import { interceptExit } from "../internals/process.ts";
import { watchForStalls } from "../internals/stall-watchdog.ts";
import { createBackend } from "./backend.ts";
import { MissingDatabase } from "./bench.ts";
import { installChildren } from "./children.ts";
import { dropDatagrams } from "./datagrams.ts";
import { answerLookups } from "./lookups.ts";
import { runMigration } from "./migrate.ts";
import { listLoadedSettings } from "./processes.ts";
import { protectFiles } from "./protect-files.ts";
import type { WorkerPlan, WorkerResult } from "./run-probe.ts";
import { SimulatedOutside } from "./simulated-outside.ts";
import { readReason } from "./run-results.ts";
import { seedLateExtensions } from "./stores.ts";
import { isolateTracers } from "./telemetry.ts";
import { explore, loadFakes } from "@fieldbook/probe";
import type { Plan, Result, WorkerMessage } from "@fieldbook/probe";
import { IsolationError } from "@fieldbook/probe/isolation";

const report = (message: WorkerMessage<WorkerResult>): Promise<unknown> =>
  new Promise((done) => process.send!(message, done));

async function probe(plan: Plan): Promise<Result> {
  assertUsable();
  interceptExit();
  const { migrate, cwd } = plan;
  const schema = [seedLateExtensions, ...(plan.schema === undefined ? [] : [plan.schema])];
  const services = new SimulatedOutside(await storage.run(undefined, loadFakes, plan));
  const { wanted } = services.router;
  if (plan.postgres) wanted.add("db");
  if (plan.redis) wanted.add("redis");
  const notes = new Set<string>();
  installChildren();
  answerLookups();
  isolateTracers();
  dropDatagrams(() => notes.add("Dropped: UDP packets"));
  let postgres: PostgresDatabase | undefined;
  let redis: Database | undefined;
  try {
    // The search starts again whenever the service turns out to need another database.
    for (;;) {
      const runCommand = migrate === undefined ? undefined : (url: string) => runMigration(migrate, url, plan);
      if (wanted.has("db")) postgres ??= await startPostgres({ schema, cwd, migrate: runCommand });
      if (wanted.has("redis")) redis ??= await startRedis();
      const backend = createBackend(plan, { postgres, redis, outside: services, keyColumns: new Map(), catalog: [] });
      const stopWatching = watchForStalls(60_000);
      try {
        const result = await explore(plan, backend, (progress) => void report({ progress }));
        const names = [postgres && "PostgreSQL", redis && "Redis"].filter((name) => name !== undefined);
        const note = `Private servers: ${names.join(", ")}${isPortable() ? " (portable mode)" : ""}`;
        return { ...result, notes: [...(names.length > 0 ? [note] : []), ...result.notes, ...notes] };
      } catch (error) {
        if (!(error instanceof MissingDatabase)) throw error;
      } finally {
        stopWatching();
      }
    }
  } finally {
    await Promise.all([postgres?.stop(), redis?.stop()]);
  }
}

async function probeSafely(plan: WorkerPlan): Promise<WorkerResult> {
  const summarizeFiles = protectFiles(plan);
  const result: Result = await probe(plan).catch((error: unknown) => ({
    findings: [],
    coverage: [],
    notes: [],
    unknown: [readReason(error, plan)],
  }));
  const { notes, unknown } = summarizeFiles();
  return {
    result: { ...result, notes: [...result.notes, ...notes], unknown: [...result.unknown, ...unknown] },
    loaded: listLoadedSettings(),
  };
}

async function main(plan: WorkerPlan): Promise<void> {
  const result = await probeSafely(plan).catch((error: unknown) => {
    if (error instanceof IsolationError) return { problem: error.reason };
    throw error;
  });
  await report({ result });
  process.exit(0);
}

process.once("message", (plan: WorkerPlan) => void outside(() => main(plan)));
process.once("disconnect", () => process.exit(2));
