import { TraceKind } from "@fieldbook/engine";
import type { ClockError, Fault, Run, TimedOperation } from "@fieldbook/engine";
import type {
  DiagramCrash,
  DiagramMessage,
  DiagramOperation,
  DiagramPartition,
  SpaceTimeDiagram,
} from "../visualization.ts";

export interface SpaceTimeOptions {
  readonly run: Run;
  readonly nodes: number;
  readonly clocks: readonly ClockError[];
  /** Returns an operation's label in the diagram. */
  readonly describe: (operation: TimedOperation) => string;
  /** History indexes of the conflicting operations. */
  readonly conflicting: readonly number[];
  readonly contradiction?: string;
  readonly description: string;
}

type Draft<Shape> = { -readonly [Field in keyof Shape]: Shape[Field] };

/** Builds a recorded run's space-time diagram. Client lanes come before node lanes. */
export function buildSpaceTimeDiagram(options: SpaceTimeOptions): SpaceTimeDiagram {
  const { run, nodes } = options;
  const clients = run.endpoints.length - nodes;
  const getLane = (endpoint: number): number => (endpoint < nodes ? clients + endpoint : endpoint - nodes);
  const findLaneByName = (name: string): number => getLane(run.endpoints.indexOf(name));
  const lanes = [...run.endpoints.slice(nodes), ...run.endpoints.slice(0, nodes)];
  return {
    kind: "space-time",
    lanes: lanes.map((id, lane) => ({
      id,
      label: lane < clients ? `client ${lane + 1}` : id,
      role: lane < clients ? "client" : "node",
    })),
    duration: run.endedAt,
    messages: drawMessages(run, getLane),
    operations: drawOperations(options),
    crashes: drawCrashes(run, getLane),
    partitions: run.faults.flatMap((fault) => drawPartition(fault, run.endedAt, findLaneByName)),
    states: run.states.map(({ node, at, text }) => ({ lane: getLane(node), at, text })),
    clocks: options.clocks.flatMap((clock, node) => describeClock(clock, getLane(node))),
    focus: computeFocusWindow(options),
    contradiction: options.contradiction,
    description: options.description,
  };
}

function drawMessages(run: Run, getLane: (endpoint: number) => number): DiagramMessage[] {
  const messages = new Map<number, Draft<DiagramMessage>>();
  for (const { time, kind, a, b, c, label } of run.trace) {
    if ((kind === TraceKind.send || kind === TraceKind.duplicate) && a !== b) {
      messages.set(c, {
        from: getLane(a),
        to: getLane(b),
        sentAt: time,
        endedAt: run.endedAt,
        fate: "in-flight",
        duplicate: kind === TraceKind.duplicate,
        label,
      });
    } else if (kind === TraceKind.deliver || kind === TraceKind.drop) {
      const message = messages.get(c);
      if (message === undefined) continue;
      message.endedAt = time;
      message.fate = kind === TraceKind.deliver ? "delivered" : "lost";
      if (kind === TraceKind.drop) message.reason = label;
    }
  }
  return [...messages.values()];
}

function drawOperations({ run, describe, conflicting }: SpaceTimeOptions): DiagramOperation[] {
  const marked = new Set(conflicting);
  return run.history.map((operation, index) => ({
    lane: operation.client,
    calledAt: operation.calledAt,
    ...(operation.returnedAt === Infinity ? {} : { returnedAt: operation.returnedAt }),
    label: describe(operation),
    outcome: operation.outcome,
    contradicts: marked.has(index),
  }));
}

function drawCrashes(run: Run, getLane: (endpoint: number) => number): DiagramCrash[] {
  const down = new Map<number, number>();
  const crashes: DiagramCrash[] = [];
  for (const { time, kind, a } of run.trace) {
    if (kind === TraceKind.crash) down.set(a, time);
    if (kind === TraceKind.restart) {
      crashes.push({ lane: getLane(a), from: down.get(a)!, to: time });
      down.delete(a);
    }
  }
  for (const [node, from] of down) crashes.push({ lane: getLane(node), from, to: run.endedAt });
  return crashes;
}

/** Draws partitions as bands across the affected lanes. */
function drawPartition(fault: Fault, endedAt: number, findLaneByName: (name: string) => number): DiagramPartition[] {
  if (fault.at >= endedAt) return [];
  const createBand = (sides: readonly (readonly string[])[], label: string, oneWay = false): DiagramPartition => ({
    from: fault.at,
    to: Math.min(fault.until, endedAt),
    sides: sides.map((side) => side.map(findLaneByName)),
    oneWay,
    label,
  });
  const joinSides = (sides: readonly (readonly string[])[], separator: string): string =>
    sides.map((side) => side.join(", ")).join(separator);
  switch (fault.kind) {
    case "partition":
      return [createBand(fault.sides, `partition: ${joinSides(fault.sides, " | ")}`)];
    case "one-way-partition": {
      const sides = [fault.from, fault.to];
      return [createBand(sides, `one-way partition from ${joinSides(sides, " to ")}`, true)];
    }
    case "bridge":
      return [createBand(fault.sides, `partition bridged by ${fault.bridge}: ${joinSides(fault.sides, " | ")}`)];
    case "isolation":
      return [createBand([[fault.node]], `${fault.node} is isolated`)];
    case "flapping":
      return [createBand(fault.sides, `flapping partition: ${joinSides(fault.sides, " | ")}`)];
    default:
      return [];
  }
}

function describeClock(clock: ClockError, lane: number): { lane: number; text: string }[] {
  if (clock.offset === 0 && clock.drift === 0) return [];
  const parts = [];
  if (clock.offset !== 0) {
    parts.push(`${(Math.abs(clock.offset) / 1000).toFixed(0)} ms ${clock.offset > 0 ? "ahead" : "behind"}`);
  }
  if (clock.drift !== 0) parts.push(`${Math.abs(clock.drift)} ppm ${clock.drift > 0 ? "fast" : "slow"}`);
  return [{ lane, text: parts.join(", ") }];
}

/** Returns the span of the conflicting operations plus a margin, or else the whole run. */
function computeFocusWindow({ run, conflicting }: SpaceTimeOptions): { from: number; to: number } {
  const operations = conflicting.map((index) => run.history[index]!);
  if (operations.length === 0) return { from: 0, to: run.endedAt };
  const from = Math.min(...operations.map((operation) => operation.calledAt));
  const to = Math.max(
    ...operations.map(({ calledAt, returnedAt }) => Math.min(returnedAt, Math.max(calledAt, run.endedAt))),
  );
  const margin = Math.ceil((to - from) / 20) + 1_000;
  return { from: Math.max(0, from - margin), to: Math.min(run.endedAt, to + margin) };
}
