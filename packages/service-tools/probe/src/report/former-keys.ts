// Keys in the two former formats, such as "lost POST /orders (audit)". Users still have them in their accepted files, so a
// finding lists every such key that it could have had. Nothing here decides whether there's a finding.
import { nameTables } from "../checks/alarm.ts";
import type { Alarm, KeyParts } from "../checks/alarm.ts";
import type { FaultFacts } from "../checks/fault-facts.ts";
import { differ } from "../data/effects.ts";
import type { Change } from "../data/effects.ts";
import { isResponse, parseKey } from "./keys.ts";
import type { Check, Finding, Step } from "../types.ts";

const listParts = ({ check, detail, formerKeys = [] }: Alarm): KeyParts[] => [[check, detail], ...formerKeys];

const addKeys = (alarm: Alarm, ...keys: KeyParts[]): Alarm => ({
  ...alarm,
  formerKeys: [...(alarm.formerKeys ?? []), ...keys],
});

/** Gives an alarm the keys of the ones that it replaces. The kinds of `stuck` never accept each other. */
export const inheritAllKeys = (alarm: Alarm, replaced: readonly Alarm[]): Alarm =>
  alarm.check === "stuck"
    ? alarm
    : addKeys(alarm, ...replaced.filter(({ check }) => check !== "stuck").flatMap(listParts));

/** Gives each alarm the keys that the same check had with less evidence. */
export function inheritKeys(alarms: readonly Alarm[], earlier: readonly Alarm[]): Alarm[] {
  const byCheck = Map.groupBy(earlier, ({ check }) => check);
  return alarms.map((alarm) => inheritAllKeys(alarm, byCheck.get(alarm.check) ?? []));
}

/** Adds the keys of the other checks that used to report the same rows. */
export function addFaultKeys(alarm: Alarm, facts: FaultFacts): Alarm {
  const { expected, missing, copies, overshot, isOk, retry } = facts;
  const key = (check: Check, changes: readonly Change[]): KeyParts => [check, nameTables(changes)];
  if (alarm.check === "partial")
    return addKeys(
      alarm,
      key("partial", differ(expected, retry!.changes)),
      key("duplicate", copies),
      key("lost", missing),
    );
  if (alarm.check === "lost" && isOk) return addKeys(alarm, key("lost", missing));
  if (alarm.check !== "duplicate" || facts.isReapplied) return alarm;
  if (!isOk && !facts.wasResent) return addKeys(alarm, key("partial", copies));
  return overshot.length === 0 ? alarm : addKeys(alarm, isOk ? key("lost", overshot) : key("duplicate", copies));
}

/** Two different requests on one route used to race "with itself." */
export const addSameRouteKey = (alarm: Alarm, tables: string): Alarm =>
  addKeys(alarm, ["race", `with itself ${tables}`]);

/** An alarm that needs no rival used to be a race, so it only has that race's keys. */
export function listFormerKeys({ route }: Step, alarm: Alarm): string[] {
  const parts = alarm.solo ? (alarm.formerKeys ?? []) : listParts(alarm);
  return [...new Set(parts.map(([check, detail]) => `${check} ${route} ${detail}`.trim()))];
}

const isAboutResponses = ({ key }: Finding): boolean => parseKey(key).items.some(isResponse);

/** Whether one finding's former key was another's. A race went under the key with the most tables. */
function wasPartOf(part: Finding, whole: Finding): boolean {
  // A wrong response has the old key of every overlap that it occurs in, whatever data went wrong there.
  if (isAboutResponses(whole) && !isAboutResponses(part)) return false;
  const [key = "", other = ""] = [part.formerKeys[0], whole.formerKeys[0]];
  const [narrow, wide] = [parseKey(key), parseKey(other)];
  const isInside = narrow.items.every((table) => table === "responses" || wide.items.includes(table));
  return (
    key === other ||
    (key.startsWith("race ") && narrow.head === wide.head && isInside && (part.needsReview || !whole.needsReview))
  );
}

export const isAcceptedByFormerKey = (line: string, finding: Finding, all: readonly Finding[]): boolean =>
  all.some((whole) => whole.formerKeys.includes(line) && wasPartOf(finding, whole));
