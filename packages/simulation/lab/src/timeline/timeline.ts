import { inMs } from "@fieldbook/kernel";
import { necessityOf, untilTheEnd } from "@fieldbook/engine";
import type { ClockError, Necessity, System, SystemRun } from "@fieldbook/engine";
import { describeFault } from "./describe-fault.ts";
import { getMessageKey, indexSentMessages } from "../systems/sent-messages.ts";
import type { SentMessage } from "../systems/sent-messages.ts";
import { formatTimelineLines } from "./timeline-lines.ts";
import type { TimelineLine } from "./timeline-line.ts";

/** A shrunk counterexample's timeline, and why each part is necessary. */
export interface Timeline {
  readonly lines: readonly TimelineLine[];
  readonly necessity: readonly Necessity[];
  /** One sentence for each necessary part. */
  readonly needed: readonly string[];
  /** The first protocol deviation and its time, unless that's the violation itself. */
  readonly step: string | undefined;
  /** The control: the correct system's result for the same plan. Undefined if the failing run isn't a mutant's. */
  readonly control: { readonly verdict: SystemRun["verdict"]; readonly message: string } | undefined;
}

/**
 * Explains a shrunk run: its timeline, and what happens without each remaining fault.
 *
 * @example
 * const { lines } = tellStory(system, shrink(system, failingRun).result);
 * for (const { time, where, description } of lines) console.log(time, where, description);
 *
 * @param isOver Stops the search for necessary messages. See `necessityOf`.
 * @param isShown Filters timeline lines. Default: show all.
 * @param condense Shortens the timeline. By default, repeated lines are folded.
 */
export function tellStory(
  system: System,
  shrunk: SystemRun,
  isOver?: () => boolean,
  isShown?: (line: TimelineLine) => boolean,
  condense?: (lines: readonly TimelineLine[]) => readonly TimelineLine[],
): Timeline {
  const result = system.run(shrunk.plan, shrunk.seed, { causes: true, record: true });
  const necessity = necessityOf(system, shrunk, isOver);
  const sent = indexSentMessages(result.run);
  const parts = necessity.filter((part) => part.needed);
  const needed = describeRequirements(parts, sent, system.calmLatency);
  const { step, property } = result;
  const deviation =
    step === undefined || step.property === property ? undefined : `at ${inMs(step.at)}: ${step.message}`;
  return {
    lines: formatTimelineLines(result, necessity, system.calmLatency, isShown, condense),
    necessity,
    needed,
    step: deviation,
    control: controlOf(system, shrunk),
  };
}

/** Runs the correct system on a mutant's plan. If it fails too, the plan says nothing about the mutant. */
export function controlOf(system: System, { plan, seed }: SystemRun): Timeline["control"] {
  const { mutant, ...rest } = plan;
  if (mutant === undefined) return undefined;
  const truncated = system.run(rest, seed);
  // The plan stops at the mutant's failure, which may be before the correct system finishes.
  const { verdict, message } = truncated.verdict === "unknown" ? system.run(untilTheEnd(rest), seed) : truncated;
  return { verdict, message };
}

/** Returns the text that follows the control's verdict: just a period if the property holds. */
export const afterVerdict = ({ verdict, message }: NonNullable<Timeline["control"]>): string =>
  verdict === "holds" ? "." : `. ${message}`;

/** The threshold for summarizing identical lost messages on a link, or delayed messages, in one sentence. */
const summaryThreshold = 3;

/** Whether removing this part simply makes the run pass. */
const isPlain = ({ otherFailure, correctFails }: Necessity): boolean =>
  otherFailure === undefined && correctFails === undefined;

const isDelayedMessage = (need: Necessity): boolean =>
  need.part.kind === "message" && need.part.arrives.length === 1 && isPlain(need);

function describeRequirements(
  all: readonly Necessity[],
  sent: ReadonlyMap<string, SentMessage>,
  faultFreeLatency: number,
): readonly string[] {
  const delayed = all.filter(isDelayedMessage);
  if (delayed.length >= summaryThreshold) {
    const others = all.filter((need) => !isDelayedMessage(need));
    const ending = `takes ${inMs(faultFreeLatency)} instead, the failure goes away.`;
    return [
      ...describeRequirements(others, sent, faultFreeLatency),
      `If any of the ${delayed.length} messages with unusual delays ${ending}`,
    ];
  }
  const groups = new Map<string, Necessity[]>();
  for (const [index, need] of all.entries()) {
    const { part } = need;
    const isLost = part.kind === "message" && part.arrives.length === 0 && isPlain(need);
    const description = isLost ? sent.get(getMessageKey(part))?.description : undefined;
    const key = isLost && description !== undefined ? `${part.from} ${part.to} ${description}` : String(index);
    groups.set(key, [...(groups.get(key) ?? []), need]);
  }
  return [...groups.values()].flatMap((group) => {
    const messages = group.flatMap(({ part }) => (part.kind === "message" ? [part] : []));
    if (messages.length < summaryThreshold)
      return group.map((need) => describeRequirement(need, sent, faultFreeLatency));
    const times = messages.map((message) => sent.get(getMessageKey(message))!.at);
    const { from, to } = messages[0]!;
    const subject = `${messages.length} messages “${sent.get(getMessageKey(messages[0]!))!.description}” from ${from} to ${to}`;
    const span = `from ${inMs(Math.min(...times))} to ${inMs(Math.max(...times))}`;
    return [`If any of the ${subject}, sent ${span}, is delivered, the failure goes away.`];
  });
}

/** Returns a sentence such as "Without the crash of n1 from 3.0 ms to 9.0 ms, the failure goes away." */
function describeRequirement(
  necessity: Necessity,
  sent: ReadonlyMap<string, SentMessage>,
  faultFreeLatency: number,
): string {
  const { part } = necessity;
  const end = describeAlternative(necessity);
  if (part.kind === "fault") return `Without the ${describeFault(part.fault)}, ${end}`;
  if (part.kind === "clock") {
    return `With a correct clock on n${part.node + 1}, which is ${describeClock(part.clock)}, ${end}`;
  }
  if (part.kind === "absence") return `With ${part.node} up, ${end}`;
  const { from, to, k, arrives } = part;
  const original = sent.get(getMessageKey(part));
  const message =
    original === undefined
      ? `message ${k + 1} from ${from} to ${to}`
      : `${from}'s “${original.description}” to ${to}, sent at ${inMs(original.at)},`;
  const [first, ...copies] = arrives;
  if (first === undefined) return `If ${message} is delivered, ${end}`;
  if (copies.length > 0) return `If ${message} arrives only once, ${end}`;
  return `If ${message} takes ${inMs(faultFreeLatency)} instead of ${inMs(first)}, ${end}`;
}

function describeAlternative({ otherFailure, correctFails }: Necessity): string {
  if (correctFails === true) return "the correct system fails too.";
  return otherFailure === undefined ? "the failure goes away." : `a different failure occurs: ${otherFailure}`;
}

/** Describes a clock error, such as "12.0 ms behind and 150 ppm too fast". */
function describeClock({ offset, drift }: ClockError): string {
  const skew = offset === 0 ? [] : [`${inMs(Math.abs(offset))} ${offset < 0 ? "behind" : "ahead"}`];
  const rate = drift === 0 ? [] : [`${Math.abs(drift)} ppm too ${drift < 0 ? "slow" : "fast"}`];
  return [...skew, ...rate].join(" and ");
}
