import type { FileLocation } from "@fieldbook/kernel";
import type { Timestamp } from "../input/timestamp.ts";
import type { History } from "./history.ts";
import type { IncidentRecord } from "./read-incidents.ts";
import { repairWindow } from "./repair-window.ts";
import type { CommitFilter } from "./reverts.ts";
import { findReverts } from "./reverts.ts";
import type { Resolve, Timeline } from "./timeline.ts";

/** The ways to identify a failed deployment, most certain first. */
export const rules = ["named", "repaired", "near"] as const;
export type Rule = (typeof rules)[number];

export interface Failure {
  readonly rule: Rule;
  /** Undefined if the failure is ongoing. */
  readonly endedAt: Timestamp | undefined;
  /** The record that shows the failure: the deployment, an incident, or the repair. */
  readonly shownBy: FileLocation;
  /** The start of the incident. Undefined if only a repair reveals the failure. */
  readonly noticedAt: Timestamp | undefined;
}

export interface Attribution {
  /** Keyed by timeline index. */
  readonly failures: ReadonlyMap<number, Failure>;
  /** Deployments that repaired an earlier one. "named" means that a record says so explicitly. */
  readonly repairs: ReadonlyMap<number, "named" | "repaired">;
  /** The number of incidents that aren't linked to a deployment. */
  readonly unlinked: number;
  /** The unlinked incidents whose cause looks like a deployment ID. */
  readonly unknownCauses: readonly IncidentRecord[];
  /** How many unlinked incidents would closely follow a deployment purely by chance. */
  readonly nearByChance: number;
  /** Deployed commits that look like reverts, but whose target couldn't be found. */
  readonly unmatchedReverts: readonly number[];
}

/** Checks a deployment's branch, tag, or title. */
const isHotfixName = (name: string | undefined): boolean => name !== undefined && /\bhot-?fix/i.test(name);

/** Matches "hotfix: …", "search: hotfix …", "[hotfix] …", and hotfix branch merges, but not "add hotfix releases". */
const isHotfixSubject = (subject: string): boolean =>
  /^(?:[\w./-]+: )?[[(]?hot-?fix|^Merge .*\bhot-?fix[/-]/i.test(subject);

/** Maps each repair deployment to the deployments it repaired. */
function findRepairs(
  history: History,
  timeline: Timeline,
  belongsToService: CommitFilter,
  reverts: ReadonlyMap<number, ReadonlySet<number>>,
): ReadonlyMap<number, readonly number[]> {
  const { deployments } = timeline;
  const repairs = new Map<number, readonly number[]>();
  for (const [index, { rollsBack, repairs: marked, label, changes }] of deployments.entries()) {
    const broken = new Set(reverts.get(index));
    if (rollsBack !== undefined) broken.add(rollsBack);
    const isRepair =
      marked ||
      isHotfixName(label) ||
      changes.some((change) => belongsToService(change) && isHotfixSubject(history.subjects[change]!));
    // A repair with no explicit target applies to the previous deployment, if that was recent.
    if (
      isRepair &&
      broken.size === 0 &&
      index > 0 &&
      deployments[index]!.at - deployments[index - 1]!.at <= repairWindow
    ) {
      broken.add(index - 1);
    }
    if (isRepair || broken.size > 0) repairs.set(index, [...broken]);
  }
  return repairs;
}

/** Returns a lookup for deployments by ID, by commit, or by any commit they shipped. */
function createLookup({ deployments, shippedBy }: Timeline, history: History, resolve: Resolve) {
  const byName = new Map<string, number>();
  for (const [index, { id, commit }] of deployments.entries()) {
    const names = commit === undefined ? [] : [commit, resolve(commit) ?? commit];
    for (const name of names) if (!byName.has(name)) byName.set(name, index);
    if (id !== undefined) byName.set(id, index);
  }
  return (name: string | undefined): number | undefined => {
    if (name === undefined) return undefined;
    const hash = resolve(name) ?? "";
    const shippedIn = shippedBy[history.indexByHash.get(hash) ?? -1] ?? -1;
    return byName.get(name) ?? byName.get(hash) ?? (shippedIn === -1 ? undefined : shippedIn);
  };
}

/** Returns the last deployment in the `within` ms up to a timestamp. */
function findLastBefore({ deployments }: Timeline, timestamp: Timestamp, within: number): number | undefined {
  const index = deployments.findLastIndex(({ at }) => at <= timestamp);
  return index !== -1 && timestamp - deployments[index]!.at <= within ? index : undefined;
}

/** Returns the fraction of time since the first deployment that's within `within` ms after one. */
function computeFractionNear({ deployments }: Timeline, until: Timestamp, within: number): number {
  const near = deployments.reduce((sum, { at }, index) => {
    return sum + Math.min(within, (deployments[index + 1]?.at ?? until) - at);
  }, 0);
  return deployments.length === 0 ? 0 : Math.min(1, near / Math.max(1, until - deployments[0]!.at));
}

interface AttributionOptions {
  readonly resolve: Resolve;
  readonly belongsToService: CommitFilter;
  /** The end of the records. */
  readonly until: Timestamp;
  /** How long after a deployment an incident can still be attributed to it, in ms. */
  readonly within: number;
}

/** Determines which deployments failed under each rule, and which were repairs. */
export function attributeFailures(
  history: History,
  timeline: Timeline,
  incidents: readonly IncidentRecord[],
  { resolve, belongsToService, until, within }: AttributionOptions,
): Attribution {
  const { deployments } = timeline;
  const failures = new Map<number, Failure>();
  const repairs = new Map<number, "named" | "repaired">();
  const find = createLookup(timeline, history, resolve);
  const fail = (index: number, failure: Failure): void => {
    const existing = failures.get(index);
    // A more certain rule wins. Under the same rule, the failure ends with its last incident.
    if (existing !== undefined && existing.rule !== failure.rule) return;
    const endedAt = existing === undefined ? failure.endedAt : pickLatest(existing.endedAt, failure.endedAt);
    const noticedAt = Math.min(existing?.noticedAt ?? Infinity, failure.noticedAt ?? Infinity);
    failures.set(index, { ...failure, endedAt, noticedAt: noticedAt === Infinity ? undefined : noticedAt });
  };
  for (const [index, { failed, restoredAt, repairs: marked, location: shownBy }] of deployments.entries()) {
    if (failed) fail(index, { rule: "named", endedAt: restoredAt, shownBy, noticedAt: undefined });
    if (marked) repairs.set(index, "named");
  }
  const unlinked: IncidentRecord[] = [];
  for (const incident of incidents) {
    const index = find(incident.causedBy);
    const fixedBy = find(incident.fixedBy);
    if (fixedBy !== undefined) repairs.set(fixedBy, "named");
    const endedAt = incident.endedAt ?? (fixedBy === undefined ? undefined : deployments[fixedBy]!.at);
    if (index !== undefined)
      fail(index, { rule: "named", endedAt, shownBy: incident.location, noticedAt: incident.at });
    else if (!/^(?:none|no)$/i.test(incident.causedBy ?? "")) unlinked.push(incident);
  }
  const { reverted, unmatched } = findReverts(history, timeline, belongsToService);
  for (const [index, broken] of findRepairs(history, timeline, belongsToService, reverted)) {
    if (!repairs.has(index)) repairs.set(index, "repaired");
    for (const item of broken) {
      const existing = failures.get(item);
      const { at, location: shownBy } = deployments[index]!;
      if (existing === undefined) failures.set(item, { rule: "repaired", endedAt: at, shownBy, noticedAt: undefined });
      // Incidents are often closed late or never, so use the time of the repair.
      else if (existing.endedAt === undefined) failures.set(item, { ...existing, endedAt: at });
    }
  }
  for (const incident of unlinked) {
    const index = findLastBefore(timeline, incident.at, within);
    if (index !== undefined) {
      fail(index, { rule: "near", endedAt: incident.endedAt, shownBy: incident.location, noticedAt: incident.at });
    }
  }
  const nearByChance = unlinked.length * computeFractionNear(timeline, until, within);
  const unknownCauses = unlinked.filter(({ causedBy }) => causedBy !== undefined && /^\S*\d\S*$/.test(causedBy));
  return { failures, repairs, unlinked: unlinked.length, unknownCauses, nearByChance, unmatchedReverts: unmatched };
}

const pickLatest = (a: Timestamp | undefined, b: Timestamp | undefined): Timestamp | undefined =>
  a === undefined || b === undefined ? undefined : Math.max(a, b);
