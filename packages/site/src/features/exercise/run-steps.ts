import { capitalize } from "@fieldbook/kernel/internal";
import type { RecordedCall, SceneRecord } from "@fieldbook/lab";
import type { SceneStep } from "../lesson/lesson-data.ts";
import type { FailingRun } from "@fieldbook/exercises/course";

/** Only the last few calls are shown, because the failure is at the end. */
const maxSteps = 5;

const formatServers = (nodes: readonly number[]): string => {
  const names = nodes.map((node) => String(node + 1));
  const last = names.pop()!;
  return names.length === 0 ? `server ${last}` : `servers ${names.join(", ")} and ${last}`;
};

/** Reports whether a server is in this state at any time in the period. */
function occursDuring(
  { states }: SceneRecord,
  state: SceneRecord["states"][number],
  from: number,
  until: number,
): boolean {
  const next = states.find(({ node, at }) => node === state.node && at > state.at);
  return state.at < until && (next?.at ?? Infinity) > from;
}

/** Describes the faults that are active between two calls. */
function describeFaults(record: SceneRecord, from: number, until: number): readonly string[] {
  const isActive = (fault: { readonly from: number; readonly until: number }): boolean =>
    fault.from < until && fault.until > from;
  const partitions = record.cuts
    .filter((partition) => isActive(partition))
    .map(({ sides }) =>
      sides.map((side) => side.filter((item) => item < record.nodes)).filter(({ length }) => length > 0),
    )
    .filter((sides) => sides.length > 1)
    .map((sides) => {
      const isFullyPartitioned = sides.length > 2 && sides.every(({ length }) => length === 1);
      return `there's a partition between ${isFullyPartitioned ? formatServers(sides.flat()) : sides.map((side) => formatServers(side)).join(" and ")}`;
    });
  const crashed = Array.from({ length: record.nodes }, (_, node) => node).filter((node) =>
    record.states.some(
      (state) => state.node === node && state.look === "down" && occursDuring(record, state, from, until),
    ),
  );
  const isDown = (node: number): boolean =>
    record.states.findLast((state) => state.node === node && state.at < until)?.look === "down";
  const down = crashed.filter((node) => isDown(node));
  const restarted = crashed.filter((node) => !isDown(node));
  return [
    ...new Set(partitions),
    ...(restarted.length === 0
      ? []
      : [`${formatServers(restarted)} ${restarted.length === 1 ? "restarts" : "restart"}`]),
    ...(down.length === 0 ? [] : [`${formatServers(down)} ${down.length === 1 ? "is" : "are"} down`]),
  ];
}

const describeOtherEvents = (description: readonly string[]): string =>
  description.length === 0 ? "" : ` Meanwhile, ${description.join(", and ")}.`;

/** Describes a run from the clients' point of view, with each request and its response. */
function describeCalls(record: SceneRecord): readonly SceneStep[] {
  const { from, until } = record;
  const calls: readonly RecordedCall[] = record.calls.toSorted((a, b) => a.at - b.at).slice(-maxSteps);
  if (calls.length === 0) {
    const description = `No client has sent a request yet.${describeOtherEvents(describeFaults(record, from, until))}`;
    return [{ at: from, title: "Before the first request", description }];
  }
  return calls.map((call, index) => {
    const next = calls[index + 1]?.at ?? until;
    return {
      at: Math.max(from, call.at),
      title: capitalize(`${call.asks}: ${call.told}`),
      description: `Client ${call.client + 1} calls server ${call.node + 1}.${describeOtherEvents(describeFaults(record, call.at, Math.max(call.until, next)))}`,
    };
  });
}

/** Lists a failing run's last few requests, along with the steps that explain the failure. */
export function describeSteps({ record, landmarks }: Extract<FailingRun, { kind: "protocol" }>): readonly SceneStep[] {
  const steps: SceneStep[] = [];
  for (const step of [...describeCalls(record), ...landmarks].toSorted((a, b) => a.at - b.at)) {
    // The player can't stop between two simultaneous steps.
    const previous = steps.at(-1)?.at === step.at ? steps.pop() : undefined;
    steps.push(
      previous === undefined
        ? step
        : { ...step, description: `${previous.title}. ${previous.description} ${step.description}` },
    );
  }
  return steps.with(0, { ...steps[0]!, at: record.from });
}
