import { nameAnomaly } from "@fieldbook/check";
import { hashText, keyedRandom } from "@fieldbook/kernel";
import { Recorder } from "../recorder.ts";
import { checkHistory } from "../report/check-history.ts";
import type { CheckedHistory, Run } from "../report/report.ts";
import { findShortestProof } from "./shortest-proof.ts";
import type { TestTable } from "./test-table.ts";
import { Transaction } from "./transaction.ts";

const transactionCount = 400;
const maxSteps = 4;
/** Three keys are in use at a time, and the window moves on every ten transactions to keep the lists short. */
const activeKeys = 3;
const transactionsPerKey = 10;

const formatKey = (index: number): string => `k${index}`;

function generateTransaction(seed: number, index: number) {
  const pickBelow = (label: string, limit: number): number =>
    keyedRandom(seed).below(limit, index, hashText(label) >>> 0);
  const steps = Array.from({ length: 1 + pickBelow("length", maxSteps) }, (_, step) => ({
    isRead: pickBelow(`action ${step}`, 2) === 0,
    key: Math.floor(index / transactionsPerKey) + pickBelow(`key ${step}`, activeKeys),
  }));
  // Appending in key order avoids most deadlocks, which take PostgreSQL a second each to detect.
  const appendKeys = steps.flatMap(({ isRead, key }) => (isRead ? [] : [key])).sort((a, b) => a - b);
  return steps.map(({ isRead, key }) =>
    isRead ? (["read list", formatKey(key)] as const) : (["append", formatKey(appendKeys.shift()!)] as const),
  );
}

/** Runs random list-append transactions from all sessions at once and checks them for serializability. */
export async function runRandomWorkload(table: TestTable, seed: number): Promise<Run> {
  const keyCount = transactionCount / transactionsPerKey + activeKeys;
  await table.reset(Array.from({ length: keyCount }, (_, index) => formatKey(index)));
  const recorder = new Recorder();
  let started = 0;
  await Promise.all(
    table.sessions.map(async (session) => {
      while (started < transactionCount) {
        const transaction = new Transaction(table, session, recorder);
        for (const [action, key] of generateTransaction(seed, started++)) await transaction.step(action, key);
        await transaction.step("commit");
      }
    }),
  );
  const fullHistory: CheckedHistory = { model: "list-append", consistency: "serializable", events: recorder.events };
  const { verdict, transactions, recorded } = checkHistory(fullHistory);
  if (verdict.verdict === "unknown") throw new Error(verdict.message);
  if (verdict.verdict !== "violated") {
    const committed = recorder.events.filter(({ type }) => type === "ok").length;
    const detail = `${committed} of ${transactionCount} committed`;
    // A database that aborts nearly everything has no anomalies, but hasn't been tested either.
    if (committed < transactionCount / 10) throw new Error(`Only ${detail}.`);
    return { outcome: "not observed", detail, timeline: [], fullHistory };
  }
  // Serializability doesn't depend on real-time order.
  const anomalies = transactions!.anomalies.filter(({ order }) => order === "data");
  return {
    outcome: "observed",
    ...findShortestProof(fullHistory, recorded.history, anomalies),
    anomalies: [...new Set(anomalies.map(nameAnomaly))],
    fullHistory,
  };
}
