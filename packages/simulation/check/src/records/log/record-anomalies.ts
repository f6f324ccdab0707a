import { findCycles } from "../../transactions/cycles.ts";
import { edgeKinds, GraphBuilder } from "../../transactions/dependency-graph.ts";
import { CycleSearch } from "../../transactions/shortest-cycle.ts";
import type { Link } from "../../transactions/shortest-cycle.ts";
import { sameValue, showValue, valueKey } from "../../value.ts";
import { grouped } from "../../verdict.ts";
import { violated } from "../single-pass.ts";
import type { RecordsVerdict } from "../single-pass.ts";
import type { Entry, LogIndex, Partition } from "./log-index.ts";

/** Finds two records at one offset, or one record at two offsets. */
export function findOffsetConflict(log: LogIndex): RecordsVerdict | undefined {
  for (const { partition, offset, value, index } of log.inLog) {
    if (offset === undefined) continue;
    const atOffset = partition.byOffset.get(offset)!;
    if (!sameValue(atOffset.value, value)) {
      const message = `Two records are at offset ${offset} of ${partition.name}: ${showValue(atOffset.value)} and ${showValue(value)}.`;
      return violated([atOffset.index, index], message, "inconsistent-offsets");
    }
    const first = partition.byValue.get(valueKey(value))!;
    if (first.offset !== offset) {
      const message = `${showValue(value)} is in ${partition.name} twice, at offsets ${first.offset} and ${offset}.`;
      return violated([first.index, index], message, "duplicate");
    }
  }
  return undefined;
}

const describePoll = (log: LogIndex, { index, value, partition }: Entry): string =>
  `process ${log.history[index]!.process} polled ${showValue(value)} from ${partition.name}`;

/** Finds a polled record that was never sent, was aborted, or hadn't committed yet. */
export function findDirtyPoll(log: LogIndex): RecordsVerdict | undefined {
  for (const poll of log.polls) {
    const send = log.findSend(poll);
    const report = (problem: string, anomaly: string): RecordsVerdict =>
      violated([poll.index, (send ?? poll).index], `P${describePoll(log, poll).slice(1)}, ${problem}.`, anomaly);
    if (send === undefined) return report("but it was never sent", "garbage-read");
    if (send.index === poll.index)
      return report("which the same transaction hadn't committed yet", "precommitted-read");
    if (log.history[send.index]!.outcome === "fail") return report("although the send failed", "G1a");
  }
  return undefined;
}

const findUnpolledSends = (log: LogIndex): readonly Entry[] =>
  log.sends.filter(({ index, partition, value }) => log.isCommitted(index) && !partition.polled.has(valueKey(value)));

/** Describes the evidence that a send committed. */
const describeSend = (log: LogIndex, { index, value, partition }: Entry): string =>
  log.history[index]!.outcome === "ok"
    ? `The send of ${showValue(value)} to ${partition.name} was acknowledged`
    : `The send of ${showValue(value)} to ${partition.name} committed, because another record in its transaction was polled`;

/** Finds a committed record that no consumer polled, even though one polled a later offset. */
export function findLostWrite(log: LogIndex): RecordsVerdict | undefined {
  const highest = new Map<Partition, { readonly poll: Entry; readonly offset: number }>();
  for (const poll of log.polls) {
    const offset = log.findOffset(poll);
    if (offset === undefined || log.history[poll.index]!.outcome !== "ok") continue;
    if (offset > (highest.get(poll.partition)?.offset ?? -Infinity)) highest.set(poll.partition, { poll, offset });
  }
  for (const send of findUnpolledSends(log)) {
    const offset = log.findOffset(send);
    const later = highest.get(send.partition);
    if (offset === undefined || later === undefined || offset > later.offset) continue;
    const message = `${describeSend(log, send)}. No consumer polled it at offset ${offset}, although ${showValue(later.poll.value)} was polled at offset ${later.offset}.`;
    return violated([send.index, later.poll.index], message, "lost-write");
  }
  return undefined;
}

/** Finds committed records that no consumer got to. The history can't show whether they survived. */
export function findUnseen(log: LogIndex): RecordsVerdict | undefined {
  const [first, ...rest] = findUnpolledSends(log);
  if (first === undefined) return undefined;
  const others = rest.length === 0 ? "" : ` The same goes for ${grouped(rest.length)} more.`;
  const message =
    `${describeSend(log, first)}, but no consumer polled it, so it may be lost.${others} ` +
    "Jepsen reports this as the error “unseen.” End the test by polling every key until it catches up.";
  return { verdict: "unknown", message };
}

/** Finds operations that each polled a record from the next one, or that polled a record before it was sent. */
export function findPollCycle(log: LogIndex): RecordsVerdict | undefined {
  const { history, polls } = log;
  const builder = new GraphBuilder(history.length);
  // Each edge stores its poll's position in place of a key.
  polls.forEach((poll, position) => builder.add(log.findSend(poll)!.index, poll.index, edgeKinds.wr, position));
  builder.addProcessAndRealTimeOrder(history, (index) => history[index]!.outcome !== "fail");
  const graph = builder.build();
  const describe = ({ from, to, key }: Link): string =>
    key >= 0
      ? `${describePoll(log, polls[key]!)}, which process ${history[from]!.process} sent`
      : `process ${history[from]!.process}'s operation finished before process ${history[to]!.process}'s began`;
  for (const [anomaly, allowed] of [
    ["G1c", edgeKinds.wr],
    ["G1c-process", edgeKinds.wr | edgeKinds.process],
    ["G1c-realtime", edgeKinds.wr | edgeKinds.process | edgeKinds.time],
  ] as const) {
    const cycles = findCycles(graph, allowed);
    if (cycles.count === 0) continue;
    const links = new CycleSearch(graph, history).find(cycles, cycles, allowed, "any")!;
    const message = `A record was polled before it committed: ${links.map(describe).join("; and ")}.`;
    const operations = links.map(({ from }) => from);
    return violated(operations, message, anomaly);
  }
  return undefined;
}
