import { groupBy, microsecondsPerSecond } from "@fieldbook/kernel";
import { percentileOfUnsorted } from "@fieldbook/kernel/internal";
import { mean, rankBy } from "../numbers.ts";
import { createNamer } from "./draft.ts";
import type { Visit } from "./visits.ts";

/** A service's operations that call the same services and take a similar time. */
export interface RequestType {
  readonly service: string;
  /** Undefined if it's the service's only type. */
  readonly name: string | undefined;
  readonly visits: readonly Visit[];
  /** The p99 latency in seconds. */
  readonly p99: number;
}

type Group = readonly Visit[];

const maxTypes = 6;

/** Operations stay apart if one's mean latency is this many times the next one's, and at least `minGap` µs more. */
const minRatio = 2;
const minGap = 1_000;

const largestFirst = (groups: Iterable<Group>): Group[] => rankBy([...groups], ({ length }) => length);

/** Groups operations by their callees, so checkout stays separate from browsing but `/items/7` joins `/items/8`. */
function groupByCallees(visits: Group): Group[] {
  const operations = largestFirst(groupBy(visits, ({ operation }) => operation).values());
  const getCalleeKey = (group: Group): string =>
    JSON.stringify([...new Set(group.flatMap(({ calls }) => calls.map((call) => call.service)))].toSorted());
  return largestFirst([...groupBy(operations, getCalleeKey).values()].map((group) => group.flat()));
}

/** Splits a group at its widest gaps in latency. One operation, such as SELECT, can be slow for only some routes. */
function splitByLatency(visits: Group, maxSplits: number): Group[] {
  const parts = [...groupBy(visits, ({ operation, route }) => `${operation}\n${route}`).values()]
    .map((group) => ({ group, latency: mean(group.map(({ duration }) => duration)) }))
    .toSorted((a, b) => a.latency - b.latency);
  const gaps = parts
    .map(({ latency }, index) => ({ index, latency, previous: parts[index - 1]?.latency ?? latency }))
    .filter(({ latency, previous }) => latency >= Math.max(minRatio * previous, previous + minGap));
  const widest = rankBy(gaps, ({ latency, previous }) => latency - previous).slice(0, maxSplits);
  const starts = [0, ...widest.map(({ index }) => index).toSorted((a, b) => a - b)];
  return starts.map((start, index) =>
    largestFirst(parts.slice(start, starts[index + 1]).map(({ group }) => group)).flat(),
  );
}

/** Lists a service's request types, starting with the most common. */
export function listRequestTypes(service: string, visits: Group, splitsByLatency: boolean): RequestType[] {
  const byCallees = groupByCallees(visits);
  let spare = splitsByLatency ? Math.max(0, maxTypes - byCallees.length) : 0;
  const groups = largestFirst(
    byCallees.flatMap((group) => {
      const parts = splitByLatency(group, spare);
      spare -= parts.length - 1;
      return parts;
    }),
  );
  const getName = createNamer();
  return groups.slice(0, maxTypes).map((group, index) => {
    const isRest = index === maxTypes - 1 && groups.length > maxTypes;
    const typeVisits = isRest ? groups.slice(index).flat() : group;
    const durations = typeVisits.map(({ duration }) => duration);
    const label = isRest ? "other requests" : group[0]!.operation;
    return {
      service,
      name: groups.length === 1 ? undefined : getName(label, String(index)),
      visits: typeVisits,
      p99: percentileOfUnsorted(durations, 99)! / microsecondsPerSecond,
    };
  });
}
