import type { FileLocation } from "@fieldbook/kernel";
import assert from "node:assert";
import type { Service } from "./declaration.ts";
import type { Fact } from "./fact.ts";
import { distances, isOverride, mayShareNamespace } from "./fact.ts";
import { normalizeOwner } from "./facts.ts";
import type { FactKind } from "./item.ts";
import type { ItemResult, Result } from "./item-result.ts";
import type { Timestamp } from "../input/timestamp.ts";
import { startOfDay, formatDate } from "../input/timestamp.ts";
import type { PeerCandidate, PodFact } from "./peers.ts";
import { describesPod, findServiceFor } from "./peers.ts";
import { formatWorkload, getName, groupByWorkload, isFromManifest, toPossibleOverride } from "./workloads.ts";

export type CheckResult = Omit<ItemResult, "item">;

export const toResult = (result: Result, message: string, overrides: Partial<CheckResult> = {}): CheckResult => ({
  result,
  message,
  place: undefined,
  until: undefined,
  collected: undefined,
  generated: false,
  ...overrides,
});

/** A workload that shares a Kubernetes Service with another one. It may be listed as a separate service. */
export interface Peer extends PeerCandidate {
  readonly facts: readonly Fact[];
}

/** The facts that are relevant to one service. */
export interface ServiceFiles {
  /** Facts about this service. */
  readonly facts: readonly Fact[];
  /** Facts that don't match a declared service. They may refer to this service by another name. */
  readonly unmatched: readonly Fact[];
  /** The kinds of facts that the files could have contained. */
  readonly coveredKinds: ReadonlySet<Fact["kind"]>;
  /** The Kubernetes Services, and the patches that may change them. */
  readonly selectors?: readonly Fact[];
  readonly findPeers?: (manifests: readonly PodFact[]) => readonly Peer[];
}

const formatLocation = ({ path, line }: FileLocation): string => `${path}:${line}`;

export function listOwners(
  service: Service,
  facts: readonly Fact[],
): readonly { readonly name: string; readonly location: FileLocation }[] {
  const declared = service.owner === undefined ? [] : [{ value: service.owner, location: service.location }];
  const owners = [...declared, ...facts.filter(({ kind }) => kind === "owner")];
  const byName = new Map(owners.toReversed().map(({ value, location }) => [normalizeOwner(value), location]));
  return [...byName].map(([name, location]) => ({ name, location })).toReversed();
}

/** Formats an alert's threshold, if it's known: " fires above 14.4 errors per 1,000 requests over 1h". */
function formatThreshold({ limit, isAssumed }: Fact): string {
  if (limit?.above === undefined) return "";
  const windowText = limit.window === undefined ? "" : ` over ${limit.window}`;
  const basis = isAssumed === true ? " (inferred from metric names)" : "";
  return ` fires above ${Number((limit.above * 1_000).toPrecision(3))} errors per 1,000 requests${windowText}${basis}`;
}

function checkOwner(service: Service, facts: readonly Fact[]): CheckResult {
  const owners = listOwners(service, facts);
  const [first, second] = owners;
  if (first === undefined)
    return toResult("unknown", "no file names an owner; add owner: to the service in fieldbook.yaml");
  if (second === undefined) return toResult("passed", `${first.name} owns it`, { place: first.location });
  const ownerList = owners.map(({ name, location }) => `${name} (${formatLocation(location)})`).join(" and ");
  return toResult("failed", `it has ${owners.length} owners: ${ownerList}; name only one`, { place: second.location });
}

function checkExpiry(matching: readonly Fact[], now: Timestamp): CheckResult {
  const [next] = matching.toSorted((a, b) => (a.until ?? 0) - (b.until ?? 0));
  if (next?.until === undefined) return toResult("unknown", "no expiration date is recorded");
  const hasExpired = next.until < now && startOfDay(next.until) < startOfDay(now);
  const message = `${next.value} ${hasExpired ? "expired" : "expires"} on ${formatDate(next.until)}`;
  return toResult(hasExpired ? "expired" : "passed", message, {
    place: next.location,
    until: next.until,
    generated: next.generated ?? false,
  });
}

const ruleNames = { alert: "alerting rule", objective: "SLO" } as const;

/** Passes if the service has an SLO, or has alerts and nothing suggests that one of them can never fire. */
function checkRules(
  kind: "alert" | "objective",
  matching: readonly Fact[],
  { unmatched, coveredKinds }: ServiceFiles,
): CheckResult {
  const deployed = matching.filter(({ caveat }) => caveat === undefined);
  const canFire = deployed.filter(({ neverFires, mayNeverFire }) => (neverFires ?? mayNeverFire) === undefined);
  const suspect = deployed.find(({ mayNeverFire }) => mayNeverFire !== undefined);
  const dead = deployed.find(({ neverFires }) => neverFires !== undefined);
  const describeDead = ({ value, neverFires }: Fact): string =>
    `${ruleNames[kind]} ${value} can never fire: ${neverFires!}`;
  if (suspect !== undefined) {
    const message = `${ruleNames[kind]} ${suspect.value} may never fire: ${suspect.mayNeverFire!}`;
    return toResult("unknown", message, { place: suspect.location });
  }
  const unrendered = unmatched.find((fact) => fact.kind === "alert" && fact.isUnrendered === true);
  // A source that wasn't rendered may hold the service's only working alert, or a dead one.
  if (kind === "alert" && unrendered !== undefined)
    return toResult("unknown", unrendered.value, { place: unrendered.location });
  const [first] = canFire;
  if (first !== undefined) {
    // The other alerts may or may not cover what the dead one was meant to catch.
    if (dead !== undefined) return toResult("unknown", describeDead(dead), { place: dead.location });
    const more = canFire.length === 1 ? "" : `, and ${canFire.length - 1} more`;
    return toResult("passed", `${ruleNames[kind]} ${first.value}${formatThreshold(first)}${more}`, {
      place: first.location,
    });
  }
  const unused = matching.find(
    ({ caveat, neverFires }) => caveat !== undefined && (dead === undefined || neverFires === undefined),
  );
  if (unused !== undefined)
    return toResult("unknown", `${ruleNames[kind]} ${unused.value} exists, but ${unused.caveat!}`, {
      place: unused.location,
    });
  if (dead !== undefined) return toResult("failed", describeDead(dead), { place: dead.location });
  if (!coveredKinds.has(kind)) return toResult("unknown", `no file has an ${ruleNames[kind]}`);
  const others = unmatched.filter((fact) => fact.kind === kind);
  if (others.length === 0) return toResult("failed", `no ${ruleNames[kind]} has this service in its "service" label`);
  // One of these may cover the service under another name.
  const unmatchedNote = `${others.length === 1 ? "1 doesn't" : `${others.length} don't`} match any listed service, such as ${others[0]!.value}`;
  return toResult("unknown", `no ${ruleNames[kind]} names this service; ${unmatchedNote}`, {
    place: others[0]!.location,
  });
}

const noManifest = "no manifest was found in the listed files";

const missingReasons: Partial<Record<FactKind, string>> = {
  probe: noManifest,
  limit: noManifest,
  copies: noManifest,
  tests: "no test pipeline was found",
  backup: "no backup was found",
};

const outweighs = (met: Fact, unmet: Fact): boolean => (met.precedence ?? 0) > (unmet.precedence ?? 0);

/** Passes only if every alert links a runbook. */
function checkRunbook(matching: readonly Fact[], { facts: serviceFacts }: ServiceFiles): CheckResult {
  const unrendered = matching.find(({ isUnrendered }) => isUnrendered === true);
  if (unrendered !== undefined) return toResult("unknown", unrendered.value, { place: unrendered.location });
  const first = matching.find(({ caveat }) => caveat === undefined);
  if (first === undefined) return toResult("unknown", matching[0]?.caveat ?? "no runbook was found");
  const alerts = serviceFacts.filter(({ kind }) => kind === "alert");
  const missing = alerts.find(({ hasRunbook }) => hasRunbook !== true);
  if (missing === undefined) return toResult("passed", first.value, { place: first.location });
  return toResult(
    "unknown",
    `${matching.length} of ${alerts.length} alerts link a runbook, but ${missing.value} doesn't`,
    {
      place: missing.location,
    },
  );
}

/** Whether a change only deletes fields that a setting doesn't depend on. */
const onlyRemovesOtherFields = ({ fields }: Fact, setting: Fact): boolean =>
  fields?.every((field) => setting.fields?.includes(field) === false) === true;

/** Describes the first patch that may change a fact. */
function describePatch(fact: Fact, patches: readonly Fact[]): string | undefined {
  const patch = patches.find((candidate) => {
    if (!mayShareNamespace(candidate, fact) || onlyRemovesOtherFields(candidate, fact)) return false;
    if (fact.isMet === false) return candidate.containers === undefined;
    return (
      candidate.mayRemove === true &&
      (candidate.containers?.some((name) => fact.containers?.includes(name) !== true) ?? true)
    );
  });
  return patch && `${patch.value} (${formatLocation(patch.location)})`;
}

/** Passes a setting only if nothing may remove it from any of the manifests. */
function checkMet({ value, location: place }: Fact, met: readonly Fact[], patches: readonly Fact[]): CheckResult {
  const [caveat] = met.flatMap((fact) => describePatch(fact, patches) ?? []);
  return caveat === undefined
    ? toResult("passed", value, { place })
    : toResult("unknown", `${value}, but ${caveat}`, { place });
}

/** Fails a missing setting only if it's missing from production config that was read in full. */
function checkUnmet(unmet: readonly Fact[], patches: readonly Fact[]): CheckResult {
  const findCaveat = (fact: Fact): string | undefined => fact.caveat ?? describePatch(fact, patches);
  const certain = unmet.find((fact) => findCaveat(fact) === undefined);
  if (certain !== undefined) return toResult("failed", certain.value, { place: certain.location });
  const first = unmet[0]!;
  return toResult("unknown", `${first.value}, but ${findCaveat(first)!}`, { place: first.location });
}

/** Checks a deployment setting. If several manifests describe a workload, they have to agree, except on replicas. */
function checkSetting(kind: FactKind, facts: readonly Fact[], { coveredKinds }: ServiceFiles): CheckResult {
  const candidates = facts.filter(
    ({ calledAs, isPatch }) =>
      isPatch !== true && (calledAs === undefined || facts.some(({ calls }) => calls === calledAs)),
  );
  const closest = Math.min(...candidates.map(({ distance = 0 }) => distance));
  const matching = candidates.filter(({ distance = 0 }) => distance === closest);
  if (closest === distances.compose && coveredKinds.has("component")) {
    const message = "only a Compose file describes it, and production seems to run on Kubernetes";
    return toResult("unknown", message, { place: matching[0]!.location });
  }
  const allMet = matching.filter(({ isMet }) => isMet === true);
  const missing = matching.filter(({ isMet }) => isMet === false);
  // Compose merges its files, so a limit holds if no override deletes the field that it's in.
  const survivesRemovals =
    closest === distances.compose &&
    allMet.some((met) => missing.every((removal) => onlyRemovesOtherFields(removal, met)));
  const allUnmet = survivesRemovals ? [] : missing;
  const decisive = allMet.find((candidate) =>
    allUnmet.every((other) => kind === "copies" && outweighs(candidate, other)),
  );
  const uncertain = matching.find(({ mayBeUnmet }) => mayBeUnmet === true);
  if (uncertain !== undefined && allMet.length > 0)
    return toResult("unknown", uncertain.value, { place: uncertain.location });
  const patches = facts.filter(({ isPatch }) => isPatch === true);
  if (decisive !== undefined) return checkMet(decisive, allMet, patches);
  const [met] = allMet;
  const [unmet] = allUnmet;
  if (met !== undefined && unmet !== undefined) {
    return toResult(
      "unknown",
      `its manifests differ: ${met.value} (${formatLocation(met.location)}), ${unmet.value} (${formatLocation(unmet.location)}); list only the production one`,
    );
  }
  if (unmet !== undefined) return checkUnmet(allUnmet, patches);
  const [undecided] = matching;
  const partial = patches.find(({ service }) => service !== "");
  if (undecided === undefined && partial !== undefined)
    return toResult("unknown", "no complete manifest was found; list the output of kustomize build or helm template", {
      place: partial.location,
    });
  return toResult("unknown", undecided?.value ?? missingReasons[kind] ?? "no file covers this", {
    place: undecided?.location,
  });
}

/** A peer, and the result for its own replica count. */
interface CheckedPeer extends Peer {
  readonly workload: string;
  readonly check: CheckResult;
}

/** Checks the replica count of each of a workload's peers, and leaves out any that are scaled to zero. */
function checkPeers(
  own: readonly Fact[],
  groups: ReadonlyMap<string, Fact[]>,
  files: ServiceFiles,
): readonly CheckedPeer[] {
  const shared = files.facts.filter(({ appliesTo, isForChart }) => appliesTo !== undefined || isForChart === true);
  // An autoscaler or a patch can start a workload whose manifest has zero replicas.
  const manifests = own
    .filter(describesPod)
    .map((fact) => (own.some(isOverride) ? { ...fact, replicas: undefined } : fact));
  return (files.findPeers?.(manifests) ?? []).flatMap(({ facts: peerFacts, ...peer }) => {
    const workload = formatWorkload(peer.pod);
    const counts = [...peerFacts, ...shared].filter(({ kind }) => kind === "copies");
    const facts = groups.get(workload) ?? new Map(groupByWorkload(counts)).get(workload);
    if (facts === undefined || facts.every(({ replicas }) => replicas === 0)) return [];
    return { ...peer, workload, facts, check: checkSetting("copies", facts, files) };
  });
}

/** Returns the result for the idle side of a blue-green pair, if a live side has enough replicas. */
function checkIdleSide(check: CheckResult, candidates: readonly CheckedPeer[]): CheckResult | undefined {
  const liveSides = candidates.filter((peer) => peer.isLiveSide && peer.check.result === "passed");
  const live = liveSides.find(({ caveat }) => caveat === undefined);
  if (live !== undefined)
    return { ...live.check, message: `it's idle, and its Service selects ${live.workload} (${live.check.message})` };
  const possiblyLive = liveSides.find(({ mayReplace }) => mayReplace);
  if (possiblyLive === undefined) return undefined;
  const { workload, caveat } = possiblyLive;
  assert(caveat !== undefined, "A live side without a caveat has already decided the result.");
  return { ...check, message: `${check.message}, and may be idle while ${workload} serves, but ${caveat}` };
}

/** Checks a workload's replica count. If it's too low, it adds the replicas of workloads behind the same Service. */
function checkReplicas(own: readonly Fact[], groups: ReadonlyMap<string, Fact[]>, files: ServiceFiles): CheckResult {
  const check = checkSetting("copies", own, files);
  if (check.result === "passed") return check;
  const candidates = checkPeers(own, groups, files);
  const asIdleSide = checkIdleSide(check, candidates);
  if (asIdleSide !== undefined) return asIdleSide;
  const sharing = candidates.filter(({ isLiveSide }) => isLiveSide !== true);
  const peers = sharing.filter(({ caveat }) => caveat === undefined);
  const withPeer = (result: Result, peer: CheckedPeer): CheckResult => ({
    ...check,
    result,
    message: `${check.message}, and shares a Service with ${peer.workload} (${peer.check.message})${peer.caveat === undefined ? "" : `, which may not replace it: ${peer.caveat}`}`,
  });
  const hasOneReplica = (member: { check: CheckResult; facts: readonly Fact[] }): boolean =>
    member.check.result === "failed" && member.facts.every(({ replicas }) => replicas !== 0);
  const singles = peers.filter(hasOneReplica);
  const total = new Set(singles.map(({ pod }) => pod.service)).size + Number(hasOneReplica({ check, facts: own }));
  const passingPeer = peers.find((peer) => peer.check.result === "passed");
  if (passingPeer !== undefined) return withPeer("passed", passingPeer);
  // Two workloads with one replica each are as good as one with two.
  if (total > 1) return withPeer("passed", singles[0]!);
  const possible = sharing.find((peer) => peer.mayReplace);
  if (possible !== undefined) return withPeer("unknown", possible);
  const undecided = sharing.find((peer) => peer.caveat !== undefined || peer.check.result === "unknown");
  return undecided === undefined ? check : withPeer(check.result, undecided);
}

/** A pod with no declared port still needs a probe if a Service sends it requests. */
function withServiceTraffic(fact: Fact, { selectors = [] }: ServiceFiles): Fact {
  const service = fact.kind === "probe" && describesPod(fact) ? findServiceFor(fact, selectors) : undefined;
  if (service === undefined) return fact;
  return {
    ...fact,
    isMet: false,
    value: `it has no readiness probe, and Service ${getName(service)} sends it requests`,
  };
}

/** Checks a setting in each of a service's workloads, and returns the worst result. */
function checkWorkloads(kind: FactKind, facts: readonly Fact[], files: ServiceFiles): CheckResult {
  const groups = new Map(groupByWorkload(facts.map((fact) => withServiceTraffic(fact, files))));
  const checks = [...groups].map(([workload, own]) => ({
    workload,
    check: kind === "copies" ? checkReplicas(own, groups, files) : checkSetting(kind, own, files),
  }));
  const [first] = checks;
  if (first === undefined) {
    const daemonSet = files.facts.find((fact) => isFromManifest(fact) && fact.workloadKind === "DaemonSet");
    if (kind === "copies" && daemonSet !== undefined && !facts.some(({ isMet }) => isMet !== undefined)) {
      const message = "a DaemonSet runs one pod per node; record a sign-off if another node's pod can take over";
      return toResult("unknown", message, { place: daemonSet.location });
    }
    // Without a complete manifest, an override in one of several namespaces may be for another workload.
    const isAmbiguous = (fact: Fact): boolean =>
      isOverride(fact) && files.facts.some((other) => !mayShareNamespace(fact, other));
    return checkSetting(
      kind,
      facts.map((fact) => (isAmbiguous(fact) ? toPossibleOverride(fact) : fact)),
      files,
    );
  }
  if (checks.length === 1) return first.check;
  const byResult = Map.groupBy(checks, ({ check }) => check.result);
  const worst = byResult.get("failed") ?? byResult.get("unknown") ?? checks;
  return {
    ...worst[0]!.check,
    message: worst.map(({ workload, check }) => `${workload}: ${check.message}`).join("; "),
  };
}

/** Checks an item using only the files. */
export function checkFiles(kind: FactKind, service: Service, files: ServiceFiles, now: Timestamp): CheckResult {
  const matching = files.facts.filter((fact) => fact.kind === kind);
  if (kind === "owner") return checkOwner(service, files.facts);
  if (kind === "expiry") return checkExpiry(matching, now);
  if (kind === "runbook") return checkRunbook(matching, files);
  return kind === "alert" || kind === "objective"
    ? checkRules(kind, matching, files)
    : checkWorkloads(kind, matching, files);
}
