// The back end for `probe --run`, which runs the user's own command behind proxies.
import { NoVerdict } from "../backend.ts";
import type { Backend } from "../backend.ts";
import { Normalizer } from "../data/normalizer.ts";
import { explore } from "../search/explore.ts";
import type { ProgressListener, SearchPlan, Result } from "../types.ts";
import { Crash } from "./fleet.ts";
import { Rig } from "./rig.ts";
import type { ProcessOptions } from "./rig.ts";
import type { Sandbox } from "./sandbox.ts";
import { ProcessSession } from "./session.ts";
import { survey } from "./survey.ts";

function summarize({ sandbox, stubs, lateMs, hangMs }: Rig): ReturnType<Backend["summarize"]> {
  const [{ notes, unknown }, { stubbed }] = [sandbox.summarize(), stubs.services];
  return {
    unknown,
    notes: [
      ...notes,
      ...(stubbed.size > 0 ? [`Stubbed with 200 {}: ${[...stubbed].join(", ")}`] : []),
      "Not tried: slow replies, outages, a rival that retries during an overlap, and faults in queries that only a new process or connection sends",
      `Waited ${lateMs / 1000} s of idle time for missing work, and up to ${(2 * hangMs) / 1000} s for a Retry-After. To outlast a longer lease, sweeper, or TTL, shorten it or raise --settle.`,
      `Not seen: work that starts after ${lateMs / 1000} s of idle time, or on a timer after an error response`,
    ],
  };
}

async function createBackend(rig: Rig, plan: SearchPlan, onProgress: ProgressListener): Promise<Backend> {
  const { issuedIds, hosts } = rig.stubs.services;
  const hints = { issuedIds, outsideHosts: hosts, keyColumns: new Map<string, string[]>() };
  const surveyed = await rig.supervise(() => survey(rig, plan, new Normalizer(plan.ignore, hints), onProgress));
  for (const store of rig.sandbox.stores)
    for (const [table, columns] of await store.readKeyColumns()) hints.keyColumns.set(table, columns);
  return {
    hints,
    hasVirtualTime: false,
    open: (earlier) => new ProcessSession(rig, surveyed, earlier.length),
    summarize: () => summarize(rig),
  };
}

function describeHangs(result: Result, { hangMs }: Rig): Result {
  const summary = `gets no response while the service is idle for ${hangMs / 1000} s`;
  return { ...result, findings: result.findings.map((item) => (item.check === "hang" ? { ...item, summary } : item)) };
}

/** Probes the service in a sandbox. It stops the service before it returns, but not the sandbox's servers. */
export async function probeProcesses(
  plan: SearchPlan,
  sandbox: Sandbox,
  options: ProcessOptions,
  onProgress: ProgressListener,
): Promise<Result> {
  const rig = new Rig(sandbox, options);
  try {
    const report: ProgressListener = (text, partial) => onProgress(text, partial && describeHangs(partial, rig));
    return describeHangs(await explore(plan, await createBackend(rig, plan, onProgress), report), rig);
  } catch (error) {
    if (!(error instanceof NoVerdict || error instanceof Crash)) throw error;
    const { notes, unknown } = sandbox.summarize();
    const reason = error instanceof Crash ? `with no faults, ${error.message}` : error.message;
    return { findings: [], coverage: [], notes, unknown: [reason, ...unknown] };
  } finally {
    await rig.fleet.close();
    rig.wire.release();
  }
}
