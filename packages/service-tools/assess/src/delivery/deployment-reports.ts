import type { FileLocation } from "@fieldbook/kernel";
import type { RecordProblem } from "../input/fields.ts";
import { findTextAt, findTimestampAt, isRecordProblem } from "../input/fields.ts";
import type { Fields, Row } from "../input/read-rows.ts";
import { isMap } from "../input/read-rows.ts";
import type { TimeParser } from "../input/read-time.ts";
import type { Timestamp } from "../input/timestamp.ts";
import { msPerDay } from "../input/timestamp.ts";
import { fieldNames, findResult } from "./deployment-fields.ts";

const notLivePattern = new RegExp(
  "^not|fail|error|unsucc|cancel|abort|skip|reject|timedout|abandon|destroy|^(false|no|pending|queued|inprogress|running|" +
    "created|waiting|blocked|started|requested|scheduled|preparing|approval)$",
);
const livePattern = /succe|^(ok|yes|true|done|pass(ed)?|completed?|deployed|active|inactive|live|finished|released)$/;

type DeploymentOutcome = "live" | "not live";

export function parseOutcome(result: string, location: FileLocation): DeploymentOutcome | RecordProblem {
  const normalized = result.toLowerCase().replaceAll(/[^a-z]/g, "");
  if (notLivePattern.test(normalized)) return "not live";
  return livePattern.test(normalized)
    ? "live"
    : { location, message: `the result "${result}" isn't recognized; write success or failure` };
}

/** One record or status for a deployment. A deployment can have several. */
export interface Report {
  readonly row: Row;
  readonly location: FileLocation;
  readonly fields: Fields;
  readonly outcome: DeploymentOutcome | undefined;
  readonly at: Timestamp | undefined;
  /** The fallback time for a deployment with no recorded end. */
  readonly requestedAt: Timestamp | undefined;
  readonly timedBy?: "start" | "update";
}

/** GitHub's APIs put deployment statuses in several different fields. */
function listStatuses(fields: Fields): readonly Fields[] {
  const { statuses, deploymentstatus, lateststatus } = fields;
  const list = isMap(statuses) ? statuses["nodes"] : statuses;
  if (Array.isArray(list) && list.length > 0) return list.filter(isMap);
  return [deploymentstatus, lateststatus].filter(isMap);
}

/** A GitHub status refers to its deployment by URL, and a webhook event embeds it. */
export function unwrap(fields: Fields): Fields {
  const url = findTextAt(fields, ["deploymenturl"]);
  const id = url === undefined ? undefined : /\/deployments\/(\d+)$/.exec(url)?.[1];
  if (id !== undefined) return { ...fields, id };
  return isMap(fields["deployment"]) ? { ...fields, ...fields["deployment"] } : fields;
}

/** An update this long after the start is housekeeping, such as deleting logs, and not the end of the run. */
const maxRunDuration = 35 * msPerDay;

export function parseReports(row: Row, readTime: TimeParser): readonly Report[] | RecordProblem {
  const { location } = row;
  const fields = unwrap(row.fields);
  const recordTime = findTimestampAt(
    fields,
    [...fieldNames.finished, ...fieldNames.time, ...fieldNames.started],
    location,
    readTime,
  );
  if (isRecordProblem(recordTime)) return recordTime;
  const started = findTimestampAt(fields, fieldNames.started, location, readTime);
  if (isRecordProblem(started)) return started;
  if (recordTime !== undefined && started !== undefined && recordTime < started) {
    const message = `the deployment ends before it starts (${findTextAt(fields, [...fieldNames.finished, ...fieldNames.time]) ?? ""})`;
    return { location, message };
  }
  const reports: Report[] = [];
  for (const status of listStatuses(fields)) {
    const at = findTimestampAt(status, ["createdat", "updatedat"], location, readTime);
    const result = findTextAt(status, ["state", "status"]);
    const outcome = result === undefined ? undefined : parseOutcome(result, location);
    if (isRecordProblem(at)) return at;
    if (isRecordProblem(outcome)) return outcome;
    // GitHub marks a deployment inactive when the next one goes live, so that timestamp isn't this deployment's.
    const hasOwnTime = result?.toLowerCase() !== "inactive";
    reports.push({ row, location, fields, outcome, at: hasOwnTime ? at : undefined, requestedAt: recordTime });
  }
  if (reports.length > 0) return reports;
  const result = findResult(fields);
  const outcome = result === undefined ? undefined : parseOutcome(result, location);
  if (isRecordProblem(outcome)) return outcome;
  const report = { row, location, fields, outcome, at: recordTime, requestedAt: recordTime };
  const ended = findTimestampAt(fields, fieldNames.finished, location, readTime);
  const genericTime = findTimestampAt(fields, fieldNames.time, location, readTime);
  // Each GitHub status is a separate event. Jenkins has a `timestamp` for the start, and a duration.
  const isStatus = fields["deploymenturl"] !== undefined;
  if (
    recordTime === undefined ||
    ended !== undefined ||
    isStatus ||
    (genericTime !== undefined && fields["duration"] === undefined)
  )
    return [report];
  // GitHub also updates a deployment when the next one replaces it.
  const updated =
    outcome === "live" && result?.toLowerCase() !== "inactive"
      ? findTimestampAt(fields, fieldNames.updated, location, readTime)
      : undefined;
  if (isRecordProblem(updated)) return updated;
  const isEnd = updated !== undefined && updated >= recordTime && updated - recordTime <= maxRunDuration;
  return [isEnd ? { ...report, at: updated, timedBy: "update" } : { ...report, timedBy: "start" }];
}
