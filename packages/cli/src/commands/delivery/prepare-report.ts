import type { Account } from "@fieldbook/input";
import { omitUsed } from "@fieldbook/input";
import type { DeploymentRecord, RecordProblem, History, Origin, Period, Service } from "@fieldbook/assess";
import {
  collectWarnings,
  choosePeriod,
  splitPeriod,
  logFormat,
  mayBeRevert,
  measure,
  readHistory,
  walk,
} from "@fieldbook/assess";
import { basename, resolve } from "node:path";
import { UserError } from "../../terminal.ts";
import type { Repository } from "./git.ts";
import { findCommitsTouching, openRepository, readBodies, readLog, resolveCommits } from "./git.ts";
import type { DeliveryOptions } from "./options.ts";
import { readPeriod } from "./options.ts";
import type { Records } from "./read-records.ts";
import { readRecords } from "./read-records.ts";
import type { DeliveryReport, ServiceReport } from "./report.ts";
import { formatProblem } from "./report.ts";
import { findTagPatterns, listPoolingWarnings } from "./tag-series.ts";
import { assertResolved } from "../../unread-input.ts";

const hour = 3_600_000;

/** The Git history behind the deployment records. */
interface KnownCommits {
  readonly history: History;
  /** Full hashes, keyed by the name that the records use. */
  readonly names: ReadonlyMap<string, string>;
  /** Every deployed commit, plus the tip of the branch. */
  readonly tips: readonly string[];
  readonly onBranch: ReadonlySet<number>;
}

function readCommits(repository: Repository, { services, incidentsOf }: Records): KnownCommits {
  const records = [...services.values()].flat();
  const incidents = [...services.keys()].flatMap(incidentsOf);
  const commitNames = [
    ...records.map(({ commit }) => commit),
    ...incidents.flatMap((incident) => [incident.causedBy, incident.fixedBy]),
  ];
  const names = resolveCommits(
    repository,
    commitNames.filter((name) => name !== undefined),
  );
  const findCommit = ({ commit }: DeploymentRecord): string | undefined => names.get(commit ?? "");
  const oldest = [...services.values()].flatMap(
    (list) => list.map(findCommit).find((candidate) => candidate !== undefined) ?? [],
  );
  const tips = [repository.head, ...records.flatMap((record) => findCommit(record) ?? [])];
  const log = readHistory(readLog(repository, logFormat, tips, oldest));
  const reverts = [...log.indexByHash].filter(([, commit]) => mayBeRevert(log.subjects[commit]!)).map(([hash]) => hash);
  const bodies = new Map(
    [...readBodies(repository, reverts)].map(([hash, body]) => [log.indexByHash.get(hash)!, body]),
  );
  const history = { ...log, bodies };
  const onBranch = new Set<number>();
  const head = history.indexByHash.get(repository.head);
  if (head !== undefined) walk(history, head, (commit) => !onBranch.has(commit) && onBranch.add(commit).has(commit));
  return { history, names, tips, onBranch };
}

/** Returns the indexes of a service's commits, or undefined if all commits count. */
function findServiceCommits(
  repository: Repository,
  { history, tips }: KnownCommits,
  path: string | undefined,
  service: string,
): ReadonlySet<number> | undefined {
  if (path === undefined) return undefined;
  const commits = findCommitsTouching(repository, path.replaceAll("{service}", service), tips);
  return new Set([...commits].flatMap((commit) => history.indexByHash.get(commit) ?? []));
}

/** Reads the records, and chooses the period. */
function selectRecords(
  repository: Repository,
  options: DeliveryOptions,
): Pick<DeliveryReport, "period" | "tagPatterns"> & { readonly records: Records } {
  const records = readRecords(repository, options);
  assertResolved(records.input, options, records.blocking.slice(0, 5).map(formatProblem));
  const fromTags = options.deploys === undefined;
  const incidents = [...records.services.keys()].flatMap(records.incidentsOf);
  const period = choosePeriod({
    deployments: [...records.services.values()].flat().map(({ at }) => at),
    others: [repository.headAt, ...incidents.map(({ at, endedAt }) => endedAt ?? at)],
    fromTags,
    requested: readPeriod(options),
  });
  if (period.from >= period.until) throw new UserError("The period ends before it starts. Correct --since or --until.");
  if (!fromTags) return { records, period, tagPatterns: undefined };
  return { records, period, tagPatterns: options.tags ?? findTagPatterns(records.releases) };
}

/** @throws UserError if the repository or the records are unusable. */
export function prepareReport(options: DeliveryOptions, withinHours: number): DeliveryReport {
  const repository = openRepository(options.repo, options.branch);
  const { records, period, tagPatterns } = selectRecords(repository, options);
  const fromTags = options.deploys === undefined;
  const commits = readCommits(repository, records);
  const origin: Origin = {
    fromTags,
    preReleases: records.preReleases,
    newestCommit: options.until === undefined ? repository.headAt : undefined,
    hasIncidents: options.incidents !== undefined,
    unmatched: records.unmatched,
    hasResults: records.hasResults,
    within: withinHours * hour,
  };
  const problems: RecordProblem[] = [...records.problems];
  const services = [...records.services].map(([key, list]) => {
    const name = list[0]?.service ?? basename(resolve(options.repo));
    const serviceCommits = findServiceCommits(repository, commits, options.path, name);
    const service: Service = {
      history: commits.history,
      records: list,
      incidents: records.incidentsOf(key),
      fromTags,
      resolve: (commit) => commits.names.get(commit),
      belongsToService:
        serviceCommits === undefined
          ? records.hasMultipleServices
            ? undefined
            : () => true
          : (commit) => serviceCommits.has(commit),
      onBranch: (commit) => commits.onBranch.has(commit),
    };
    const report = buildServiceReport(name, service, period, origin, problems);
    return { ...report, warnings: [...listPoolingWarnings(records.releases, options.tags), ...report.warnings] };
  });
  return {
    period,
    tagPatterns,
    services,
    notDeployed: records.notDeployed,
    withinHours,
    problems,
    input: finishAccounts(records, services),
  };
}

/** Removes the deployments that the metrics didn't count, so that the summary matches the deployment frequency. */
function finishAccounts(
  { input: [rows, ...others], services }: Records,
  reports: readonly ServiceReport[],
): readonly Account[] {
  const distinct = reports.reduce((sum, { measured }) => sum + measured.timeline.deployments.length, 0);
  const counted = reports.reduce((sum, { measured }) => sum + measured.overall.frequency.count, 0);
  const repeated = [...services.values()].flat().length - distinct;
  return [
    omitUsed(rows, { "repeating an earlier release": repeated, "outside the period": distinct - counted }),
    ...others,
  ];
}

function buildServiceReport(
  name: string,
  service: Service,
  period: Period,
  origin: Origin,
  problems: RecordProblem[],
): ServiceReport {
  const measured = measure(service, period, splitPeriod(period), origin.within);
  const { deployments, unknown } = measured.timeline;
  // If no commit is known, it's the wrong repository, and a single warning says so.
  if (deployments.some(({ isKnown }) => isKnown)) {
    for (const { location, commit } of unknown) {
      const message = `the repository has no commit "${commit ?? ""}". The deployment counts, but its changes are attributed to the next one`;
      problems.push({ location, message });
    }
  }
  for (const { location, causedBy } of measured.attribution.unknownCauses) {
    problems.push({
      location,
      message: `there's no deployment "${causedBy!}", so the incident is attributed by timestamp`,
    });
  }
  return { name, measured, warnings: collectWarnings(service, measured, origin) };
}
