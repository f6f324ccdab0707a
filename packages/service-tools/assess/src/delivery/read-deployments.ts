import type { Account } from "@fieldbook/input";
import { omitted, unresolved, used } from "@fieldbook/input";
import type { FileLocation } from "@fieldbook/kernel";
import type { Timestamp } from "../input/timestamp.ts";
import { checkColumns, fieldNames, findResult } from "./deployment-fields.ts";
import type { Report } from "./deployment-reports.ts";
import { parseOutcome, parseReports, unwrap } from "./deployment-reports.ts";
import { selectDeploymentRows } from "./deployment-rows.ts";
import { findRestoredText, listRepairedAttempts, showsImpact } from "./failure-signs.ts";
import { findNamedAttempts } from "./named-attempts.ts";
import type { IncidentRecord } from "./read-incidents.ts";
import type { RecordProblem, UnreadRecord } from "../input/fields.ts";
import { findFlagAt, isRecordProblem, findTimestampAt, findTextAt } from "../input/fields.ts";
import type { Fields, Row } from "../input/read-rows.ts";
import type { TimeParser, ZoneOffset } from "../input/read-time.ts";
import { createTimeParser, isSerialDate } from "../input/read-time.ts";
import { isSummaryRow } from "../input/delimited.ts";

/** The service and environment of a deployment. */
export interface Target {
  readonly service: string | undefined;
  readonly environment: string | undefined;
}

/** A deployment that went live. */
export interface DeploymentRecord extends Target {
  readonly location: FileLocation;
  readonly id: string | undefined;
  /** A full or short hash, or a tag, as written in the record. */
  readonly commit: string | undefined;
  /** Its branch, tag, or title. */
  readonly label: string | undefined;
  readonly at: Timestamp;
  /** Set if the record has no end time, so that `at` is its start or its last update instead. */
  readonly timedBy?: "start" | "update";
  /** Whether the record marks it as a repair. */
  readonly repairs: boolean;
  /** Whether the record marks it as having caused a failure. */
  readonly failed: boolean;
  /** The recovery time in the record, if any. */
  readonly restoredAt: Timestamp | undefined;
}

export interface ParsedDeployments {
  readonly deployments: readonly DeploymentRecord[];
  readonly problems: readonly RecordProblem[];
  /** Deployments that failed, were canceled, or are still running. */
  readonly undeployed: readonly Target[];
  /** Whether any record has a result. */
  readonly hasResults: boolean;
  readonly input: readonly [rows: Account, columns: Account];
  /** The records behind the unresolved entries in `input`. */
  readonly unread: readonly UnreadRecord[];
}

/**
 * Groups records by deployment, using the ID, commit, service, and environment, since IDs may restart for each service.
 * A record with no commit, such as a GitHub status, joins the record with the same ID. Records with no ID are
 * duplicates if they have the same commit and time.
 */
function groupReports(reports: readonly Report[]): readonly (readonly Report[])[] {
  const keys = new Map<string, string>();
  const getId = ({ fields }: Report): string | undefined => findTextAt(fields, fieldNames.id);
  const getKey = ({ fields, requestedAt }: Report): string | undefined => {
    const identity = [fieldNames.id, fieldNames.commit, fieldNames.service, fieldNames.environment].map((paths) =>
      findTextAt(fields, paths),
    );
    if (identity[1] === undefined) return undefined;
    if (identity[0] !== undefined) return JSON.stringify(identity);
    return requestedAt === undefined ? undefined : JSON.stringify([...identity, requestedAt, findResult(fields)]);
  };
  for (const report of reports) {
    const id = getId(report);
    const key = getKey(report);
    if (id !== undefined && key !== undefined) keys.set(id, key);
  }
  const groups = new Map<string | Row, Report[]>();
  for (const report of reports) {
    const id = getId(report);
    const key =
      getKey(report) ?? (id === undefined ? report.row : (keys.get(id) ?? JSON.stringify([id, getTarget([report])])));
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [report]);
    else group.push(report);
  }
  return [...groups.values()];
}

/** Creates a reader that returns the first value found in a deployment's records. */
const createFieldReader =
  (group: readonly Pick<Report, "fields">[]) =>
  <Value>(read: (fields: Fields) => Value | undefined): Value | undefined =>
    group.map(({ fields }) => read(fields)).find((value) => value !== undefined);

const getTarget = (group: readonly Pick<Report, "fields">[]): Target => ({
  service: createFieldReader(group)((fields) => findTextAt(fields, fieldNames.service))?.replace(
    /^.*\/(?=[^/])|\.git$/g,
    "",
  ),
  environment: createFieldReader(group)((fields) => findTextAt(fields, fieldNames.environment)),
});

/** Returns the records that report success, or all of them if none has a result. */
function selectSuccessfulReports(group: readonly Report[]): readonly Report[] {
  const hasResults = group.some(({ outcome }) => outcome !== undefined);
  return hasResults ? group.filter(({ outcome }) => outcome === "live") : group;
}

function describeMissingTime(fields: Fields): string {
  const text = findTextAt(fields, [...fieldNames.finished, ...fieldNames.time, ...fieldNames.started]);
  if (text === undefined) return "the deployment has no time; name the column `at`";
  return `"${text}" ${isSerialDate(text) ? "is a spreadsheet serial number, not" : "isn't"} a timestamp; write it as 2026-12-03T14:05:00Z`;
}

/** @param successful The reports that say when it went live. */
function toRecord(
  group: readonly Report[],
  successful: readonly Report[],
  readTime: TimeParser,
): DeploymentRecord | RecordProblem {
  const endTimes = successful.flatMap(({ at }) => at ?? []);
  const times = endTimes.length > 0 ? endTimes : successful.flatMap(({ requestedAt }) => requestedAt ?? []);
  const { location } = group[0]!;
  if (times.length === 0) return { location, message: describeMissingTime(group[0]!.fields) };
  const find = createFieldReader(group);
  const at = times.reduce((a, b) => Math.min(a, b));
  const timedBy = endTimes.length === 0 ? "start" : successful.find((report) => report.at === at)?.timedBy;
  const restoredAt = find((fields) => findTimestampAt(fields, fieldNames.restored, location, readTime));
  if (isRecordProblem(restoredAt)) return restoredAt;
  if (restoredAt !== undefined && restoredAt < at)
    return { location, message: "it was restored before it was deployed" };
  const kind = find((fields) => findTextAt(fields, fieldNames.kind)) ?? "";
  return {
    location,
    id: find((fields) => findTextAt(fields, fieldNames.id)),
    ...getTarget(group),
    commit: find((fields) => findTextAt(fields, fieldNames.commit))?.replace(/^.*\/commits?\//, ""),
    label: find((fields) => findTextAt(fields, fieldNames.label)),
    at,
    ...(timedBy === undefined ? {} : { timedBy }),
    repairs:
      find((fields) => findFlagAt(fields, fieldNames.planned)) === false ||
      find((fields) => findFlagAt(fields, fieldNames.unplanned)) === true ||
      find((fields) => findTextAt(fields, fieldNames.repairOf)) !== undefined ||
      /hot-?fix|roll-?back|unplanned|revert/i.test(kind),
    failed: restoredAt !== undefined || find((fields) => findFlagAt(fields, fieldNames.failed)) === true,
    restoredAt,
  };
}

/** A deployment's records, and the decision on whether it went live. */
interface Decision {
  readonly group: readonly Report[];
  /** The reports that say when it went live, or all of them if it didn't succeed. */
  readonly timed: readonly Report[];
  readonly record: DeploymentRecord | RecordProblem;
  readonly wentLive: boolean;
  /** The evidence that it went live, if its result isn't a success. */
  readonly reason?: string | undefined;
}

/** Decides whether each deployment went live, from its result, its other fields, the incidents, and the rollbacks. */
function decideLiveness(
  groups: readonly (readonly Report[])[],
  incidents: readonly IncidentRecord[],
  readTime: TimeParser,
): readonly Decision[] {
  const byResult = groups.map((group): Decision => {
    const successful = selectSuccessfulReports(group);
    const timed = successful.length > 0 ? successful : group;
    return { group, timed, record: toRecord(group, timed, readTime), wentLive: successful.length > 0 };
  });
  const rollbacks = byResult.flatMap(({ group, record }) => {
    const causedBy = createFieldReader(group)((fields) => findTextAt(fields, ["rollbackof"]));
    return causedBy === undefined || isRecordProblem(record) ? [] : { ...record, causedBy };
  });
  const [attempts, live] = [listRecords(byResult, false), listRecords(byResult, true)];
  const blamed = findNamedAttempts(attempts, live, incidents);
  const rolledBack = findNamedAttempts(attempts, live, rollbacks);
  const findReason = ({ group, record }: Decision): string | undefined => {
    if (isRecordProblem(record)) return undefined;
    if (blamed.has(record)) return "an incident names it";
    if (group.some(({ fields }) => showsImpact(fields))) return "it's marked as restored or as having broken something";
    return rolledBack.has(record) ? "a rollback names it" : undefined;
  };
  return byResult.map((decision) => {
    const reason = decision.wentLive ? undefined : findReason(decision);
    return reason === undefined ? decision : { ...decision, wentLive: true, reason };
  });
}

const listRecords = (decisions: readonly Decision[], isLive: boolean): DeploymentRecord[] =>
  decisions.flatMap(({ record, wentLive }) => (wentLive === isLive && !isRecordProblem(record) ? record : []));

/** Lists what was assumed about a live deployment, and any sign of failure that isn't counted. */
function listNotes({ group, reason }: Decision, record: DeploymentRecord, hasResults: boolean): readonly string[] {
  const notes: string[] = [];
  if (reason !== undefined) notes.push(`its result isn't a success, but ${reason}, so it's counted as live`);
  if (hasResults && group.every(({ outcome }) => outcome === undefined))
    notes.push("the deployment has no result, so it's counted as successful");
  const restored = record.restoredAt === undefined ? createFieldReader(group)(findRestoredText) : undefined;
  if (restored !== undefined)
    notes.push(`its recovery time "${restored}" isn't a timestamp, so it's ignored; write it as 2026-12-03T14:05:00Z`);
  const failsLater = group.some(({ outcome, at }) => outcome === "not live" && at !== undefined && at > record.at);
  if (failsLater && reason === undefined && !record.failed)
    notes.push("it succeeded, but a later status isn't a success. If it broke something, name it in an incident");
  return notes;
}

function describeUnread(row: Row, problem: RecordProblem, readTime: TimeParser): UnreadRecord {
  const fields = unwrap(row.fields);
  const times = [fieldNames.finished, fieldNames.time, fieldNames.started].flatMap(
    (paths) => findTimestampAt(fields, paths, row.location, readTime) ?? [],
  );
  const isDated = times.length > 0 && times.every((time) => typeof time === "number");
  return { problem, ...getTarget([{ fields }]), at: isDated ? Math.max(...times) : undefined };
}

/**
 * Reads deployments from GitHub, GitLab, Argo CD, Helm, CDEvents, DevLake, or a generic table.
 *
 * @param incidents A deployment that one of them names as its cause went live, whatever its result says.
 */
export function readDeployments(
  rows: readonly Row[],
  zone: ZoneOffset,
  incidents: readonly IncidentRecord[] = [],
): ParsedDeployments {
  const readTime = createTimeParser(rows, zone);
  const records = selectDeploymentRows(rows);
  const { ledger } = records;
  const problems: RecordProblem[] = [...records.problems];
  const invalid = new Map<Row, RecordProblem>();
  const causes = new Set(incidents.flatMap(({ causedBy }) => causedBy ?? []));
  const mayBeLive = ({ fields }: Row): boolean =>
    showsImpact(unwrap(fields)) || causes.has(findTextAt(unwrap(fields), fieldNames.id) ?? "");
  const reject = (row: Row, problem: RecordProblem): void => {
    if (isSummaryRow(Object.values(row.fields))) return ledger.record(row, omitted("with totals or no data"));
    // A deployment that never went live isn't counted, whatever else is wrong with its record.
    if (parseOutcome(findResult(row.fields) ?? "", row.location) === "not live" && !mayBeLive(row))
      ledger.record(row, omitted("failed or unfinished"));
    else invalid.set(row, problem);
    problems.push(problem);
  };
  const reports: Report[] = [];
  for (const row of records.rows) {
    const parsed = parseReports(row, readTime);
    if (isRecordProblem(parsed)) reject(row, parsed);
    else reports.push(...parsed);
  }
  const counted = new Set<Row>();
  const undeployed: Target[] = [];
  const hasResults = reports.some(({ outcome }) => outcome !== undefined);
  const decisions = decideLiveness(groupReports(reports), incidents, readTime);
  for (const decision of decisions) {
    const { group, timed, record, wentLive } = decision;
    const { row, location } = timed[0]!;
    for (const report of group) ledger.record(report.row, omitted("merged with another row"));
    const liveRow = wentLive ? row : group.find((report) => mayBeLive(report.row))?.row;
    if (isRecordProblem(record) && liveRow !== undefined) reject(liveRow, record);
    else if (isRecordProblem(record) || !wentLive) {
      ledger.record(row, omitted("failed or unfinished"));
      undeployed.push(getTarget(group));
    } else {
      ledger.record(row, used("deployed"));
      for (const report of timed) counted.add(report.row);
      problems.push(...listNotes(decision, record, hasResults).map((message) => ({ location, message })));
    }
  }
  const deployments = listRecords(decisions, true);
  // APIs list the newest first. Reverse them so that ties keep their real order in the stable sort.
  if (deployments.length > 1 && deployments[0]!.at > deployments.at(-1)!.at) deployments.reverse();
  for (const row of invalid.keys()) ledger.record(row, unresolved("invalid"));
  const columns = checkColumns(records.rows, counted);
  return {
    deployments: deployments.toSorted((a, b) => a.at - b.at),
    problems: [...columns.problems, ...problems, ...listRepairedAttempts(listRecords(decisions, false), deployments)],
    undeployed,
    hasResults,
    input: [ledger.close(), columns.account],
    unread: [...columns.byRow, ...invalid].map(([row, problem]) => describeUnread(row, problem, readTime)),
  };
}
