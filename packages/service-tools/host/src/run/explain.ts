import { SimulationError } from "@fieldbook/engine";
import type { SystemRun } from "@fieldbook/engine";
import { describeFault, tellStory } from "@fieldbook/lab";
import type { TimelineLine } from "@fieldbook/lab";
import type { Harness, Recording } from "./harness.ts";
import { planIsolatedRun } from "./isolate.ts";
import { createNodeRenamer } from "./node-names.ts";
import { asSystem, hasSameViolation, reproduce, shrinkFailure } from "./reproduce.ts";
import type { Reproduction } from "./reproduce.ts";
import { condenseTimeline, collectViolationTimes } from "./timeline.ts";

/** Time budgets, in milliseconds. Each step finishes the run it has started. */
const budgets = { shrink: 60_000, replay: 20_000, replayInRealTime: 70_000, messages: 20_000 } as const;

/** Receives status updates during a test. */
export interface Listener {
  /** A transient status, which the next one replaces. */
  progress(text: string): void;
  /** A message that should stay on screen. */
  notice(text: string): void;
}

/** A failing run and its description, using the test's node names. */
export interface Counterexample {
  readonly recording: Recording;
  readonly timeline: readonly string[];
  /** Sentences about which faults matter and how reliably the failure reproduces. */
  readonly notes: readonly string[];
}

function createDeadline(ms: number): () => boolean {
  const end = Date.now() + ms;
  return () => Date.now() > end;
}

/** Minimizes a failure, reruns it, and describes it. */
export function explainFailure(
  harness: Harness,
  failing: Recording,
  shouldShrink: boolean,
  listener: Listener,
): Counterexample {
  if (harness.clock === "real") return explainInRealTime(harness, failing, shouldShrink, listener);
  const recording = shouldShrink ? shrinkWithProgress(harness, failing, listener) : failing;
  listener.progress("Replaying the failure...");
  const reproduction = reproduce(harness, recording, createDeadline(budgets.replay));
  const { timeline, neededMessages } = buildTimeline(recording, reproduction.isDeterministic ? harness : undefined);
  const notes = [...describeRequiredFaults(recording, reproduction), ...neededMessages, describeReplays(reproduction)];
  return { recording, timeline, notes };
}

function shrinkWithProgress(harness: Harness, failing: Recording, listener: Listener): Recording {
  listener.notice("Found a failure. Shrinking it (up to 1 minute)...");
  const isExpired = createDeadline(budgets.shrink);
  let attempts = 0;
  return shrinkFailure(harness, failing, () => {
    attempts += 1;
    listener.progress(`Attempt ${attempts}...`);
    // The first attempt runs only the violating operations. It's quick and often enough, so never skip it.
    return attempts > 1 && isExpired();
  });
}

function explainInRealTime(
  harness: Harness,
  failing: Recording,
  shouldShrink: boolean,
  listener: Listener,
): Counterexample {
  const isolated = shouldShrink ? planIsolatedRun(harness, failing.result) : undefined;
  if (isolated !== undefined) listener.notice("Found a failure. Rerunning the requests involved (up to 2 minutes)...");
  const recording = isolated?.harness.runPlan(isolated.plan, failing.result.seed);
  if (isolated === undefined || recording === undefined || !hasSameViolation(recording, failing.result)) {
    const isScripted = failing.result.plan.script !== undefined;
    const { timeline } = buildTimeline(isScripted ? failing : { ...failing, result: focusOnViolation(failing.result) });
    const outcome = isolated === undefined ? "This failure wasn't minimized" : "A shorter run didn't reproduce this";
    const notes = isScripted
      ? []
      : [`${outcome}, so the cause may not be shown here. Use --html to see more of the run.`];
    return { recording: failing, timeline, notes };
  }
  listener.progress("Checking whether the fault matters...");
  const reproduction = reproduce(isolated.harness, recording, createDeadline(budgets.replayInRealTime));
  const notes = [
    "It failed both in the full test and with only these requests.",
    ...describeRequiredFaults(recording, reproduction),
    ...(reproduction.replays > 0 ? [describeReplays(reproduction)] : []),
  ];
  return { recording, timeline: buildTimeline(recording).timeline, notes };
}

/** Hides everything but the violating operations and their direct causes, which a long run would otherwise bury. */
function focusOnViolation(failing: SystemRun): SystemRun {
  if (failing.operations.length === 0) return failing;
  const times = collectViolationTimes(failing);
  const handled = failing.run.handled.map((event) => ({
    ...event,
    changed: times.has(event.time),
    // A client sends its next request after a response, but not because of it.
    cause: event.kind === "call" ? -1 : event.cause,
  }));
  return { ...failing, run: { ...failing.run, handled } };
}

function describeRequiredFaults(
  { config }: Recording,
  { neededFaults, replays, isDeterministic }: Reproduction,
): readonly string[] {
  const rename = createNodeRenamer(config.names, /\bn(\d+)\b/g);
  const evidence = isDeterministic ? "" : ` (0 of ${replays} runs failed)`;
  return neededFaults.map((fault) => `The failure goes away without the ${rename(describeFault(fault))}${evidence}.`);
}

function describeReplays({ replays, reproduced }: Reproduction): string {
  const counts = `Reproduced in ${reproduced} of ${replays} ${replays === 1 ? "replay" : "replays"}`;
  return reproduced === replays ? `${counts}.` : `${counts}, so the failure is nondeterministic.`;
}

/** Wakeups are an implementation detail. The messages that a program sends already show what it did. */
const isWakeup = ({ description }: TimelineLine): boolean =>
  /\bwake\b/.test(description) && /\btimer\b/.test(description) && !description.includes(" from ");

/** @param harness If given, the run is repeated to find out which lost or delayed messages matter. */
function buildTimeline(
  recording: Recording,
  harness?: Harness,
): { readonly timeline: readonly string[]; readonly neededMessages: readonly string[] } {
  const { result, config } = recording;
  // `tellStory` reruns the plan and its variants. Variants that change no message reuse the recorded failure.
  const system = asSystem(recording, (plan, seed) =>
    harness === undefined || plan.deliverySchedule?.size === result.plan.deliverySchedule?.size
      ? recording
      : harness.runPlan(plan, seed),
  );
  const keyTimes = collectViolationTimes(result);
  const end = keyTimes.size === 0 ? Infinity : Math.max(...keyTimes);
  const isVisible = (line: TimelineLine): boolean => !isWakeup(line) && line.time <= end;
  const rename = createNodeRenamer(config.names);
  try {
    const explained = tellStory(system, result, createDeadline(budgets.messages), isVisible, (all) =>
      condenseTimeline(all, keyTimes),
    );
    const timeline = explained.lines.map(
      ({ time, where, description }) =>
        `${(time / 1_000).toFixed(1).padStart(9)} ms  ${rename(where.padEnd(3))} ${rename(description)}`,
    );
    return { timeline, neededMessages: explained.needed.map(rename) };
  } catch (error) {
    // A variant couldn't be run, so skip the analysis of which messages matter.
    if (error instanceof SimulationError && harness !== undefined) return buildTimeline(recording);
    throw error;
  }
}
