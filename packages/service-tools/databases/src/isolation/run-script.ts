import { setTimeout as sleep } from "node:timers/promises";
import { Recorder } from "../recorder.ts";
import { findAnomaly } from "../report/check-history.ts";
import type { CheckedHistory, Run, TimelineStep } from "../report/report.ts";
import type { Script } from "../report/scripts.ts";
import type { Session } from "./sql.ts";
import type { TestTable } from "./test-table.ts";
import { Transaction } from "./transaction.ts";
import type { Action } from "./transaction.ts";

const actions: Readonly<Record<string, Action>> = {
  r: "read",
  w: "write",
  i: "insert",
  s: "search",
  t: "touch",
  c: "commit",
  a: "abort",
};

/** How often to ask whether a running statement is blocked. It only affects speed, never the order of steps. */
const pollMs = 2;

interface Client {
  readonly name: string;
  readonly session: Session;
  readonly transaction: Transaction;
  /** Set while a step is running. It stays set if the step throws. */
  running?: Promise<void>;
  hasBlocked?: boolean;
}

/** Runs an interleaving. Each step starts once every earlier step has returned or the database says it's blocked. */
export async function runScript(table: TestTable, script: Script): Promise<Run> {
  await table.reset(["x", "y", "z"]);
  const recorder = new Recorder();
  const clients = table.sessions.map((session, index): Client => {
    return { name: `T${index + 1}`, session, transaction: new Transaction(table, session, recorder) };
  });
  const isControl = table.setting.begin.length === 0;
  const remaining = ((isControl && script.controlSteps) || script.steps)
    .split(" ")
    .map((step) => ({ client: clients[Number(step[0]) - 1]!, action: actions[step[1]!]!, key: step[2] }));
  const finished: TimelineStep[] = [];
  while (remaining.length > 0 || listRunningSteps(clients).length > 0) {
    const next = remaining.findIndex(({ client }) => client.running === undefined);
    const step = next < 0 ? undefined : remaining.splice(next, 1)[0];
    // Everyone with steps left is blocked, so the database has to break the deadlock.
    if (step === undefined) await Promise.race(listRunningSteps(clients));
    else step.client.running = runStep(step.client, step.action, step.key, finished);
    await settle(clients);
    if (step?.client.running !== undefined) {
      step.client.hasBlocked = true;
      finished.push({ actor: step.client.name, text: "blocks" });
    }
    // The response to a commit can arrive after the response to a step that it unblocked.
    const isEnd = step?.action === "commit" || step?.action === "abort";
    const rank = ({ actor }: TimelineStep): number => (isEnd && actor === step.client.name ? 0 : 1);
    recorder.timeline.push(...finished.splice(0).sort((a, b) => rank(a) - rank(b)));
  }
  const { events, timeline } = recorder;
  const history: CheckedHistory = { model: "rw-register", consistency: script.level ?? "serializable", events };
  const anomaly = findAnomaly(history);
  if (anomaly !== undefined) return { outcome: "observed", detail: anomaly, timeline, history };
  return { outcome: "not observed", detail: describeConflict(clients), timeline, history };
}

async function runStep(client: Client, action: Action, key: string | undefined, log: TimelineStep[]): Promise<void> {
  const text = await client.transaction.step(action, key);
  if (text !== undefined) log.push({ actor: client.name, text });
  client.running = undefined;
}

const listRunningSteps = (clients: readonly Client[]): Promise<void>[] =>
  clients.flatMap(({ running }) => running ?? []);

/** Waits until every running step is blocked. */
async function settle(clients: readonly Client[]): Promise<void> {
  for (;;) {
    const busy = clients.filter(({ running }) => running !== undefined);
    if (busy.length === 0) return;
    await Promise.race([...listRunningSteps(busy), sleep(pollMs)]);
    let blocked = 0;
    for (const { running, session } of busy) if (running !== undefined && (await session.isBlocked())) blocked += 1;
    // A step that finished during the check may have released a lock, so the results only count if none did.
    if (blocked === busy.length && listRunningSteps(busy).length === busy.length) return;
  }
}

function describeConflict(clients: readonly Client[]): string {
  const aborted = clients.find(({ transaction }) => transaction.abortReason !== undefined);
  if (aborted !== undefined) return `${aborted.name} was aborted`;
  const blocked = clients.find(({ hasBlocked }) => hasBlocked);
  return blocked === undefined ? "" : `${blocked.name} blocked`;
}
