import { describeOperation } from "../../describe-operation.ts";
import { showValue } from "../../value.ts";
import { grouped } from "../../verdict.ts";
import type { RecordsModel, RecordsVerdict } from "../single-pass.ts";
import { findNonmonotonicSend, PollOrder } from "./client-order.ts";
import { LogIndex } from "./log-index.ts";
import { parseLogSteps } from "./log-steps.ts";
import type { LogStep } from "./log-steps.ts";
import { findDirtyPoll, findLostWrite, findOffsetConflict, findPollCycle, findUnseen } from "./record-anomalies.ts";

/**
 * A Kafka-style log: records get ascending offsets, and each consumer polls all of them in that order. The anomalies and
 * their names are those of `jepsen.tests.kafka`.
 */
export const log: RecordsModel = {
  name: "log",
  kept: "no record was lost, duplicated, reordered, skipped, or polled before it committed",
  initial: null,
  operations: {
    send: "question",
    poll: "question",
    txn: "question",
    assign: "question",
    subscribe: "question",
    crash: "question",
    "debug-topic-partitions": "question",
  },
  extraFields: ["seek-to-beginning?", "rebalance-log"],
  readsPartialOutput: true,
  check(history) {
    const steps: (readonly LogStep[])[] = [];
    for (const operation of history) {
      const parsed = parseLogSteps(operation);
      if (parsed === undefined) {
        const expected =
          "[:send key [offset value]] or [:poll {key [[offset value] …]}], in the order they were invoked";
        return createUnknownVerdict(
          `Can't interpret process ${operation.process}'s ${describeOperation(operation)}. Record each step as ${expected}.`,
        );
      }
      steps.push(parsed);
    }
    const index = new LogIndex(history, steps);
    if (index.duplicateSend !== undefined) {
      const [{ value, partition }] = index.duplicateSend;
      return createUnknownVerdict(
        `${showValue(value)} was sent to ${partition.name} twice. Send unique values, so that each poll identifies its send.`,
      );
    }
    const order = new PollOrder(index);
    const verdict =
      findOffsetConflict(index) ??
      findDirtyPoll(index) ??
      findPollCycle(index) ??
      findLostWrite(index) ??
      findNonmonotonicSend(index) ??
      order.findAnomaly() ??
      findUnseen(index) ??
      passIfChecked(index);
    return verdict.verdict === "violated" ? verdict : { ...verdict, warnings: listUnchecked(steps, order) };
  },
};

const createUnknownVerdict = (message: string): RecordsVerdict => ({ verdict: "unknown", message });

function passIfChecked(index: LogIndex): RecordsVerdict {
  if (index.polls.length === 0) return createUnknownVerdict("Nothing to check: no poll returned a record.");
  const withoutOffset = index.polls.find((poll) => index.findOffset(poll) === undefined);
  if (withoutOffset === undefined) return { verdict: "holds" };
  const { value, partition } = withoutOffset;
  return createUnknownVerdict(
    `No send or poll gives the offset of ${showValue(value)} in ${partition.name}, so its order can't be checked.`,
  );
}

function listUnchecked(steps: readonly (readonly LogStep[])[], { rebalanceAnomalies }: PollOrder): readonly string[] {
  const warnings: string[] = [];
  if (steps.some((operationSteps) => operationSteps.length > 1 && operationSteps.some(({ kind }) => kind === "send"))) {
    warnings.push(
      "Not checked: whether the sends of different transactions interleave (G0, int-send-skip, and G1c with " +
        "write-write edges). Kafka allows that.",
    );
  }
  if (rebalanceAnomalies > 0) {
    warnings.push(
      `Consumers skipped or repeated records ${rebalanceAnomalies === 1 ? "once" : `${grouped(rebalanceAnomalies)} times`} (poll-skip, ` +
        "nonmonotonic-poll). That's allowed here, because they used subscribe or recorded a rebalance.",
    );
  }
  return warnings;
}
