import type { Recorder } from "@fieldbook/lab/internal";
import { createTimeline } from "../../modeling/timeline-recorder.ts";

/** A request for the page that the scene follows. Times are in seconds. */
export interface Visit {
  readonly at: number;
  readonly customer: number;
  /** The customer whose data the response contains. */
  readonly owner: number;
  readonly isMiss: boolean;
}

const drawnVisits = 26;

/** Counts time from the first cache miss, and names customers by letter in the order they arrive. */
export function recordVisits(record: Recorder, all: readonly Visit[], ttl: number, keyHasCustomer: boolean): void {
  const timeline = createTimeline(record);
  const visits = all.slice(all.findIndex(({ isMiss }) => isMiss)).slice(0, drawnVisits);
  const customers = [...new Set(visits.map(({ customer }) => customer))];
  const getName = (customer: number): string => String.fromCodePoint(65 + customers.indexOf(customer));
  let leaks = 0;
  timeline.value("cache", -10, ttl === 0 ? "off" : "empty", "abandoned");
  for (const [index, { customer, owner, isMiss, ...visit }] of visits.entries()) {
    const at = visit.at - visits[0]!.at;
    const tone = owner === customer ? "ok" : "bad";
    const label = `${index < 2 ? `${getName(owner)}’s data|` : ""}${getName(owner)}’s`;
    if (isMiss) timeline.arrow("app", "cache", [at, at], { label });
    if (isMiss && ttl > 0) {
      const entry = keyHasCustomer ? `+ ${getName(owner)}` : `/devices → ${getName(owner)}’s data`;
      timeline.value("cache", at, entry, "ok");
    }
    timeline.arrow("cache", "customers", [at, at], { label, tone });
    timeline.moment("customers", at, getName(customer), tone);
    timeline.mark(isMiss ? "miss" : "hit", at);
    timeline.value("responses", at, index + 1);
    if (owner !== customer) timeline.value("leaks", at, (leaks += 1), "bad");
  }
}
