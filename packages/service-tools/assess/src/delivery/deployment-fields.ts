import type { Account } from "@fieldbook/input";
import { accountFor, unresolved, used } from "@fieldbook/input";
import type { RecordProblem } from "../input/fields.ts";
import { findFlagAt, findTextAt, buildTimeKeys } from "../input/fields.ts";
import type { Fields, Row } from "../input/read-rows.ts";
import { ignored, listValues, suggestsFailure } from "../input/unread.ts";

/** The field names that different tools use, most reliable first. */
export const fieldNames = {
  id: ["cicddeploymentid", "deploymentid", "deployid", "id", "databaseid", "number", "runid"],
  commit: [
    ..."sha commit commitsha commitid commitoid commithash revision gitsha gitcommit githash hash headsha".split(" "),
    ..."gitrevision gitcommitsha changeset sha1 deploymentcommits.0.commitsha commit.oid commit.id commit.sha".split(
      " ",
    ),
    ..."commiturl shortsha maincommit tag tagname version release refname ref".split(" "),
  ],
  service: [
    ..."service servicename service.name service.id app appname application applicationname component".split(" "),
    ..."project.name repository.fullname repository repourl deploymentcommits.0.repourl".split(" "),
  ],
  label: ["ref", "refname", "tag", "version", "branch", "title", "displaytitle", "name", "description"],
  environment: "environment environment.name environmentname environment.id env deploymentenvironment stage".split(" "),
  // In a GitHub workflow run, `status` says whether it finished, and `conclusion` says how.
  result: [
    "conclusion",
    "result",
    "outcome",
    "deploymentstatus",
    "deploystatus",
    "status",
    "state",
    "success",
    "succeeded",
    // A GitLab deployment may only have its job's status.
    "deployable.status",
  ],
  finished: [
    ...buildTimeKeys(
      "finished finish deployed deployment deploy live completed completion ended end stopped stop succeeded",
    ),
    ...buildTimeKeys("released release published"),
    ..."deployable.finishedat statuschangedat finished completed".split(" "),
  ],
  time: ["timecreated", "at", "time", "timestamp", "date", "datetime", "when", "day"],
  started: [...buildTimeKeys("started start created creation queued"), "created", "started", "start"],
  updated: [...buildTimeKeys("updated update lastupdated modified lastmodified"), "updated"],
  restored: buildTimeKeys("restored recovered"),
  planned: ["planned"],
  unplanned: ["unplanned", "hotfix", "rollback", "isrollback", "rework"],
  kind: ["kind", "type", "reason", "task"],
  repairOf: ["rollbackof", "fixes", "repairs"],
  failed: ["failed", "broke", "causedincident", "takenback"],
} as const;

const flags = new Set<string>([...fieldNames.planned, ...fieldNames.unplanned, ...fieldNames.failed]);

/** Returns a record's result. Some tools put it in a field such as `Type`, which otherwise holds the kind. */
export const findResult = (fields: Fields): string | undefined =>
  findTextAt(fields, fieldNames.result) ??
  /^(?:success(?:ful)?|succeeded|fail(?:ed|ure)|error|cancell?ed|aborted)$/i.exec(
    findTextAt(fields, fieldNames.kind) ?? "",
  )?.[0];

/** Returns the paths that a record's values are read from. A recognized name is still unread if a better one is set. */
const listReadPaths = (fields: Fields): readonly string[] =>
  Object.values(fieldNames).flatMap((paths) => paths.find((path) => findTextAt(fields, [path]) !== undefined) ?? []);

/** The fields that link GitHub's statuses to their deployments. */
const statusFields = /^(?:statuses|lateststatus|deploymentstatus|deploymenturl|deployment)(?:\.|$)/;

const nonProduction = /^(?:staging|stage|stg|dev|development|qa|uat|sandbox|preview|pre-?prod)$/i;

/** Returns the fix if a value that wasn't read could change the metrics. */
function findHint(fields: Fields, path: string, value: string, isRead: boolean): string | undefined {
  if (flags.has(path))
    return /^(?:|-|n\/a|null)$/i.test(value) || findFlagAt(fields, [path]) !== undefined
      ? undefined
      : "write true or false";
  const rename = (field: string): string => `if it's the ${field}, name the field "${field}"`;
  // A kind is only searched for words such as "hotfix", so any other meaning would be lost.
  const isKind = (fieldNames.kind as readonly string[]).includes(path);
  if (isRead && !isKind) return undefined;
  const hasResult = findResult(fields) !== undefined || Object.keys(fields).some((key) => statusFields.test(key));
  const hasFailed = suggestsFailure("result", findResult(fields) ?? "", true);
  if (!hasFailed && suggestsFailure(path, value, hasResult)) return rename("result");
  if (/\.|branch|user|author|team|by$|from|source|prev|onfail|policy/.test(path)) return undefined;
  if (nonProduction.test(value) && findTextAt(fields, fieldNames.environment) === undefined)
    return rename("environment");
  const isRepair = !isRead && /^(?:roll(?:ed)?[ _-]?back|hot-?fix|reverted)$/i.test(value);
  return isRepair && findTextAt(fields, [...fieldNames.planned, ...fieldNames.unplanned]) === undefined
    ? rename("kind")
    : undefined;
}

/**
 * Finds the fields that may separate services in records that name none. A project or a pipeline can be a service, an
 * environment, or a run, so the user has to say which.
 */
function findGroupingFields(rows: readonly Row[]): readonly string[] {
  const unnamed = rows.filter(({ fields }) => findTextAt(fields, fieldNames.service) === undefined);
  const paths = new Set(unnamed.flatMap(({ fields }) => Object.keys(fields)));
  return [...paths].filter((path) => {
    if (!/^(?:project|pipeline)(?:name)?$/.test(path)) return false;
    const values = unnamed.flatMap(({ fields }) => findTextAt(fields, [path])?.toLowerCase() ?? []);
    // Numbered values that never repeat are run IDs.
    const isId = new Set(values).size === values.length && values.every((value) => /\d/.test(value));
    return new Set(values).size > 1 && !isId;
  });
}

/**
 * Accounts for every column, and reports those with an unread value that could change the metrics.
 *
 * @param counted The rows that count as deployments. Other rows' values can't change anything.
 */
export function checkColumns(
  rows: readonly Row[],
  counted: ReadonlySet<Row>,
): {
  readonly account: Account;
  readonly problems: readonly RecordProblem[];
  readonly byRow: ReadonlyMap<Row, RecordProblem>;
} {
  const columns = new Set<string>();
  const read = new Set<string>();
  const problems = new Map<string, RecordProblem>();
  const byRow = new Map<Row, RecordProblem>();
  const getColumn = (path: string): string => path.split(".")[0]!;
  const grouping = findGroupingFields([...counted]);
  for (const row of rows) {
    const { location, fields } = row;
    const paths = listReadPaths(fields);
    for (const key of Object.keys(fields)) if (fields[key] !== undefined) columns.add(key);
    for (const path of paths) read.add(getColumn(path));
    for (const [path, value] of counted.has(row) ? listValues(fields) : []) {
      const hint = grouping.includes(path)
        ? `if it's the service, name the field "service"`
        : findHint(fields, path, value, paths.includes(path) || statusFields.test(path));
      if (hint === undefined) continue;
      const problem = {
        location,
        message: `"${findTextAt(fields, [path]) ?? ""}" in the field "${path}" is ignored; ${hint}`,
      };
      byRow.set(row, problem);
      if (!problems.has(getColumn(path))) problems.set(getColumn(path), problem);
    }
  }
  const classify = (column: string) =>
    problems.has(column)
      ? unresolved("unread but significant")
      : read.has(column) || statusFields.test(column)
        ? used()
        : ignored;
  return {
    account: accountFor("column", columns, classify, (column) => column),
    problems: [...problems.values()],
    byRow,
  };
}
