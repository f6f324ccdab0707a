import type { TimelineLine } from "./timeline-line.ts";

/** A timeline event, split into parts so that related events can be merged. */
export interface TimelineEvent {
  readonly time: number;
  readonly node: string;
  /** "receives “prepare (5)”" */
  readonly action: string;
  /** The sender. */
  readonly from?: string;
  /** Extra details about the message. */
  readonly detail?: string;
  readonly logged: string;
  /** The node's view after the event. */
  readonly view: string | undefined;
}

/**
 * Merges simultaneous deliveries from one sender or to one receiver, so that a broadcast and its replies each take one
 * line.
 */
export function groupEvents(events: readonly TimelineEvent[]): readonly TimelineLine[] {
  const groups: TimelineEvent[][] = [];
  for (const event of events) {
    const group = groups.findLast((other) => other[0]!.time === event.time && canGroup(other, event));
    if (group === undefined) groups.push([event]);
    else group.push(event);
  }
  return groups.map(formatGroup);
}

function canGroup(group: readonly TimelineEvent[], event: TimelineEvent): boolean {
  const first = group[0]!;
  const last = group.at(-1)!;
  if (event.from === undefined || first.action !== event.action || first.detail !== event.detail) return false;
  if (first.logged !== "" || event.logged !== "") return false;
  const isBroadcast = group.every(({ from, node }) => from === event.from && node !== event.node);
  // Only merge replies until the node's view changes, so that each change is shown.
  const allReplies = group.every(({ from, node }) => from !== event.from && node === event.node);
  return isBroadcast || (allReplies && last.view === undefined);
}

function formatGroup(group: readonly TimelineEvent[]): TimelineLine {
  const { time, action, detail = "", logged } = group[0]!;
  const nodes = dedupe(group.map(({ node }) => node));
  const senders = dedupe(group.flatMap(({ from }) => from ?? []));
  const from = senders.length === 0 ? "" : ` from ${formatList(senders)}`;
  const verb = nodes.length > 1 ? action.replace(/^receives /, "receive ") : action;
  return {
    time,
    where: nodes.join(", "),
    description: `${verb}${from}${detail}${logged}${formatViews(group, nodes.length)}`,
  };
}

function formatViews(group: readonly TimelineEvent[], nodes: number): string {
  const withViews = group.filter(({ view }) => view !== undefined && view !== "");
  const views = dedupe(withViews.map(({ view }) => view!));
  if (views.length === 0) return "";
  if (nodes === 1 || (views.length === 1 && withViews.length === group.length)) return ` → ${views.join("; ")}`;
  const perView = views.map((view) => {
    const names = withViews.filter(({ view: eventView }) => eventView === view).map(({ node }) => node);
    return `${formatList(names)}: ${view}`;
  });
  return ` → ${perView.join("; ")}`;
}

const dedupe = (names: readonly string[]): readonly string[] => [...new Set(names)];

/** "n1 and n2", "n1, n2, and n3" */
export const formatList = (names: readonly string[]): string =>
  names.length < 3 ? names.join(" and ") : `${names.slice(0, -1).join(", ")}, and ${names.at(-1)!}`;
