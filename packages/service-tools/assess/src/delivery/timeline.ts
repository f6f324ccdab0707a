import type { History } from "./history.ts";
import { contains, walk } from "./history.ts";
import type { DeploymentRecord } from "./read-deployments.ts";

/** A deployment and the commits it shipped. */
export interface Deployment extends DeploymentRecord {
  /** Whether the repository has its commit. */
  readonly isKnown: boolean;
  /** Its index in the history. Undefined if the commit is unknown or predates the history. */
  readonly number: number | undefined;
  /** The commits that it shipped for the first time, including merges. */
  readonly changes: readonly number[];
  /** The index of the deployment that it rolls back. */
  readonly rollsBack: number | undefined;
}

export interface Timeline {
  readonly deployments: readonly Deployment[];
  /** For each commit, the index of the deployment that first shipped it, or −1. */
  readonly shippedBy: Int32Array;
  /** The number of commits in the first deployment. It's unknown when they went live. */
  readonly initialCommitCount: number;
  /** The number of records for a commit that had already reached another environment. These count as one release. */
  readonly promotions: number;
  /** Deployments whose commit isn't in the repository. */
  readonly unknown: readonly DeploymentRecord[];
}

/** Resolves a name to a full hash. If the hash isn't in the history, it predates it. */
export type Resolve = (name: string) => string | undefined;

interface LastDeployment {
  readonly commit: string;
  readonly deployment: number;
}

/**
 * Whether one commit is older than another. A commit with no index predates the history, and two such commits can't be
 * compared. Commits on different release branches are compared by date.
 */
function isBehind(history: History, older: number | undefined, newer: number | undefined): boolean {
  if (newer === undefined || older === newer) return false;
  if (older === undefined || contains(history, newer, older)) return true;
  return !contains(history, older, newer) && history.committedAt[older]! < history.committedAt[newer]!;
}

/** A release failed if it failed in any environment, and recovered when the last of those did. */
function withFailure(release: Deployment, { failed, restoredAt, location }: DeploymentRecord): Deployment {
  if (!failed) return release;
  if (!release.failed) return { ...release, failed, restoredAt, location };
  const isOngoing = restoredAt === undefined || release.restoredAt === undefined;
  return { ...release, restoredAt: isOngoing ? undefined : Math.max(restoredAt, release.restoredAt) };
}

/**
 * Builds one service's deployment timeline.
 *
 * @param fromTags Whether the records are tags. A tag with no new commits is an alias, not a rollback.
 */
export function buildTimeline(
  history: History,
  records: readonly DeploymentRecord[],
  resolve: Resolve,
  fromTags = false,
): Timeline {
  const shippedBy = new Int32Array(history.parents.length).fill(-1);
  const deployments: Deployment[] = [];
  const unknown: DeploymentRecord[] = [];
  /** The current commit in each environment, and the environments that each commit has reached. */
  const running = new Map<string, LastDeployment>();
  const reached = new Map<string, { readonly deployment: number; readonly environments: Set<string> }>();
  let initialCommitCount = 0;
  let promotions = 0;
  for (const record of records) {
    const commit = record.commit === undefined ? undefined : resolve(record.commit);
    if (commit === undefined) {
      if (record.commit !== undefined) unknown.push(record);
      deployments.push({ ...record, isKnown: false, number: undefined, changes: [], rollsBack: undefined });
      continue;
    }
    const environment = record.environment?.toLowerCase() ?? "";
    const previous = running.get(environment);
    const release = reached.get(commit);
    if (release !== undefined && !release.environments.has(environment)) {
      release.environments.add(environment);
      running.set(environment, { commit, deployment: release.deployment });
      deployments[release.deployment] = withFailure(deployments[release.deployment]!, record);
      promotions += 1;
      continue;
    }
    const number = history.indexByHash.get(commit);
    const changes: number[] = [];
    if (number !== undefined) {
      walk(history, number, (ancestor) => {
        if (shippedBy[ancestor] !== -1) return false;
        shippedBy[ancestor] = deployments.length;
        changes.push(ancestor);
        return true;
      });
    }
    const isFirst = running.size === 0;
    if (fromTags && !isFirst && changes.length === 0) continue;
    if (isFirst) initialCommitCount = changes.length;
    const isOlder =
      previous !== undefined &&
      changes.length === 0 &&
      isBehind(history, number, history.indexByHash.get(previous.commit));
    running.set(environment, { commit, deployment: deployments.length });
    reached.set(commit, { deployment: deployments.length, environments: new Set([environment]) });
    deployments.push({
      ...record,
      isKnown: true,
      number,
      changes: isFirst ? [] : changes,
      rollsBack: isOlder ? previous.deployment : undefined,
    });
  }
  return { deployments, shippedBy, initialCommitCount, promotions, unknown };
}
