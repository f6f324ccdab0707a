import type { Account } from "@fieldbook/input";
import { omitUsed } from "@fieldbook/input";
import type {
  DeploymentRecord,
  RecordProblem,
  IncidentRecord,
  ParsedDeployments,
  Row,
  ServiceNames,
  Target,
} from "@fieldbook/assess";
import {
  groupByService,
  isProduction,
  guessService,
  msPerDay,
  findProduction,
  readDeployments,
  readIncidents,
  readRows,
  formatCount,
  formatDate,
} from "@fieldbook/assess";
import { readInputFile } from "../../files.ts";
import { readServiceAliases } from "../../service-names.ts";
import { readZone } from "../../read-zone.ts";
import { UserError } from "../../terminal.ts";
import type { Repository, Tag } from "./git.ts";
import { readTagRows } from "./tag-rows.ts";
import { checkUnread } from "./unread-records.ts";
import type { DeliveryOptions } from "./options.ts";
import { formatProblem } from "./report.ts";

type Services = ReadonlyMap<string, readonly DeploymentRecord[]>;

export interface Records extends Pick<ParsedDeployments, "problems" | "hasResults"> {
  /** The number of deployments that failed, were canceled, or are still running. */
  readonly notDeployed: number;
  readonly input: readonly [deployments: Account, ...others: Account[]];
  /** The problems that could change the result. */
  readonly blocking: readonly RecordProblem[];
  /** The release tags, oldest first, if they stand in for deployments. */
  readonly releases: readonly Tag[];
  /** Tags that aren't counted as deployments. */
  readonly preReleases: readonly string[];
  /** Production deployments, keyed by lowercase service name. */
  readonly services: Services;
  readonly incidentsOf: (service: string) => readonly IncidentRecord[];
  /** The number of incidents whose service has no deployments. */
  readonly unmatched: number;
  /** Whether the records cover more than one service. */
  readonly hasMultipleServices: boolean;
}

const readFiles = (files: readonly string[] | undefined): readonly Row[] =>
  (files ?? []).flatMap((file) => readRows(readInputFile(file), file));

const formatNames = (names: Iterable<string>): string => [...new Set(names)].toSorted().join(", ") || "none";

/** Returns a filter for production deployments. */
function chooseEnvironment(
  records: readonly DeploymentRecord[],
  requested: string | undefined,
): (target: Target) => boolean {
  const environments = records.flatMap(({ environment }) => environment ?? []);
  if (environments.length === 0 && requested === undefined) return () => true;
  const chosen = requested === undefined ? findProduction(environments) : [requested.normalize()];
  const names = new Set(chosen.map((name) => name.toLowerCase()));
  const isChosen = ({ environment }: Target): boolean => names.has(environment?.toLowerCase() ?? "");
  if (records.some(isChosen)) return isChosen;
  const problem =
    requested === undefined ? "No environment is named production" : `There's no environment "${requested}"`;
  throw new UserError(`${problem}. Choose one with --environment: ${formatNames(environments)}.`);
}

/** Reports the environments that were guessed: excluded ones, and any treated as production despite their names. */
function listEnvironmentNotes(
  records: readonly DeploymentRecord[],
  isIncluded: (target: Target) => boolean,
): readonly RecordProblem[] {
  return [...Map.groupBy(records, ({ environment }) => environment?.toLowerCase())].flatMap(([environment, list]) => {
    const { location } = list[0]!;
    const count = formatCount(list.length, "deployment");
    if (environment === undefined)
      return isIncluded(list[0]!) ? [] : { location, message: `excluded ${count} with no environment` };
    if (!isIncluded(list[0]!))
      return { location, message: `excluded ${count} to "${environment}", which isn't production` };
    return isProduction(environment)
      ? []
      : { location, message: `"${environment}" is the only environment, so it's treated as production` };
  });
}

function chooseService(all: Services, requested: string | undefined): Services {
  if (requested === undefined) return all;
  const key = requested.normalize().toLowerCase();
  const records = all.get(key);
  if (records !== undefined) return new Map([[key, records]]);
  const names = formatNames([...all.values()].flatMap(([record]) => record?.service ?? []));
  throw new UserError(`No deployments found for service "${requested}". Choose one of: ${names}.`);
}

interface PartitionedIncidents {
  readonly incidentsOf: (service: string) => readonly IncidentRecord[];
  readonly problems: readonly RecordProblem[];
  /** The number of incidents whose service has no deployments. */
  readonly unmatched: number;
}

/** Assigns each incident to the service it names, or else to the service of the deployment it names. */
function partitionIncidents(
  incidents: readonly IncidentRecord[],
  all: Services,
  names: ServiceNames,
): PartitionedIncidents {
  const byDeployment = new Map(
    [...all].flatMap(([key, list]) => list.flatMap(({ id }) => (id === undefined ? [] : [[id, key] as const]))),
  );
  const byName = new Map([...all.keys()].map((key) => [names.getKey(key), key]));
  const findService = ({ service, causedBy }: IncidentRecord): string | undefined => {
    const byCause = byDeployment.get(causedBy ?? "");
    return service === undefined ? byCause : (byName.get(names.getKey(service)) ?? byCause ?? service.toLowerCase());
  };
  // Pagers and pipelines often name a service differently. With only one service, there's no ambiguity.
  const hasOneName = all.size === 1 && !incidents.some((incident) => all.has(findService(incident) ?? ""));
  const unmatched = hasOneName
    ? []
    : incidents.filter((incident) => !all.has(findService(incident) ?? [...all.keys()][0]!));
  const services = [...all.values()].flatMap(([record]) => record?.service ?? []);
  const withoutService = (all.size === 1 ? [] : incidents).filter((incident) => findService(incident) === undefined);
  return {
    incidentsOf: (key) =>
      incidents.filter(
        (incident) => hasOneName || (findService(incident) ?? (all.size === 1 ? key : undefined)) === key,
      ),
    problems: [
      ...(hasOneName && services.length > 0 ? incidents : [])
        .filter(({ service }) => service !== undefined)
        .slice(0, 1)
        .map(({ location, service = "" }) => ({
          location,
          message: `no incident names the service "${services[0]!}", so all of them are counted for it, including those for "${service}"`,
        })),
      ...withoutService.map(({ location }) => ({
        location,
        message: "the incident has no service, so it isn't counted",
      })),
      ...unmatched.map(({ location, service = "" }) => ({
        location,
        message: `no deployment belongs to the service "${service}", so the incident isn't counted. If the service has another name, add --service-names "${service}=${guessService(service, services)}"`,
      })),
    ],
    unmatched: unmatched.length,
  };
}

/** Keeps an incident whose cause is in another environment from being blamed on the nearest included deployment. */
function detachFromOtherEnvironments(
  incidents: readonly IncidentRecord[],
  deployments: readonly DeploymentRecord[],
  isIncluded: (target: Target) => boolean,
): { readonly incidents: readonly IncidentRecord[]; readonly problems: readonly RecordProblem[] } {
  const byId = Map.groupBy(deployments, ({ id }) => id);
  const isElsewhere = ({ causedBy }: IncidentRecord): boolean =>
    causedBy !== undefined && byId.get(causedBy)?.some(isIncluded) === false;
  return {
    incidents: incidents.map((incident) => (isElsewhere(incident) ? { ...incident, causedBy: "none" } : incident)),
    problems: incidents.filter(isElsewhere).map(({ location, causedBy }) => ({
      location,
      message: `its cause "${causedBy!}" was deployed to another environment, so no deployment here is blamed for it`,
    })),
  };
}

/** Drops records dated in the future, since one typo would stretch the whole period. */
function withoutFuture<Entry extends { readonly at: number; readonly location: RecordProblem["location"] }>(
  records: readonly Entry[],
): { readonly past: readonly Entry[]; readonly problems: readonly RecordProblem[] } {
  const tomorrow = Date.now() + msPerDay;
  const problems = records
    .filter(({ at }) => at > tomorrow)
    .map(({ at, location }) => ({ location, message: `it's dated in the future, ${formatDate(at)}` }));
  return { past: records.filter(({ at }) => at <= tomorrow), problems };
}

function rejectEmpty(files: readonly string[], problem: RecordProblem | undefined, hasFailures: boolean): never {
  if (problem !== undefined)
    throw new UserError(`${files.join(", ")} has no usable deployment. ${formatProblem(problem)}`);
  throw new UserError(`${files.join(", ")} has no ${hasFailures ? "successful deployment" : "deployments"}.`);
}

/** Returns a filter that only rejects a deployment if it names another service or environment. */
const createScopeFilter =
  (options: DeliveryOptions, services: Services, isIncluded: (target: Target) => boolean) =>
  (target: Target): boolean => {
    const { service, environment } = target;
    if (options.service !== undefined && service !== undefined && !services.has(service.toLowerCase())) return false;
    return (
      environment === undefined ||
      isIncluded(target) ||
      (options.environment === undefined && isProduction(environment))
    );
  };

/**
 * Reads the deployments (or tags) and incidents.
 *
 * @throws UserError if there's no usable deployment.
 */
export function readRecords(repository: Repository, options: DeliveryOptions): Records {
  const zone = readZone(options.zone);
  const tags = options.deploys === undefined ? readTagRows(repository, options) : undefined;
  const rows = tags?.rows ?? readFiles(options.deploys);
  const incidentRecords = readIncidents(readFiles(options.incidents), zone);
  const parsed = readDeployments(rows, zone, incidentRecords.incidents);
  const deployments = withoutFuture(parsed.deployments);
  const problems = [...parsed.problems, ...deployments.problems];
  if (deployments.past.length === 0) rejectEmpty(options.deploys ?? [], problems[0], parsed.undeployed.length > 0);
  const [first] = incidentRecords.problems;
  if (first !== undefined && incidentRecords.incidents.length === 0) {
    throw new UserError(`${(options.incidents ?? []).join(", ")} has no usable incident. ${formatProblem(first)}`);
  }
  const incidents = withoutFuture(incidentRecords.incidents);
  const isIncluded = chooseEnvironment(deployments.past, options.environment);
  const all = groupByService(deployments.past.filter(isIncluded));
  const services = chooseService(all, options.service);
  const joined = detachFromOtherEnvironments(incidents.past, deployments.past, isIncluded);
  const partitioned = partitionIncidents(joined.incidents, all, readServiceAliases(options.serviceNames));
  const count = (groups: Services): number => [...groups.values()].flat().length;
  const unread = checkUnread(parsed.unread, options, createScopeFilter(options, services, isIncluded));
  const unreadIncidents = checkUnread(
    incidentRecords.unread,
    options,
    ({ service = "" }) => services.has(service.toLowerCase()) || !all.has(service.toLowerCase()),
  );
  const rowAccount = omitUsed(tags?.account ?? unread.settle(parsed.input[0]), {
    "with an invalid date": tags === undefined ? 0 : rows.length - parsed.deployments.length,
    "in the future": deployments.problems.length,
    "in other environments": deployments.past.length - count(all),
    "for other services": count(all) - count(services),
  });
  const incidentAccount = omitUsed(unreadIncidents.settle(incidentRecords.account), {
    "in the future": incidents.problems.length,
    "for other services or none": incidents.past.length - [...services.keys()].flatMap(partitioned.incidentsOf).length,
  });
  return {
    input: [
      rowAccount,
      ...(tags === undefined ? [unread.settle(parsed.input[1])] : []),
      ...(options.incidents === undefined ? [] : [incidentAccount, incidentRecords.columns]),
    ],
    services,
    notDeployed: parsed.undeployed.filter((item) => isIncluded(item) && services.has(item.service?.toLowerCase() ?? ""))
      .length,
    hasResults: parsed.hasResults,
    blocking: [...unread.blocking, ...unreadIncidents.blocking],
    releases: tags?.releases ?? [],
    preReleases: tags?.preReleases ?? [],
    incidentsOf: partitioned.incidentsOf,
    unmatched: partitioned.unmatched,
    hasMultipleServices: all.size > 1,
    problems: [
      ...problems,
      ...incidentRecords.problems,
      ...incidents.problems,
      ...joined.problems,
      ...partitioned.problems,
      ...(options.environment === undefined ? listEnvironmentNotes(deployments.past, isIncluded) : []),
    ],
  };
}
