import type { History } from "./history.ts";
import type { Zones } from "./zones.ts";

/**
 * Builds a legal order in O(n log n) for a history of only reads and writes with unique values. It lists each value's
 * write and then its reads.
 *
 * A long zone goes where its interval is. A zone whose operations all overlap goes as soon as all of them have been
 * called, or right after any long zone that covers that time.
 *
 * @param zones Zones that don't cross.
 * @returns Undefined if the zones are incomplete, or if a read returned before its write was called.
 */
export function orderByZones(history: History, indexes: readonly number[], zones: Zones): number[] | undefined {
  if (!zones.isComplete) return undefined;
  const { source, firstReturn, lastCall, zoneOf } = zones;
  const observed: number[] = [];
  for (let zone = 0; zone < zones.count; zone += 1) {
    if (!zones.isObserved(zone)) continue;
    if (source[zone]! >= 0 && history[source[zone]!]!.called > firstReturn[zone]!) return undefined;
    observed.push(zone);
  }
  const getPosition = (zone: number): number => (zones.isLong(zone) ? firstReturn[zone]! : lastCall[zone]!);
  const getRank = (zone: number): number => (zones.isLong(zone) ? 1 : 0);
  observed.sort((a, b) => {
    const position = getPosition(a);
    const otherPosition = getPosition(b);
    return position === otherPosition ? getRank(a) - getRank(b) : position < otherPosition ? -1 : 1;
  });
  const next = new Int32Array(zones.count + 1).fill(-1);
  const sizes = new Int32Array(zones.count);
  for (const zone of zoneOf) if (zone >= 0) sizes[zone]! += 1;
  let length = 0;
  for (const zone of observed) {
    next[zone] = length;
    length += sizes[zone]!;
  }
  const order: number[] = Array.from({ length }, () => 0);
  for (const zone of observed) if (source[zone]! >= 0) order[next[zone]!++] = source[zone]!;
  for (let position = 0; position < indexes.length; position += 1) {
    const zone = zoneOf[position]!;
    if (zone < 0 || next[zone]! < 0 || source[zone] === indexes[position]) continue;
    order[next[zone]!++] = indexes[position]!;
  }
  return order;
}
