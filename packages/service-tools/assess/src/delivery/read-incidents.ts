import type { Account } from "@fieldbook/input";
import { accountFor, Ledger, omitted, unresolved, used } from "@fieldbook/input";
import type { FileLocation } from "@fieldbook/kernel";
import type { Timestamp } from "../input/timestamp.ts";
import { normalizeCdEvents } from "./cd-events.ts";
import type { RecordProblem, UnreadRecord } from "../input/fields.ts";
import { isRecordProblem, findTimestampAt, findTextAt, buildTimeKeys } from "../input/fields.ts";
import type { Fields, Row } from "../input/read-rows.ts";
import type { TimeParser, ZoneOffset } from "../input/read-time.ts";
import { createTimeParser } from "../input/read-time.ts";
import { ignored } from "../input/unread.ts";

export interface IncidentRecord {
  readonly location: FileLocation;
  readonly id: string | undefined;
  readonly title?: string;
  readonly service: string | undefined;
  /** The start time or, if that's unknown, the detection time. */
  readonly at: Timestamp;
  /** Undefined if the incident is ongoing. */
  readonly endedAt: Timestamp | undefined;
  /** The ID, commit, or tag of the deployment that caused it, or "none". */
  readonly causedBy: string | undefined;
  /** The ID, commit, or tag of the deployment that fixed it. */
  readonly fixedBy: string | undefined;
}

const fieldNames = {
  id: ["id", "incidentid", "key", "number", "reference", "incidentnumber"],
  title: ["title", "name", "summary", "subject", "description"],
  started: [
    ...buildTimeKeys("started start impactstarted impactstart begun began begin detected triggered incidentstart"),
    ...buildTimeKeys("created creation opened open reported report occurred"),
    ..."started start created opened detected timecreated at time timestamp date".split(" "),
  ],
  ended: [
    ...buildTimeKeys("restored mitigated resolved resolution recovered ended end finished closed incidentend"),
    ..."resolved timeresolved ended end closed".split(" "),
  ],
  service: [
    "service",
    "servicename",
    "service.name",
    "service.summary",
    "service.id",
    "application",
    "app",
    "component",
  ],
  causedBy: [
    ..."causedby cause causedbydeployment causedbycommit deployment deploymentid deployid deploy rootcause".split(" "),
    ..."commit sha commitsha release version tag".split(" "),
  ],
  fixedBy: ["fixedby", "fixedin", "fixedbydeployment", "fixcommit", "fix"],
  text: ["body", "description", "notes"],
  status: ["status", "state"],
  /** For a resolved incident, the last update is a good estimate of its end. */
  updated: ["laststatuschangeat", "laststatuschangeon", "updatedat", "updatedon", "updated"],
} as const;

type FieldNames = Readonly<Record<keyof typeof fieldNames, readonly string[]>>;

/** Keeps the names that a file's rows have, so that each row isn't searched for over 200 others. */
function selectFieldNames(columns: ReadonlySet<string>): FieldNames {
  const entries = Object.entries(fieldNames).map(([field, paths]) => [
    field,
    paths.filter((path) => columns.has(path.split(".")[0]!)),
  ]);
  return Object.fromEntries(entries) as FieldNames;
}

function listColumns(rows: readonly Row[]): ReadonlySet<string> {
  const columns = new Set<string>();
  for (const { fields } of rows) for (const key of Object.keys(fields)) columns.add(key);
  return columns;
}

const resolvedPattern = /^(?:resolved|closed|completed|done|fixed|postmortem)$/i;

/** Groups records by incident ID. Records with no ID are only merged if they're identical. */
function groupById(rows: readonly Row[]): readonly (readonly Row[])[] {
  const groups = new Map<string, Row[]>();
  for (const row of rows) {
    const key = findTextAt(row.fields, fieldNames.id) ?? JSON.stringify(row.fields);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [row]);
    else group.push(row);
  }
  return [...groups.values()];
}

function readIncident(rows: readonly Row[], names: FieldNames, readTime: TimeParser): IncidentRecord | RecordProblem {
  const { location } = rows[0]!;
  const parseTimes = (paths: readonly string[]): readonly Timestamp[] | RecordProblem => {
    const times = rows.map(({ fields, location: rowLocation }) =>
      findTimestampAt(fields, paths, rowLocation, readTime),
    );
    return times.find(isRecordProblem) ?? times.filter((time) => typeof time === "number");
  };
  const find = (paths: readonly string[]): string | undefined =>
    rows.map(({ fields }) => findTextAt(fields, paths)).find((text) => text !== undefined);
  const starts = parseTimes(names.started);
  if (isRecordProblem(starts)) return starts;
  const isResolved = resolvedPattern.test(find(names.status) ?? "");
  const ends = parseTimes(isResolved ? [...names.ended, ...names.updated] : names.ended);
  if (isRecordProblem(ends)) return ends;
  if (starts.length === 0) return { location, message: "the incident has no time; name the column `started_at`" };
  const at = Math.min(...starts);
  const endedAt = ends.length === 0 ? undefined : Math.max(...ends);
  if (endedAt !== undefined && endedAt < at) return { location, message: "the incident ends before it starts" };
  return {
    location,
    id: find(names.id),
    title: find(names.title),
    service: find(names.service),
    at,
    endedAt,
    causedBy: find(names.causedBy) ?? /root cause: ([0-9a-z]+)/i.exec(find(names.text) ?? "")?.[1],
    fixedBy: find(names.fixedBy),
  };
}

/** GitHub's issue list includes pull requests, and a status page's incident list includes planned maintenance. */
const isNotAnIncident = (fields: Fields): boolean =>
  Object.hasOwn(fields, "pullrequest") || findTextAt(fields, ["impact"])?.toLowerCase() === "maintenance";

const knownColumns = new Set(
  Object.values(fieldNames)
    .flat()
    .map((path) => path.split(".")[0]!),
);

/** An incident with no end matches every later page, so an end time in an unread column changes the result. */
function accountForColumns(rows: readonly Row[], incidents: readonly IncidentRecord[], readTime: TimeParser): Account {
  const hasEnds = incidents.some(({ endedAt }) => endedAt !== undefined);
  const mayHoldEnds = (key: string): boolean =>
    /end|resol|clos|fix|recover|restor|stop|until|^to$/.test(key) &&
    rows.some(({ fields }) => readTime(findTextAt(fields, [key]) ?? "") !== undefined);
  const classify = (key: string) => {
    if (knownColumns.has(key)) return used();
    return !hasEnds && mayHoldEnds(key) ? unresolved("with end times but not named resolved_at") : ignored;
  };
  return accountFor("incident column", listColumns(rows), classify, String);
}

/** Reads incidents from an issue tracker, a paging service, CDEvents, or a generic table. */
export function readIncidents(
  rows: readonly Row[],
  zone: ZoneOffset,
): {
  readonly incidents: readonly IncidentRecord[];
  readonly problems: readonly RecordProblem[];
  readonly account: Account;
  readonly columns: Account;
  /** The invalid incidents. */
  readonly unread: readonly UnreadRecord[];
} {
  const readTime = createTimeParser(rows, zone);
  const events = normalizeCdEvents(rows, "incident");
  const relevant = new Set(events.filter((row) => row !== undefined && !isNotAnIncident(row.fields)));
  const normalized = events.map((row, index) => row ?? rows[index]!);
  const ledger = new Ledger("incident row", normalized);
  const groups = groupById(ledger.keep(normalized, (row) => relevant.has(row), omitted("not about an incident")));
  const names = selectFieldNames(listColumns(normalized));
  const results = groups.map((group) => readIncident(group, names, readTime));
  const problems = results.filter(isRecordProblem);
  for (const [index, [first, ...others]] of groups.entries()) {
    ledger.record(first!, isRecordProblem(results[index]) ? unresolved("invalid") : used());
    for (const row of others) ledger.record(row, omitted("merged with another row"));
  }
  const incidents = results.filter((incident): incident is IncidentRecord => !isRecordProblem(incident));
  const unread = results.flatMap((problem, index) => {
    if (!isRecordProblem(problem)) return [];
    const { fields, location } = groups[index]![0]!;
    const at = findTimestampAt(fields, fieldNames.started, location, readTime);
    return {
      problem,
      service: findTextAt(fields, fieldNames.service),
      environment: undefined,
      at: isRecordProblem(at) ? undefined : at,
    };
  });
  return {
    unread,
    incidents: incidents.toSorted((a, b) => a.at - b.at),
    problems,
    account: ledger.close(),
    columns: accountForColumns(groups.flat(), incidents, readTime),
  };
}
