import { planScene, TraceKind } from "@fieldbook/engine";
import type { Fault, Plan, Run, Scene, System, SystemRun, TimedOperation } from "@fieldbook/engine";
import { inWords } from "@fieldbook/systems";
import type { CallView, ViolationNote, Lesson, LessonBug, MessageView, NodeView } from "@fieldbook/systems";

/** Times are in ms since the start of the run. Nodes are identified by index. */
export interface RecordedMessage {
  readonly from: number;
  readonly to: number;
  /** The client that sent or received the message. */
  readonly client?: number;
  readonly sentAt: number;
  readonly endedAt: number;
  readonly lost?: true;
  readonly look?: MessageView;
}

export interface RecordedCall extends CallView {
  readonly client: number;
  readonly node: number;
  readonly at: number;
  /** When the call completed or timed out. */
  readonly until: number;
  /** Whether this call's result is the violation. */
  readonly wrong?: true;
}

/** A note next to a node at the end of a scene, describing a client's result or the impact. */
export interface RecordedNote {
  readonly node: number;
  readonly description: string;
}

/** A node's state, starting at `at`. */
export interface RecordedState {
  readonly node: number;
  readonly at: number;
  readonly look: NodeView | "down";
}

/** A temporary partition. Nodes that aren't on a side can reach all others. */
export interface RecordedPartition {
  readonly from: number;
  readonly until: number;
  readonly sides: readonly (readonly number[])[];
}

/** A temporary fault that the node's own view doesn't show. */
export interface RecordedFault {
  readonly node: number;
  readonly from: number;
  readonly until: number;
  readonly description: string;
}

/** A recorded run that can be drawn at any point in time. */
export interface SceneRecord {
  readonly nodes: number;
  readonly from: number;
  readonly until: number;
  readonly states: readonly RecordedState[];
  readonly messages: readonly RecordedMessage[];
  readonly calls: readonly RecordedCall[];
  readonly cuts: readonly RecordedPartition[];
  readonly troubles: readonly RecordedFault[];
  /** The bug's effects, ending with the violation, shown at the end of the scene. Empty for the correct system. */
  readonly notes: readonly RecordedNote[];
}

/** The result of playing a scene. */
export interface PlayedScene {
  readonly record: SceneRecord;
  readonly result: SystemRun;
  /** The recording's notes, as standalone sentences. */
  readonly told: readonly string[];
}

/**
 * Plays and records a lesson's scene. Deterministic.
 *
 * @param bug The bug to inject. The run continues until clients see its effect.
 */
export function playScene(
  system: System,
  lesson: Lesson,
  scene: Scene,
  bug?: Pick<LessonBug, "mutant" | "property">,
): PlayedScene {
  const plan = planScene(system, scene, bug?.mutant);
  const { seed = 1, from = 0, until } = scene;
  return recordRun(system, lesson, { plan, seed, from, until }, bug?.property);
}

/** A run and its visible time range, in µs. */
export interface VisibleSpan {
  readonly plan: Plan;
  readonly seed: number;
  readonly from: number;
  readonly until: number;
}

/**
 * Records any run in the lesson format. Deterministic.
 *
 * @param violated The violated property. The run continues until clients see its effect.
 */
export function recordRun(system: System, lesson: Lesson, span: VisibleSpan, violated?: string): PlayedScene {
  const { plan, seed } = span;
  const properties = violated === undefined ? [] : [violated];
  const { run } = system.run(plan, seed, { judge: properties });
  const views = lesson.looks(run.history);
  const result = system.run(plan, seed, {
    judge: properties,
    record: true,
    look: {
      state: (state, node) => JSON.stringify(views.node(state, node)),
      message: (body) => JSON.stringify(views.message(body) ?? null),
    },
  });
  const describeCall = (operation: TimedOperation): CallView => views.call(operation);
  const notes = violated === undefined ? [] : (lesson.notes?.(result) ?? findConflictNotes(result, describeCall));
  return { result, record: buildSceneRecord(result, span, describeCall, notes), told: notes.map(inWords) };
}

const toMs = (time: number): number => Math.round(time / 100) / 10;

/** Returns the last two conflicting results. */
const findConflictNotes = (
  { run: { history }, operations }: SystemRun,
  describeCall: (operation: TimedOperation) => CallView,
): ViolationNote[] =>
  operations
    // A call with no reply can't conflict.
    .filter((index) => history[index]!.outcome !== "open")
    .toSorted((a, b) => history[a]!.returned - history[b]!.returned)
    .slice(-2)
    .map((index) => ({ description: describeCall(history[index]!).told, answer: index }));

function buildSceneRecord(
  result: SystemRun,
  scene: VisibleSpan,
  describeCall: (operation: TimedOperation) => CallView,
  notes: readonly ViolationNote[],
): SceneRecord {
  const { run, plan } = result;
  const activeNodes = plan.nodes - (plan.absent?.length ?? 0);
  const allCalls = collectCalls(result, describeCall, notes);
  const states = run.states
    .filter(({ node, at }) => node < activeNodes && at <= scene.until)
    .map(({ node, at, text }) => ({
      node,
      at: toMs(at),
      look: text === "down" ? ("down" as const) : (JSON.parse(text) as NodeView),
    }));
  const from = toMs(scene.from);
  const until = findEndTime(notes, allCalls, states) ?? toMs(Math.min(scene.until, run.endedAt));
  const visibleStates = states.filter(({ at }) => at <= until);
  return {
    nodes: activeNodes,
    from,
    until,
    // Before the visible range, only each node's last state matters.
    states: visibleStates.filter(
      (state, index) =>
        state.at >= from || !visibleStates.slice(index + 1).some(({ node, at }) => node === state.node && at <= from),
    ),
    messages: collectMessages(run, plan, from, until),
    calls: allCalls.filter(({ until: endedAt, at }) => endedAt >= from && at <= until),
    cuts: run.faults.flatMap((fault) => toRecordedPartitions(fault, run)),
    troubles: run.faults.flatMap((fault) => toRecordedFaults(fault, run)),
    notes: notes.map((note) => ({
      description: note.description,
      node: "node" in note ? note.node : allCalls["answer" in note ? note.answer : note.effect]!.node,
    })),
  };
}

/** A scene ends at the violation: a client's wrong result, or a node's last state change. */
function findEndTime(
  notes: readonly ViolationNote[],
  calls: readonly RecordedCall[],
  states: readonly RecordedState[],
): number | undefined {
  const last = notes.at(-1);
  if (last === undefined) return undefined;
  if ("answer" in last) return calls[last.answer]!.until;
  const replyTimes = notes.flatMap((note) => ("answer" in note ? [calls[note.answer]!.until] : []));
  return Math.max(...replyTimes, ...states.map(({ at }) => at));
}

function collectMessages({ trace, endedAt }: Run, { nodes }: Plan, from: number, until: number): RecordedMessage[] {
  const messages = new Map<number, { -readonly [Field in keyof RecordedMessage]: RecordedMessage[Field] }>();
  for (const { time, kind, a, b, c, label } of trace) {
    if ((kind === TraceKind.send || kind === TraceKind.duplicate) && a !== b) {
      const client = a >= nodes ? a - nodes : b >= nodes ? b - nodes : undefined;
      const view = JSON.parse(label) as MessageView | null;
      messages.set(c, {
        // Draw the client's end of a message next to the node it's talking to.
        from: a >= nodes ? b : a,
        to: b >= nodes ? a : b,
        client,
        sentAt: toMs(time),
        endedAt: toMs(endedAt),
        ...(view === null || client !== undefined ? {} : { look: view }),
      });
    } else if (kind === TraceKind.deliver || kind === TraceKind.drop) {
      const message = messages.get(c);
      if (message === undefined) continue;
      message.endedAt = toMs(time);
      if (kind === TraceKind.drop) message.lost = true;
    }
  }
  return [...messages.values()].filter(({ sentAt, endedAt: ended }) => ended >= from && sentAt <= until);
}

function collectCalls(
  { run, plan }: SystemRun,
  describeCall: (operation: TimedOperation) => CallView,
  notes: readonly ViolationNote[],
): RecordedCall[] {
  const targets = new Map<string, number>();
  const timedOutAt = new Map<number, number>();
  for (const { time, kind, a, b, c } of run.trace) {
    if (kind === TraceKind.send && a >= plan.nodes) targets.set(`${a - plan.nodes} ${time}`, b);
    if (kind === TraceKind.timeout) timedOutAt.set(c, time);
  }
  const last = notes.at(-1);
  const violatingCall = last !== undefined && "answer" in last ? last.answer : undefined;
  return run.history.map((operation, index) => ({
    ...describeCall(operation),
    client: operation.client,
    node: targets.get(`${operation.client} ${operation.calledAt}`)!,
    at: toMs(operation.calledAt),
    until: toMs(Math.min(operation.returnedAt, timedOutAt.get(index) ?? run.endedAt)),
    ...(index === violatingCall ? { wrong: true as const } : {}),
  }));
}

function toRecordedPartitions(fault: Fault, { endedAt, endpoints }: Run): RecordedPartition[] {
  const toIndexes = (names: readonly string[]): number[] => names.map((name) => endpoints.indexOf(name));
  const span = { from: toMs(fault.at), until: toMs(Math.min(fault.until, endedAt)) };
  if (fault.kind === "partition" || fault.kind === "bridge") return [{ ...span, sides: fault.sides.map(toIndexes) }];
  if (fault.kind !== "isolation") return [];
  return [{ ...span, sides: [toIndexes([fault.node]), toIndexes(endpoints.filter((name) => name !== fault.node))] }];
}

function toRecordedFaults(fault: Fault, { endpoints }: Run): RecordedFault[] {
  if (fault.kind !== "pause" && fault.kind !== "clock-step") return [];
  const description =
    fault.kind === "pause" ? "paused" : `clock ${Math.abs(toMs(fault.by))} ms ${fault.by < 0 ? "behind" : "ahead"}`;
  return [{ node: endpoints.indexOf(fault.node), from: toMs(fault.at), until: toMs(fault.until), description }];
}
