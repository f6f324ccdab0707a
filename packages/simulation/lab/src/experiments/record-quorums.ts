import type { ProtocolEvents } from "../scenes/record-protocol.ts";
import type { MessageEvent, Recorder, StateEvent, Tone } from "../scenes/recording.ts";

interface ReadSettings {
  readonly read: number;
  readonly readRepair: boolean;
}

/** A run, with helpers that name values by their version counter. The empty register is v0. */
interface QuorumRun extends ProtocolEvents, ReadSettings {
  getVersion(value: unknown): number;
  show(of: string, at: number, value: number | string, tone?: Tone): void;
  showVersion(of: string, at: number, version: number): void;
}

const getValue = ({ value }: StateEvent): string | undefined => String(value).split(" ")[0];

const getArgument = ({ label }: MessageEvent): string | undefined => label.split(" ")[1];

/** Shows the versions that a read's quorum reported, and its repairs. The coordinator's own replica responds first. */
function recordQuorum(run: QuorumRun, row: string, request: MessageEvent, queries: MessageEvent[]): void {
  const own = run.states.findLast(({ of, at }) => of === request.to && at <= request.end);
  const replies = run.messages
    .filter(({ label }) => label.startsWith("query_ok"))
    .filter(({ from, at }) => queries.some(({ to, end }) => to === from && end === at))
    .map((reply) => ({ node: reply.from, at: reply.end, version: run.getVersion(getArgument(reply)) }))
    .toSorted((a, b) => a.at - b.at);
  const first = { node: request.to, at: request.end, version: run.getVersion(own && getValue(own)) };
  const quorum = [first, ...replies].slice(0, run.read);
  const newest = Math.max(...quorum.map(({ version }) => version));
  const doneAt = quorum.at(-1)!.at;
  for (const { node, at, version } of quorum) {
    run.showVersion(`${row}/${node}`, at, version);
    if (!run.readRepair || version === newest || quorum.length < run.read) continue;
    const repair = run.messages.find((sent) => sent.from === request.to && sent.to === node && sent.at === doneAt);
    const repairedAt = node === request.to ? doneAt : repair?.end;
    if (repairedAt !== undefined) run.show(`${row}/${node}`, repairedAt, `v${version} → v${newest}`, "retry");
  }
}

/** Shows when a value is sent to each node, and when it gets there. */
function recordStores(run: QuorumRun, row: string, value: string): void {
  const arrivals = run.states.filter((state) => getValue(state) === value);
  const sentAt = arrivals[0]?.at ?? 0;
  for (const { of, at } of arrivals) {
    if (at > sentAt) run.show(`${row}/${of}`, sentAt, "in flight", "abandoned");
    run.showVersion(`${row}/${of}`, at, run.getVersion(value));
  }
}

function recordOperations(run: QuorumRun, record: Recorder): void {
  const unclaimed = new Set(run.messages.filter(({ label }) => label === "query"));
  const reads = run.history.filter(({ f, outcome }) => f === "read" && outcome === "ok");
  for (const [index, { client, f, input, output, outcome, calledAt, returnedAt }] of run.history.entries()) {
    const [row, at, until] = [`operation-${index}`, calledAt / 1_000, returnedAt / 1_000];
    const version = run.getVersion(f === "read" ? output : input);
    const label = `${String.fromCodePoint(65 + client)} ${f === "read" ? "reads" : `writes v${version}`}`;
    record({ kind: "mark", name: "operation", of: row, at, ...(outcome === "ok" && { until }), label });
    run.show(`${row}/result`, at, "in progress", "idle");
    const request = run.messages.find((message) => message.from === `c${client + 1}` && message.at === at);
    if (request === undefined) continue;
    // Two operations can start together on one node, so each claims one query per peer.
    const queries = [...unclaimed]
      .filter((query) => query.from === request.to && query.at === request.end)
      .filter(({ to }, position, all) => all.findIndex((query) => query.to === to) === position);
    for (const query of queries) unclaimed.delete(query);
    if (f === "read") recordQuorum(run, row, request, queries);
    else recordStores(run, row, String(input));
    if (outcome !== "ok") continue;
    if (f !== "read") {
      run.show(`${row}/result`, until, "acknowledged", "ok");
      record({ kind: "mark", name: "acknowledged", at: until });
      continue;
    }
    const earlier = reads.filter((read) => read.returnedAt <= calledAt).map((read) => run.getVersion(read.output));
    const isStale = version < Math.max(...earlier);
    const tone = isStale ? "bad" : "ok";
    run.show(`${row}/result`, until, `returns v${version}${isStale ? ", older" : ""}`, tone);
    run.show(earlier.length === 0 ? "first-read" : "later-read", until, `v${version}`, tone);
    record({
      kind: "mark",
      name: isStale ? "stale-read" : earlier.length === 0 ? "first-read" : "later-read",
      at: until,
    });
  }
}

/** Records a quorum register's replicas, messages, and operations for a cluster scene. */
export function recordQuorums(events: ProtocolEvents, { read, readRepair }: ReadSettings, record: Recorder): void {
  const versions = new Map<string, number>();
  for (const state of events.states) {
    const [, value, version] = /^(\d+) \(version (\d+)/.exec(String(state.value)) ?? [];
    if (value !== undefined) versions.set(value, Number(version));
  }
  const run: QuorumRun = {
    ...events,
    read,
    readRepair,
    getVersion: (value) => versions.get(String(value)) ?? 0,
    show: (of, at, value, tone) => record({ kind: "state", of, at, value, ...(tone && { tone }) }),
    showVersion: (of, at, version) => run.show(of, at, `v${version}`, version === 0 ? "idle" : "ok"),
  };
  for (const state of events.states) {
    const { of, at } = state;
    const version = run.getVersion(getValue(state));
    run.showVersion(of, at, version);
    if (version > 0) record({ kind: "mark", name: "stored", at });
  }
  for (const message of events.messages) {
    const isStore = message.label.startsWith("store ");
    const label = isStore ? `v${run.getVersion(getArgument(message))}` : "";
    record({ ...message, label, tone: isStore ? "ok" : "idle" });
  }
  recordOperations(run, record);
}
