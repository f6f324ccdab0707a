import { groupBy } from "@fieldbook/kernel";
/** ShiViz's default parser expression. */
const shivizExpression = String.raw`(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`;

export interface ShivizEvent {
  readonly text: string;
  readonly host: string;
  readonly clock: Readonly<Record<string, number>>;
}

/**
 * Parses a log and validates its clocks as ShiViz does: they count 1, 2, 3, … on their own host, only refer to
 * existing events, and dominate those events' clocks.
 *
 * @throws Error naming the event
 */
export function readShiviz(log: string): ShivizEvent[] {
  const events = [...log.matchAll(new RegExp(shivizExpression, "g"))].map(({ groups }): ShivizEvent => {
    const { event = "", host = "", clock = "" } = groups ?? {};
    return { text: event, host, clock: JSON.parse(clock) as Record<string, number> };
  });
  if (events.length * 2 !== log.trimEnd().split("\n").length) throw new Error("the log has lines that aren't events");
  const byHost = groupBy(events, ({ host }) => host);
  for (const event of events) {
    const hostEvents = byHost.get(event.host)!;
    if (event.clock[event.host] !== hostEvents.indexOf(event) + 1) {
      throw new Error(`${event.host}'s clock doesn't count its own events: "${event.text}"`);
    }
    const before = hostEvents[hostEvents.indexOf(event) - 1];
    if (before !== undefined) assertClockMonotonic(event, before);
    for (const [host, time] of Object.entries(event.clock)) {
      const referenced = byHost.get(host)?.[time - 1];
      if (referenced === undefined) throw new Error(`"${event.text}" refers to an event on ${host} that doesn't exist`);
      assertClockMonotonic(event, referenced);
    }
  }
  return events;
}

function assertClockMonotonic(event: ShivizEvent, earlier: ShivizEvent): void {
  for (const [host, time] of Object.entries(earlier.clock)) {
    if ((event.clock[host] ?? 0) < time)
      throw new Error(`"${event.text}" has a clock that's behind the clock for "${earlier.text}"`);
  }
}

/** Whether one event happened before another, by their clocks alone. */
export const happenedBefore = (a: ShivizEvent, b: ShivizEvent): boolean =>
  a !== b && a.clock[a.host]! <= (b.clock[a.host] ?? 0);
