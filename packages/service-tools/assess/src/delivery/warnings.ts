import { toPrintable } from "@fieldbook/kernel/printable";
import type { Timestamp } from "../input/timestamp.ts";
import { msPerDay, formatDate } from "../input/timestamp.ts";
import type { Warning } from "./warning.ts";
import { collectHistoryWarnings } from "./history-warnings.ts";
import type { Measured, Service } from "./measure.ts";
import { formatCount, formatDuration, formatPercent } from "../output/format-values.ts";

/** Where the records came from, and what they're missing. */
export interface Origin {
  readonly fromTags: boolean;
  /** Pre-release tags, oldest first. */
  readonly preReleases: readonly string[];
  /** Undefined if the user set the end of the period. */
  readonly newestCommit: Timestamp | undefined;
  readonly hasIncidents: boolean;
  /** The number of incidents whose service has no deployments. */
  readonly unmatched: number;
  readonly hasResults: boolean;
  /** How long after a deployment an incident can still be attributed to it, in ms. */
  readonly within: number;
}

const minPeriod = 28 * msPerDay;
/** A confidence interval wider than this is too wide to be useful. */
const maxIntervalWidth = 0.2;

function collectOriginWarnings(
  { timeline }: Measured,
  { fromTags, preReleases, hasResults, hasIncidents, unmatched }: Origin,
): readonly Warning[] {
  const warnings: Warning[] = [];
  const { deployments, unknown } = timeline;
  if (fromTags) {
    const message =
      "There are no deployment records, so version tags are used instead. Tags don't show when, or whether, a version was deployed.";
    warnings.push({ id: "tags", message });
    if (preReleases.length > 0) {
      const newest = preReleases.at(-1)!;
      const skipped =
        preReleases.length === 1
          ? `the pre-release ${newest}`
          : `${preReleases.length} pre-releases, such as ${newest}`;
      warnings.push({ id: "pre-releases", message: `Not counted: ${skipped}. To count them, add --pre-releases.` });
    }
  } else if (!hasResults) {
    warnings.push({
      id: "no-results",
      message: "The records don't say whether deployments succeeded, so all of them count as successful.",
    });
  }
  if (unknown.length > 0 && !deployments.some(({ isKnown }) => isKnown)) {
    const { commit, location } = unknown[0]!;
    const message = `The repository has none of the deployed commits, such as "${commit!}" (${location.path}:${location.line}). Either --repo is wrong or the repository's history was rewritten. Lead time is unknown.`;
    warnings.push({ id: "wrong-repository", message });
  } else if (deployments.every(({ commit }) => commit === undefined)) {
    const message = "The records don't include commits, so lead time is unknown. Add the commit to each record.";
    warnings.push({ id: "no-commits", message });
  }
  const count = (kind: "start" | "update"): number => deployments.filter(({ timedBy }) => timedBy === kind).length;
  if (count("start") > 0) {
    const message = `${formatCount(count("start"), "deployment has", "deployments have")} a start time but no end time. Lead time leaves out the build, the rollout, and any wait for approval.`;
    warnings.push({ id: "start-times", message });
  }
  if (count("update") > 0) {
    const message = `${formatCount(count("update"), "deployment has", "deployments have")} no end time, so the time of the last update is used.`;
    warnings.push({ id: "update-times", message });
  }
  if (unmatched > 0) {
    const message = `${formatCount(unmatched, "incident was", "incidents were")} skipped because no deployment has the same service name, so failures may be missing. See "Records to check".`;
    warnings.push({ id: "other-services", message });
  }
  if (!hasIncidents) {
    const message =
      "No incidents were provided. Only failures fixed by a later deployment are counted; there may be more.";
    warnings.push({ id: "no-incidents", message });
  }
  return warnings;
}

function collectDeploymentWarnings(
  { belongsToService, onBranch }: Service,
  { overall, timeline }: Measured,
  { newestCommit, fromTags }: Origin,
): readonly Warning[] {
  const warnings: Warning[] = [];
  if (belongsToService === undefined) {
    const message =
      "Several services deploy from this repository, so every commit counts toward each of them. Reverts and hotfixes aren't counted as failures. To separate them, pass their directories: --path services/{service}.";
    warnings.push({ id: "shared-repository", message });
  }
  if (overall.until - overall.from < minPeriod) {
    const message = `${formatCount(Math.round(overall.frequency.days), "day")} isn't long enough to distinguish a trend from chance. Use about three months.`;
    warnings.push({ id: "short", message });
  }
  const last = timeline.deployments.at(-1);
  const maxSilence = Math.max(14 * msPerDay, 5 * (overall.frequency.medianGap ?? 0));
  if (last !== undefined && !fromTags && overall.until - last.at > maxSilence) {
    const day = formatDate(last.at);
    const message = `The last deployment was on ${day}. If the records end there, add --until ${day}.`;
    warnings.push({ id: "silence", message });
  } else if (newestCommit !== undefined && newestCommit - overall.until > maxSilence) {
    const day = formatDate(newestCommit);
    const message = `The records end long before the newest commit. If nothing was deployed since, add --until ${day}.`;
    warnings.push({ id: "old-records", message });
  }
  const newest = timeline.deployments.findLast(({ number }) => number !== undefined)?.number;
  if (newest !== undefined && !onBranch(newest) && (overall.leadTime?.open ?? 0) > 0) {
    const message =
      "The last deployment came from another branch. Commits cherry-picked onto it don't count as live. Pass that branch with --branch.";
    warnings.push({ id: "other-branch", message });
  }
  return warnings;
}

function collectFailureWarnings(
  { history }: Service,
  { overall, attribution, defaultRule, timeline }: Measured,
  { within }: Origin,
): readonly Warning[] {
  const warnings: Warning[] = [];
  const unmatched = attribution.unmatchedReverts.filter(
    (commit) => timeline.deployments[timeline.shippedBy[commit]!]!.at >= overall.from,
  );
  if (unmatched.length > 0) {
    const example = toPrintable(history.subjects[unmatched[0]!]!);
    const message = `${formatCount(unmatched.length, "revert")} couldn't be matched to a deployed commit, such as "${example}". The fail rate may be too low.`;
    warnings.push({ id: "unmatched-reverts", message });
  }
  const failed = overall.failed?.[defaultRule];
  if (failed !== undefined && failed.high - failed.low > maxIntervalWidth) {
    const message = `${formatCount(failed.total, "deployment")} isn't enough for a reliable fail rate: it could be anything from ${formatPercent(failed.low)} to ${formatPercent(failed.high)}.`;
    warnings.push({ id: "few", message });
  }
  const near = [...attribution.failures.values()].filter(({ rule }) => rule === "near").length;
  const { nearByChance } = attribution;
  if (near > 0 && nearByChance > near / 2) {
    const message = `${near} deployments count as failed only because an incident started within ${formatDuration(within)}. Even if no deployment had caused an incident, about ${Math.round(nearByChance)} would have started that soon after one.`;
    warnings.push({ id: "near-by-chance", message });
  }
  return warnings;
}

/** Returns every limitation of a service's records. */
export const collectWarnings = (service: Service, measured: Measured, origin: Origin): readonly Warning[] => [
  ...collectOriginWarnings(measured, origin),
  ...collectDeploymentWarnings(service, measured, origin),
  ...collectFailureWarnings(service, measured, origin),
  ...collectHistoryWarnings(service, measured),
];
