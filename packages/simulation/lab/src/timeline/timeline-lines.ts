import { inMs } from "@fieldbook/kernel";
import { outerEvent, readDeliveryKey } from "@fieldbook/engine";
import type { HandledEvent, Necessity, Run, SystemRun } from "@fieldbook/engine";
import { buildFailedRequestLines, getErrorText } from "./failed-requests.ts";
import { describeCommand } from "./describe-fault.ts";
import { selectExplainedEvents } from "./explained-events.ts";
import { indexSentMessages, getMessageKey } from "../systems/sent-messages.ts";
import type { SentMessage } from "../systems/sent-messages.ts";
import { buildDeviationLines, buildFaultLines } from "./fault-lines.ts";
import { collapseRepetitions, mergeDeliveries } from "./repetitions.ts";
import { Requests } from "../systems/requests.ts";
import type { TimelineLine } from "./timeline-line.ts";
import { formatBody } from "./format-message.ts";
import { groupEvents } from "./group-events.ts";
import type { TimelineEvent } from "./group-events.ts";

/** Run data needed to format a timeline. */
interface TimelineContext {
  readonly run: Run;
  readonly sent: ReadonlyMap<string, SentMessage>;
  readonly requests: Requests;
  /** The link keys of messages whose unusual delivery the failure depends on. */
  readonly unusualLinks: ReadonlySet<string>;
  readonly faultFreeLatency: number;
}

/**
 * Formats a failing run as a timeline, with one event or group of related events per line.
 *
 * @param result A recorded run with causes.
 * @param necessity The effect of removing each fault and unusual message.
 * @param faultFreeLatency The fault-free latency, in µs.
 * @param isShown Filters lines before repetitions are collapsed.
 */
export function formatTimelineLines(
  result: SystemRun,
  necessity: readonly Necessity[] = [],
  faultFreeLatency = 0,
  isShown: (line: TimelineLine) => boolean = () => true,
  condense = (lines: readonly TimelineLine[]): readonly TimelineLine[] => collapseRepetitions(mergeDeliveries(lines)),
): readonly TimelineLine[] {
  const { run } = result;
  const sent = indexSentMessages(run);
  const context: TimelineContext = {
    run,
    sent,
    requests: new Requests(run, (event) => formatMessage(event, sent)),
    unusualLinks: new Set(
      necessity.flatMap(({ part, needed }) => (needed && part.kind === "message" ? [getMessageKey(part)] : [])),
    ),
    faultFreeLatency,
  };
  const events = selectExplainedEvents(result);
  const lines = events.map((index): TimelineEvent => {
    const event = run.handled[index]!;
    const view =
      event.kind === "crash"
        ? undefined
        : run.states.findLast((state) => outerEvent(run.handled, state.event) === index);
    const logged = event.logged?.map((text) => `, logs “${text}”`).join("") ?? "";
    const line = { time: event.time, node: run.endpoints[event.endpoint]!, logged, view: view?.text };
    return event.kind === "message" || event.kind === "answer"
      ? { ...line, ...describeMessage(event, context) }
      : { ...line, action: describeEvent(event, context) };
  });
  const faultEvents = events
    .map((index) => run.handled[index]!)
    .filter(({ kind }) => kind === "crash" || kind === "operator");
  const { faults, losses } = buildFaultLines(necessity, new Set(faultEvents.map(({ time }) => time)), sent);
  // At equal times, list a lost message after the event that sent it.
  const all = [
    ...faults,
    ...groupEvents(lines),
    ...losses,
    ...buildFailedRequestLines(result, events, context.requests),
    ...buildDeviationLines(result),
  ];
  return condense(all.filter(isShown).toSorted((a, b) => a.time - b.time));
}

/** Returns the node's description of a message, if there is one. */
const formatMessage = ({ deliveryKey }: HandledEvent, sent: ReadonlyMap<string, SentMessage>): string | undefined =>
  deliveryKey < 0 ? undefined : sent.get(getMessageKey(readDeliveryKey(deliveryKey)))?.description;

function describeEvent(event: HandledEvent, { run, requests }: TimelineContext): string {
  const { kind, label } = event;
  switch (kind) {
    case "return":
      return describeResponse(event, run, requests);
    case "timer":
      return `timer “${label}” fires`;
    case "disk":
      return `disk completes “${label}”`;
    case "operator":
      return `receives operator command: ${describeOperatorCommand(event, run)}`;
    case "start":
      return "restarts";
    case "crash":
      return label === "" ? "crashes" : `crashes mid-write, before sending anything: ${label}`;
    default:
      return `${kind} ${label}`.trim();
  }
}

/** Formats an operator command, with the data from its fault. */
function describeOperatorCommand({ label, time, endpoint }: HandledEvent, { faults, endpoints }: Run): string {
  const commandFault = faults.findLast(
    (fault) =>
      fault.kind === "operator" &&
      fault.command === label &&
      fault.at <= time &&
      fault.nodes.includes(endpoints[endpoint]!),
  );
  return commandFault?.kind === "operator" ? describeCommand(commandFault) : label;
}

function describeMessage(
  event: HandledEvent,
  context: TimelineContext,
): Pick<TimelineEvent, "action" | "from" | "detail"> {
  const { time, label, body, cause, copy, deliveryKey } = event;
  const { run, sent, requests, unusualLinks, faultFreeLatency } = context;
  const from = run.endpoints[run.handled[cause]?.endpoint ?? -1];
  const sender = from === undefined ? {} : { from };
  const verb = copy > 0 ? "receives a duplicate of" : "receives";
  const description =
    run.handled[cause]?.kind === "call" ? requests.formatRequest(body?.msg_id ?? -1) : formatMessage(event, sent);
  const link = deliveryKey < 0 ? "" : getMessageKey(readDeliveryKey(deliveryKey));
  const sentAt = unusualLinks.has(link) ? sent.get(link)!.at : Infinity;
  const sentAtSuffix = time - sentAt > faultFreeLatency ? `, sent at ${inMs(sentAt)}` : "";
  if (description !== undefined && description !== label)
    return { action: `${verb} “${description}”`, ...sender, detail: sentAtSuffix };
  const content = body === undefined ? "" : (requests.formatForwarded(body) ?? formatBody(body));
  return { action: `${verb} ${label}`, ...sender, detail: `${content === "" ? "" : ` (${content})`}${sentAtSuffix}` };
}

/** Formats a reply to a client. It names the sender if the client didn't contact that node. */
function describeResponse({ label, body, cause }: HandledEvent, run: Run, requests: Requests): string {
  const { history, handled, endpoints } = run;
  const id = body?.in_reply_to ?? -1;
  const operation = history[id];
  const content = body === undefined ? "" : formatBody(body);
  if (operation === undefined) return `receives reply: ${label}${content === "" ? "" : ` (${content})`}`;
  const sender = handled[cause]?.endpoint ?? -1;
  const fromNode = sender < 0 || requests.wasSentTo(id, sender) ? "" : ` from ${endpoints[sender]!}`;
  if (label === "error")
    return `receives error${fromNode} for “${requests.formatRequest(id)}”: ${getErrorText({ body })}`;
  // A bare list of values is hard to read, so use the reply's field names.
  const isCryptic = Array.isArray(operation.output) && content !== "";
  return `receives reply${fromNode}: ${isCryptic ? `${requests.formatRequest(id)} → ${content}` : requests.formatResponse(id)}`;
}
