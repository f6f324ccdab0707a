/** Checks the events that a lesson's text describes against the recorded run. */
import type { Fault } from "@fieldbook/engine";
import type { PlayedScene, RecordedCall } from "./record-scene.ts";

interface Claim {
  readonly description: RegExp;
  /** Whether it happened to this node (counted from 0), or to any node if the text names none. */
  happened(played: PlayedScene, node: number): boolean;
}

const nodeNoun = "(?:[Ss]erver|[Bb]ank|[Pp]hone|[Ss]hop|[Pp]erson|[Cc]ompany)";
const hasCrashed = ({ record }: PlayedScene, node: number): boolean =>
  record.states.some((state) => state.node === node && state.look === "down");
const listFaults = ({ result }: PlayedScene, ...kinds: readonly Fault["kind"][]): readonly Fault[] =>
  result.run.faults.filter(({ kind }) => kinds.includes(kind));

const claims: readonly Claim[] = [
  { description: new RegExp(`${nodeNoun}s? (\\d)`, "g"), happened: ({ record }, node) => node < record.nodes },
  {
    description: new RegExp(`${nodeNoun} (\\d),? (?:crash|restart|is down|was down|loses power)`, "g"),
    happened: hasCrashed,
  },
  {
    description: new RegExp(`${nodeNoun} (\\d)(?: was the tail and)? (?:is|was) (?:cut off|partitioned)`, "g"),
    happened: ({ record }, node) => record.cuts.some(({ sides }) => sides.flat().includes(node)),
  },
  { description: /network (?:is cut|breaks|partitions)/g, happened: ({ record }) => record.cuts.length > 0 },
  {
    description: /delivers [^.]* (?:twice|a second time)/g,
    happened: (played) => listFaults(played, "duplication").length > 0,
  },
  {
    description: new RegExp(`${nodeNoun} (\\d)'s clock is (?:slow|set)`, "g"),
    happened: (played, node) =>
      listFaults(played, "clock-step").some((fault) => "node" in fault && fault.node === `n${node + 1}`),
  },
  {
    description: new RegExp(`${nodeNoun} (\\d) pauses`, "g"),
    happened: (played, node) =>
      listFaults(played, "pause").some((fault) => "node" in fault && fault.node === `n${node + 1}`),
  },
  {
    description: /power (?:fails|outage)/g,
    happened: ({ record }) => record.states.some(({ look }) => look === "down"),
  },
];

/** Returns the phrases in a text that the run doesn't support. */
export const findUnsupportedPhrases = (text: string, played: PlayedScene): readonly string[] =>
  claims.flatMap(({ description, happened }) =>
    [...text.matchAll(description)]
      .filter(([, node = "1"]) => !happened(played, Number(node) - 1))
      .map(([phrase]) => phrase),
  );

const isWrite = ({ told: description }: RecordedCall): boolean => description.includes(" is acked");
const extractValue = ({ told: description }: RecordedCall): string => /\b[A-Z]\b/.exec(description)?.[0] ?? "";

/** Whether a read returned an older value than a call that completed before it started. Letters are in write order. */
const isOlder = (read: RecordedCall, call: RecordedCall): boolean =>
  call.until <= read.at && extractValue(read) < extractValue(call);

type Loss = (calls: readonly RecordedCall[], read: RecordedCall) => boolean;
const isLost: Loss = (calls, read) => calls.some((call) => isWrite(call) && isOlder(read, call));
const isStale: Loss = (calls, read) => extractValue(read) !== "" && isLost(calls, read);

/** Phrases that describe a loss in a single-value store, each with the evidence for it in the history. */
const losses: readonly (readonly [pattern: RegExp, shows: Loss])[] = [
  [/(?:is gone|is gone with it|finds nothing|doesn't see it)\.$/, isLost],
  [/stale read after|old value comes back|old text is back|was replaced before you asked/, isStale],
  [
    /then the old one is back/,
    (calls, read) => extractValue(read) !== "" && calls.some((call) => !isWrite(call) && isOlder(read, call)),
  ],
];

/** Whether a store's run shows the impact that a card describes. Undefined for lessons that aren't about stores. */
export function showsImpact(impact: string, { record: { calls } }: PlayedScene): boolean | undefined {
  if (!calls.some((call) => /^gets|is acked/.test(call.told))) return undefined;
  const read = calls.find(({ wrong }) => wrong);
  return read !== undefined && losses.some(([pattern, shows]) => pattern.test(impact) && shows(calls, read));
}
