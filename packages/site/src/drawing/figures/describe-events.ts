import type { DiagramMessage, DiagramOperation, SpaceTimeDiagram } from "@fieldbook/lab";

export interface DescribedEvent {
  readonly time: number;
  /** "store 7 from n1 arrives at n2" */
  readonly description: string;
}

/** Describes every event in a space-time diagram, in time order. */
export function describeEvents(diagram: SpaceTimeDiagram): readonly DescribedEvent[] {
  const getName = (lane: number): string => diagram.lanes[lane]!.label;
  const events = [
    ...diagram.operations.flatMap((operation) => describeOperation(operation, getName(operation.lane))),
    ...diagram.messages.flatMap((message) => describeMessage(message, diagram)),
    ...diagram.crashes.flatMap(({ lane, from, to }) => [
      { time: from, description: `${getName(lane)} goes down` },
      { time: to, description: `${getName(lane)} is back` },
    ]),
    ...diagram.partitions.flatMap(({ label, from, to }) => [
      { time: from, description: `partition starts (${label})` },
      { time: to, description: `partition ends (${label})` },
    ]),
  ];
  return events.filter(({ time }) => time <= diagram.duration).toSorted((a, b) => a.time - b.time);
}

function describeOperation(
  { calledAt, returnedAt, label, outcome }: DiagramOperation,
  client: string,
): DescribedEvent[] {
  // The result isn't known yet at the time of the call.
  const request = label.replace(/ (→ .*|failed)$/, "");
  const callEvent = { time: calledAt, description: `${client} calls ${request}` };
  if (returnedAt === undefined) return [callEvent];
  return [
    callEvent,
    { time: returnedAt, description: outcome === "fail" ? `${client}: ${label}` : `${client}: ${label} returns` },
  ];
}

/** Client messages are skipped, because they're described as calls and returns. */
function describeMessage(message: DiagramMessage, { lanes }: SpaceTimeDiagram): DescribedEvent[] {
  const { sentAt, endedAt, fate, duplicate, reason } = message;
  const from = lanes[message.from]!;
  const to = lanes[message.to]!;
  const name = duplicate ? `a duplicate of ${message.label}` : message.label;
  const endEvents = {
    "in-flight": [],
    lost: [
      { time: endedAt, description: `${name} from ${from.label} to ${to.label} is lost (${reason ?? "unknown"})` },
    ],
    delivered:
      to.role === "client" ? [] : [{ time: endedAt, description: `${name} from ${from.label} arrives at ${to.label}` }],
  };
  const sendEvents =
    from.role === "client" ? [] : [{ time: sentAt, description: `${from.label} sends ${name} to ${to.label}` }];
  return [...sendEvents, ...endEvents[fate]];
}
