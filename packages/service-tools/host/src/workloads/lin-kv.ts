import { casRegister, checkLinearizable, nameProcesses } from "@fieldbook/check";
import { milliseconds } from "@fieldbook/kernel";
import type { Workload } from "../workload.ts";
import { readAnswer, withSchemaCheck } from "./responses.ts";

/**
 * The number of values in use at a time. It's small so that compare-and-set often succeeds. The values increase over
 * time, which makes stale reads detectable.
 */
const valueCount = 5;
/** Clients switch to new keys after this many operations. Short histories are faster to check and easier to explain. */
const operationsPerKey = 30;
const defaultKeys = 2;

/** Maelstrom error codes that reveal a key's value. */
const keyDoesNotExist = 20;
const preconditionFailed = 22;

export const linKv: Workload = {
  name: "lin-kv",
  description: "clients read, write, and compare-and-set keys, and the history is linearizable",
  timeout: ({ latency }) => Math.max(10 * latency, milliseconds(1_000)),
  call({ keyCount = defaultKeys }, { k }, draws) {
    const key = keyCount * Math.floor(k / operationsPerKey) + draws.below(keyCount, 0);
    const kind = draws.below(3, 1);
    if (kind === 0) return { f: "read", key, input: null, body: { type: "read", key } };
    const value = k + draws.below(valueCount, 2);
    if (kind === 1) return { f: "write", key, input: value, body: { type: "write", key, value } };
    const from = k + draws.below(valueCount, 3);
    return { f: "cas", key, input: [from, value], body: { type: "cas", key, from, to: value } };
  },
  complete: ({ f }, reply) => (f === "read" ? readAnswer(reply, "read_ok", "value") : readAnswer(reply, `${f}_ok`)),
  refused({ f }, { code }) {
    // "Key does not exist" is a result like any other, so the checker has to verify it.
    if (f === "read" && code === keyDoesNotExist) return { outcome: "ok", output: null };
    const differs = f === "cas" && (code === keyDoesNotExist || code === preconditionFailed);
    return differs ? { outcome: "ok", output: false } : undefined;
  },
  properties: (settings) =>
    withSchemaCheck(settings, [
      {
        id: "linearizable",
        description:
          "The history is linearizable: one order of all operations explains every response and respects real time.",
        judge({ history }, explain) {
          const result = checkLinearizable(history, casRegister, { reduce: explain });
          if (result.verdict === "holds") return { verdict: "holds", message: "The history is linearizable." };
          if (result.verdict === "unknown") return result;
          const { says: text, operations } = result.contradiction;
          // A client that times out continues as a new process, but the timeline names clients.
          const message = nameProcesses(text, (process) => `c${(process % settings.clients) + 1}`);
          return { verdict: "violated", message, operations };
        },
      },
    ]),
};
