import {
  checkListAppend,
  checkRwRegister,
  explainAnomaly,
  findIsolationLevel,
  titleOf,
  whyViolated,
} from "@fieldbook/check";
import type { History, IsolationLevel, Operation, TransactionsVerdict, Value } from "@fieldbook/check";
import type { OperationDraws, Property } from "@fieldbook/engine";
import type { TestSettings, Turn, Workload } from "../workload.ts";
import { list, readAnswer, withSchemaCheck } from "./responses.ts";

const defaultKeys = 10;

/** @param write The name of the micro-operation that changes a key. */
const createTransactionWorkload = (
  name: string,
  description: string,
  write: "append" | "w",
  check: (history: History) => TransactionsVerdict,
): Workload => ({
  name,
  description,
  call(settings, turn, draws) {
    const txn = generateSteps(settings, turn, draws, write);
    return { f: "txn", input: txn, body: { type: "txn", txn } };
  },
  complete: (_call, reply) => readAnswer(reply, "txn_ok", "txn", list),
  properties: (settings) =>
    withSchemaCheck(settings, [sameSteps, ...settings.consistency.map((model) => satisfiesLevel(model, check))]),
  // Reading a register doesn't reveal the order of its writes, and that order is all that read uncommitted constrains.
  caveats: ({ consistency }) =>
    write === "w" && consistency.includes("read-uncommitted")
      ? ["This workload can't detect dirty writes (G0), which read uncommitted forbids. Use txn-list-append for that."]
      : [],
});

export const txnListAppend = createTransactionWorkload(
  "txn-list-append",
  "transactions read and append to lists, and satisfy an isolation level",
  "append",
  checkListAppend,
);

export const txnRwRegister = createTransactionWorkload(
  "txn-rw-register",
  "transactions read and write registers, and satisfy an isolation level",
  "w",
  (history) => checkRwRegister(history.map(withoutZeros), { initial: null }),
);

/** No transaction writes 0, so a read of 0 is a language's default for a missing key and means null. */
function withoutZeros(operation: Operation): Operation {
  const { output } = operation;
  if (!Array.isArray(output)) return operation;
  const steps = (output as readonly (readonly Value[])[]).map((step) =>
    step[2] === 0 ? [...step.slice(0, 2), null] : step,
  );
  return { ...operation, output: steps };
}

/** Keys are retired after about `maxWritesPerKey` writes. Every written value is unique. */
function generateSteps(
  { keyCount = defaultKeys, maxTxnLength, maxWritesPerKey, clients }: TestSettings,
  { client, k }: Turn,
  draws: OperationDraws,
  write: "append" | "w",
): readonly Value[] {
  const transaction = k * clients + client;
  const writesPerTxn = (maxTxnLength + 1) / 4;
  const generation = Math.floor((transaction * writesPerTxn) / (keyCount * maxWritesPerKey));
  return Array.from({ length: 1 + draws.below(maxTxnLength, 0) }, (_, step): Value => {
    // Half of the steps use a hot key that other clients are using at the same time.
    const choice = draws.below(2 * keyCount, 2 * step + 1);
    const key = generation * keyCount + (choice < keyCount ? choice : k % keyCount);
    const isRead = draws.below(2, 2 * step + 2) === 0;
    return isRead ? ["r", key, null] : [write, key, transaction * maxTxnLength + step + 1];
  });
}

/** The checkers trust a response, so it has to describe the transaction that was requested. */
const sameSteps: Property<unknown> = {
  id: "same-steps",
  description: "Every response repeats its transaction's steps, with the values of its reads filled in.",
  judge({ history }) {
    const mismatch = history.findIndex(
      ({ outcome, input, output }) => outcome === "ok" && !isResponseTo(input as readonly Value[], output),
    );
    if (mismatch === -1) return { verdict: "holds", message: "Every response matches its transaction." };
    const { input, output } = history[mismatch]!;
    const message = `The response “${JSON.stringify(output)}” doesn't match its transaction, “${JSON.stringify(input)}”.`;
    return { verdict: "violated", message, operations: [mismatch] };
  },
};

function isResponseTo(requested: readonly Value[], returned: Value | undefined): boolean {
  if (!Array.isArray(returned) || returned.length !== requested.length) return false;
  return requested.every((step, index) => {
    const [f, key, value] = step as readonly Value[];
    const [returnedF, returnedKey, result, ...extra] = (returned[index] ?? []) as readonly Value[];
    return returnedF === f && returnedKey === key && extra.length === 0 && (f === "r" || result === value);
  });
}

const satisfiesLevel = (model: string, check: (history: History) => TransactionsVerdict): Property<unknown> => {
  const level = findIsolationLevel(model)!;
  return {
    id: level,
    description: `Transactions are ${titleOf(level)}.`,
    judge: ({ history }) => checkLevel(history, level, check(history)),
  };
};

function checkLevel(history: History, level: IsolationLevel, result: TransactionsVerdict): ReturnType<LevelChecker> {
  const verdict = result.levels[level];
  if (verdict === "holds") return { verdict, message: `The transactions are ${titleOf(level)}.` };
  const anomaly = whyViolated(result, level);
  if (verdict === "violated" && anomaly !== undefined) {
    return {
      verdict,
      kind: anomaly.name,
      message: `The transactions aren't ${titleOf(level)}: ${explainAnomaly(history, anomaly)}`,
      operations: anomaly.transactions.toSorted((a, b) => a - b),
    };
  }
  return { verdict: "unknown", message: `Couldn't determine whether the transactions are ${titleOf(level)}.` };
}

type LevelChecker = Extract<Property<unknown>, { judge: unknown }>["judge"];
