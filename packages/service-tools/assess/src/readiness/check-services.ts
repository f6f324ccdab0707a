import type { CheckResult, Peer } from "./check-files.ts";
import { toResult, checkFiles, listOwners } from "./check-files.ts";
import type { Declaration } from "./declaration.ts";
import type { Fact } from "./fact.ts";
import { isSetting } from "./fact.ts";
import type { ItemResult } from "./item-result.ts";
import type { FactKind, Item } from "./item.ts";
import type { Timestamp } from "../input/timestamp.ts";
import { msPerDay, startOfDay, formatDate } from "../input/timestamp.ts";
import type { ReadinessRecord, SignOffRecord, WaiverRecord } from "./records.ts";
import { hasPodTemplate, isSelector, listPeers } from "./peers.ts";
import type { PodFact } from "./peers.ts";
import { collectServiceFacts } from "./workloads.ts";

export interface ServiceReport {
  readonly service: string;
  readonly owner: string | undefined;
  readonly findings: readonly ItemResult[];
}

/** The facts and records from all files. */
export interface Evidence {
  readonly facts: readonly Fact[];
  /** The kinds of facts the files could have contained. A missing fact only fails a service if its kind is here. */
  readonly coveredKinds: ReadonlySet<Fact["kind"]>;
  readonly records: readonly ReadinessRecord[];
}

/** Returns the most recent record. The later line wins a tie. */
const findNewest = <Kind extends { readonly at: Timestamp | undefined }>(records: readonly Kind[]): Kind | undefined =>
  records.toSorted((a, b) => (a.at ?? 0) - (b.at ?? 0)).at(-1);

function checkSignOffs({ validDays }: Item, signOffs: readonly SignOffRecord[], now: Timestamp): CheckResult {
  const last = findNewest(signOffs);
  if (last === undefined) return toResult("unknown", "no evidence is recorded");
  const { location: place, generated, at: collected, link } = last;
  const note = last.note === undefined ? "" : `${last.note}; `;
  const signOffText = `${note}${last.by}, ${formatDate(last.at)}`;
  if (last.result === "failed") return toResult("failed", signOffText, { place, collected, generated, link });
  if (validDays === undefined) return toResult("passed", signOffText, { place, collected, generated, link });
  const until = startOfDay(last.at) + validDays * msPerDay;
  if (until >= startOfDay(now)) return toResult("passed", signOffText, { place, collected, generated, until, link });
  const message = `the evidence from ${formatDate(last.at)} was valid until ${formatDate(until)}`;
  return toResult("expired", message, { place, collected, generated, until, link });
}

/** Applies an active waiver. A lapsed waiver shows as expired so that it isn't forgotten. */
function waive(result: CheckResult, waivers: readonly WaiverRecord[], now: Timestamp): CheckResult {
  const last = waivers.toSorted((a, b) => a.until - b.until).at(-1);
  if (last === undefined || result.result === "passed") return result;
  const { location: place, generated, until } = last;
  if (startOfDay(until) >= startOfDay(now)) {
    return toResult("waived", `${last.reason}; ${last.by}, until ${formatDate(until)}`, { place, generated, until });
  }
  if (result.result !== "unknown") return result;
  return toResult("expired", `the waiver expired on ${formatDate(until)}, and ${result.message}`, {
    place,
    generated,
    until,
  });
}

/** Checks every service against its checklist items as of `now`. This is a pure function. */
export function checkServices(declaration: Declaration, evidence: Evidence, now: Timestamp): readonly ServiceReport[] {
  const groupByService = <Kind extends { readonly service: string }>(
    items: readonly Kind[],
  ): ReadonlyMap<string, Kind[]> => Map.groupBy(items, ({ service }) => service.toLowerCase());
  const facts = groupByService(evidence.facts);
  const records = groupByService(evidence.records);
  const names = declaration.services.map(({ name }) => name);
  const declared = new Set(names.map((name) => name.toLowerCase()));
  const shared = evidence.facts.filter(({ appliesTo }) => appliesTo !== undefined);
  const unmatched = shared.filter(({ appliesTo }) => !names.some((name) => appliesTo!(name, names)));
  const [selectors, pods] = [evidence.facts.filter(isSelector), evidence.facts.filter(hasPodTemplate)];
  const findPeers = (manifests: readonly PodFact[]): readonly Peer[] =>
    listPeers(manifests, selectors, pods).map((peer) => ({
      ...peer,
      facts: collectServiceFacts(peer.pod.service.toLowerCase(), facts, declared),
    }));
  return declaration.services.map((service) => {
    const key = service.name.toLowerCase();
    const serviceRecords = records.get(key) ?? [];
    const expiries = serviceRecords
      .filter((record) => record.kind === "expiry")
      .map(({ what: subject, ...fact }): Fact => ({ ...fact, value: subject }));
    const applicable = shared.filter(({ appliesTo }) => appliesTo!(service.name, names));
    const own = collectServiceFacts(key, facts, declared);
    const serviceFacts = [...own, ...applicable, ...keepLatestExpiries(expiries)];
    const applicableItems = declaration.items.filter(
      (item) => item.for === undefined || service.has === undefined || service.has.includes(item.for),
    );
    const findings = applicableItems.map((item): ItemResult => {
      // Ignore future records, allowing one day for time zones ahead of UTC.
      const itemRecords = serviceRecords.filter(
        (record) => record.kind !== "expiry" && record.item === item.id && (record.at ?? 0) < now + msPerDay,
      );
      const checkServiceFiles = (kind: FactKind): CheckResult =>
        checkFiles(
          kind,
          service,
          { facts: serviceFacts, unmatched, coveredKinds: evidence.coveredKinds, selectors, findPeers },
          now,
        );
      const signOffs = itemRecords.filter((record) => record.kind === "signed");
      const result = withHint(
        item,
        serviceFacts,
        combineEvidence(item, serviceFacts, checkServiceFiles, checkSignOffs(item, signOffs, now)),
      );
      return {
        item,
        ...waive(
          result,
          itemRecords.filter((record) => record.kind === "waiver"),
          now,
        ),
      };
    });
    const owners = listOwners(service, serviceFacts);
    return { service: service.name, owner: owners.length === 1 ? owners[0]!.name : undefined, findings };
  });
}

/** Keeps only the latest expiration date for anything that was renewed. */
function keepLatestExpiries(expiries: readonly Fact[]): readonly Fact[] {
  const latest = expiries.toSorted((a, b) => (a.until ?? 0) - (b.until ?? 0));
  return [...new Map(latest.map((fact) => [fact.value.toLowerCase(), fact])).values()];
}

/** Adds partial evidence to an unknown result. */
function withHint({ hintedBy }: Item, serviceFacts: readonly Fact[], result: CheckResult): CheckResult {
  const hint = result.result === "unknown" ? serviceFacts.find(({ kind }) => kind === hintedBy) : undefined;
  return hint === undefined ? result : { ...result, message: `${result.message}; ${hint.value}`, place: hint.location };
}

/** Files can show that a service has one of these, but never that it lacks one. */
const kindsThatNeverFail: ReadonlySet<FactKind> = new Set(["tests", "runbook", "backup"]);

/**
 * Decides whether a sign-off can pass an item that the files leave unknown. It can explain a manifest, such as one whose
 * limit comes from a LimitRange. It can't replace a missing file, or deleting a manifest that fails would pass its item.
 * The exception is an item with `validDays`, which declares that a sign-off is evidence too.
 */
function acceptsSignOff({ validDays }: Item, kind: FactKind, { place }: CheckResult, all: readonly Fact[]): boolean {
  if (kindsThatNeverFail.has(kind)) return true;
  const facts = all.filter((fact) => fact.kind === kind);
  if (facts.some(({ isUnrendered }) => isUnrendered === true)) return false;
  const own = facts.filter(({ isPatch }) => isPatch !== true);
  return own.length === 0 ? validDays !== undefined : own.some(isSetting) && place !== undefined;
}

/** Keeps an item unknown until a file shows more, unless its sign-off has failed or expired. */
function requireFile(fileResult: CheckResult, signOff: CheckResult): CheckResult {
  if (signOff.result === "failed" || signOff.result === "expired") return signOff;
  const note = signOff.result === "passed" ? "; the sign-off doesn't count until that's fixed" : "";
  return { ...fileResult, message: fileResult.message + note, needsFile: true };
}

/** Combines files and sign-offs. Files take precedence, and sign-offs fill in where the files can't decide. */
function combineEvidence(
  item: Item,
  facts: readonly Fact[],
  files: (kind: FactKind) => CheckResult,
  signOff: CheckResult,
): CheckResult {
  const required = item.requires && files(item.requires);
  const shown = item.shownBy && files(item.shownBy);
  const failure = [required, shown].find((check) => check?.result === "failed" || check?.result === "expired");
  if (failure !== undefined) return failure;
  if (required?.result === "unknown") return requireFile(required, signOff);
  if (shown === undefined) {
    // An alert that can fire isn't enough to pass, but it's worth showing next to the sign-off.
    return item.requires === "alert" ? { ...signOff, message: `${signOff.message}; ${required!.message}` } : signOff;
  }
  if (shown.result === "passed") return signOff.result === "failed" ? signOff : shown;
  if (!acceptsSignOff(item, item.shownBy!, shown, facts)) return requireFile(shown, signOff);
  return signOff.result === "unknown" ? shown : signOff;
}

/** Whether it's valid today but expires within `days`. The notice is at most a third of the item's validity period. */
export function expiresSoon({ item, result, until }: ItemResult, now: Timestamp, days: number): boolean {
  if ((result !== "passed" && result !== "waived") || until === undefined) return false;
  const noticeDays = result === "waived" ? days : Math.min(days, Math.floor((item.validDays ?? Infinity) / 3));
  return until < startOfDay(now) + (noticeDays + 1) * msPerDay;
}
