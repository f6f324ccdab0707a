import { recoveryProperty } from "@fieldbook/engine";
import type { SystemRun } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { recordRun } from "@fieldbook/lab";
import type { SceneRecord } from "@fieldbook/lab";
import type { Task } from "./exercise.ts";
import { findCause } from "./find-cause.ts";
import type { Cause } from "./find-cause.ts";
import { maxEvents } from "./limits.ts";
import { writeHeadline } from "./headlines.ts";
import { createUnknownTypeHook } from "./diagnostics.ts";
import { maxCountedEvents, describeEventLimit } from "./event-limit.ts";
import { toErrorVerdict } from "./verdict.ts";
import type { FoundBy, JudgeOptions, Verdict } from "./verdict.ts";
import { instrument } from "./instrument.ts";
import type { Hooks } from "./instrument.ts";
import { withCode } from "./with-code.ts";
import { condenseRecord } from "./condense-record.ts";

/** Builds the verdict for a failing run, with its cause, timeline, and line. */
export function explainFailure(
  task: Task,
  code: object,
  failedRun: SystemRun,
  options: JudgeOptions & { readonly foundBy: FoundBy; readonly message: string | undefined },
): Verdict {
  const { exercise, system, lesson } = task;
  const error = failedRun.run.alarm?.error;
  if (error !== undefined) return toErrorVerdict(error, options);
  if (failedRun.run.ended === "events") return explainEventLimit(task, code, failedRun, options);
  const { plan, seed, property, run } = failedRun;
  const recorder = recordEffects();
  let misuse: Error | undefined;
  const onMisuse = (diagnostic: Error): void => void (misuse ??= diagnostic);
  const reportUnknown = createUnknownTypeHook(task, onMisuse);
  const hooks: Hooks = {
    ...recorder.hooks,
    onMisuse,
    onSend(...sent) {
      reportUnknown(...sent);
      recorder.hooks.onSend?.(...sent);
    },
  };
  const replay = withCode(exercise, system, instrument(exercise, code, hooks)).run(plan, seed, {
    causes: true,
    maxEvents,
    observe: ({ name }, _nodes, time) => recorder.next(time, name),
  });
  // The event that ends a run isn't observed.
  recorder.next(run.endedAt, run.alarm && run.endpoints[run.alarm.node]);
  // Some handlers only run after a fault, so their errors first show up here.
  if (misuse !== undefined) return toErrorVerdict(misuse, options);
  const isStalled = property === recoveryProperty;
  const prefer = isStalled || property === "prompt" || options.message !== undefined ? "liveness" : "safety";
  const cause = findCause(task, code, failedRun, { prefer, maxEvents });
  // A lesson's notes are written for its own scenes, and only some of them apply to other runs.
  const { notes: _, ...lessonWithoutNotes } = lesson;
  const displayLesson = exercise.describeViolation === undefined ? lessonWithoutNotes : lesson;
  const { notes, ...timeline } = recordTimeline({ ...task, lesson: displayLesson }, code, failedRun, cause);
  const causeLine = cause.location && options.lineOf?.(cause.location);
  return {
    kind: "wrong",
    message:
      options.message ??
      (notes.length > 1 ? exercise.describeViolation?.(notes) : undefined) ??
      writeHeadline(replay, exercise.headlines),
    cause: cause.message,
    failingRun: { kind: "protocol", ...timeline },
    foundBy: options.foundBy,
    // A guess could point at a different handler from the one that the cause describes.
    line: cause.kind === undefined ? findLineToBlame(replay, recorder.effects, options) : causeLine,
    ...(isStalled && cause.kind === undefined ? { isStalled: true } : {}),
  };
}

/** The maximum number of client calls in a readable timeline. */
const maxTimelineCalls = 20;
/** How long a stalled run's timeline continues after the cause. */
const spanAfterCause = milliseconds(100);
/** An invariant stops the run at the cause, which would leave no room to draw the result. */
const spanAfterViolation = milliseconds(15);

/** Records a readable part of a failing run that includes its cause. `notes` describes the violation. */
function recordTimeline(
  { exercise, system, lesson }: Task,
  code: object,
  { plan, seed, property, run }: SystemRun,
  cause: Cause,
): ReturnType<typeof condenseRecord> & { readonly notes: readonly string[] } {
  const { landmarks } = cause;
  const target = withCode(exercise, system, code);
  const end = Math.max(run.endedAt, cause.time + spanAfterViolation);
  const violated = property === "" ? undefined : property;
  const { record: annotated, told: notes } = recordRun(target, lesson, { plan, seed, from: 0, until: end }, violated);
  // A recording ends at its last note, which can come before a decision to do nothing.
  const keepsNotes = landmarks.every(({ at }) => at <= annotated.until);
  const recordSpan = (from: number, until: number): SceneRecord =>
    recordRun(target, lesson, { plan, seed, from, until }, keepsNotes ? violated : undefined).record;
  const full = keepsNotes ? annotated : recordSpan(0, cause.time + spanAfterCause);
  if (full.calls.length <= maxTimelineCalls) return { record: full, landmarks, notes };
  const isStalled = property === recoveryProperty;
  const [from, until] = pickSpan(full, isStalled ? cause : undefined);
  if (landmarks.every(({ at }) => milliseconds(at) >= from))
    return { record: recordSpan(from, until), landmarks, notes };
  return { ...condenseRecord(isStalled ? recordSpan(0, until) : full, landmarks), notes };
}

/** Picks the part of a long run to show: the end, or the calls around `cause` if the rest is just clients retrying. */
function pickSpan({ calls, until }: SceneRecord, cause: Cause | undefined): [from: number, until: number] {
  const end = cause?.kind === undefined ? milliseconds(until) : cause.time + spanAfterCause;
  const starts = calls.map(({ at }) => milliseconds(at)).filter((at) => at <= end);
  return [starts.toSorted((a, b) => a - b).at(-maxTimelineCalls) ?? 0, end];
}

/**
 * Explains a run that hit the event limit. If the reader's code isn't sending the messages, it has put the rest of the
 * protocol into a state that it can't leave, so "send less" would be the wrong advice.
 */
function explainEventLimit(
  task: Task,
  code: object,
  failedRun: SystemRun,
  options: JudgeOptions & { readonly foundBy: FoundBy },
): Verdict {
  const { verdict, isCausedByReaderCode } = describeEventLimit(task, code, failedRun, options);
  if (isCausedByReaderCode) return verdict;
  const cause = findCause(task, code, failedRun, { prefer: "safety", maxEvents: maxCountedEvents });
  if (cause.kind === undefined) return verdict;
  const until = cause.time + spanAfterCause;
  const span = { plan: { ...failedRun.plan, until }, seed: failedRun.seed, from: 0, until };
  const { record } = recordRun(withCode(task.exercise, task.system, code), task.lesson, span);
  return {
    kind: "wrong",
    message: "the servers keep exchanging messages without making progress.",
    cause: cause.message,
    failingRun: { kind: "protocol", record, landmarks: cause.landmarks },
    foundBy: options.foundBy,
    line: cause.location && options.lineOf?.(cause.location),
  };
}

/** The effects of the reader's code in one event, in order. The stacks identify the lines, but are slow to read. */
interface Effects {
  readonly time: number;
  readonly node: string | undefined;
  /** Changes to the server's state. */
  readonly changes: readonly Error[];
  readonly sent: readonly { readonly dest: string | undefined; readonly location: Error }[];
}

/** Records the effects of the reader's code, event by event. */
function recordEffects(): {
  readonly effects: Effects[];
  readonly hooks: Hooks;
  next(time: number, node: string | undefined): void;
} {
  const effects: Effects[] = [];
  let [changes, sent]: [Error[], Effects["sent"][number][]] = [[], []];
  return {
    effects,
    hooks: {
      onMutate: (captureLocation) => void changes.push(captureLocation()),
      onSend: (dest, captureLocation) => void sent.push({ dest, location: captureLocation() }),
    },
    next(time, node) {
      if (changes.length + sent.length > 0) effects.push({ time, node, changes, sent });
      [changes, sent] = [[], []];
    },
  };
}

/**
 * Picks the line to blame when there's no clue. For corrupt state, it's the first change in the last event that changed
 * it. For a bad response, it's the line that sent it. Otherwise, it's the last message or change before the failure.
 */
function findLineToBlame(
  { operations, run }: SystemRun,
  effects: readonly Effects[],
  { lineOf }: JudgeOptions,
): number | undefined {
  const findLine = (location: Error | undefined): number | undefined => location && lineOf?.(location);
  if (run.alarm !== undefined && effects.at(-1)?.changes[0] !== undefined) {
    // Another server, such as the controller, may have made the last change.
    const corruptedNode = run.endpoints[run.alarm.node];
    const lastChange = effects.findLast(({ node, changes }) => node === corruptedNode && changes.length > 0);
    return findLine((lastChange ?? effects.at(-1)!).changes[0]);
  }
  const completed = operations.map((index) => run.history[index]!).filter(({ returnedAt }) => returnedAt < Infinity);
  const lastCall = completed.toSorted((a, b) => a.returnedAt - b.returnedAt).at(-1);
  const earlierEffects = effects.filter(({ time }) => time <= (lastCall?.returnedAt ?? run.endedAt));
  const sent = earlierEffects.flatMap((event) => event.sent);
  const client = lastCall && run.endpoints[run.nodes.length + lastCall.client];
  const response = sent.findLast(({ dest }) => client !== undefined && dest === client) ?? sent.at(-1);
  if (response !== undefined || lastCall === undefined) return findLine(response?.location);
  const collectChanges = (events: readonly Effects[]): readonly Error[] => events.flatMap(({ changes }) => changes);
  return findLine(collectChanges(earlierEffects).at(-1) ?? collectChanges(effects)[0]);
}
