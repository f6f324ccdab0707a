import { Ledger, omitted } from "@fieldbook/input";
import type { FileLocation } from "@fieldbook/kernel";
import { normalizeCdEvents } from "./cd-events.ts";
import type { RecordProblem } from "../input/fields.ts";
import { findTextAt } from "../input/fields.ts";
import type { Fields, Row } from "../input/read-rows.ts";
import { isMap } from "../input/read-rows.ts";

/** Extracts the deployments from an Argo CD application's status history. */
function fromArgo({ location, fields }: Row): readonly Row[] | undefined {
  const history = isMap(fields["status"]) ? fields["status"]["history"] : undefined;
  if (findTextAt(fields, ["kind"]) !== "Application" || !Array.isArray(history)) return undefined;
  const service = findTextAt(fields, ["metadata.name"]);
  return history.filter(isMap).map((entry) => ({
    location,
    fields: {
      id: `${service ?? ""} ${findTextAt(entry, ["id"]) ?? ""}`,
      service,
      at: findTextAt(entry, ["deployedat"]),
      commit: findTextAt(entry, ["revision", "revisions.0", "source.targetrevision"]),
    },
  }));
}

/** Maps the statuses in `helm history -o json`. A superseded revision was live at some point. */
const helmResults: Readonly<Record<string, string>> = {
  deployed: "success",
  superseded: "success",
  uninstalled: "success",
  failed: "failure",
};

function fromHelm({ location, fields }: Row): readonly Row[] | undefined {
  const chart = findTextAt(fields, ["chart"]);
  const updated = findTextAt(fields, ["updated"]);
  if (chart === undefined || updated === undefined || fields["revision"] === undefined) return undefined;
  const status = findTextAt(fields, ["status"]) ?? "";
  const normalized: Fields = {
    id: `${chart} ${findTextAt(fields, ["revision"]) ?? ""}`,
    service: chart.replace(/-v?\d+\.\d+.*$/, ""),
    at: updated,
    version: findTextAt(fields, ["appversion"]),
    result: helmResults[status] ?? "pending",
    rollback: /^rollback\b/i.test(findTextAt(fields, ["description"]) ?? ""),
  };
  return [{ location, fields: normalized }];
}

/** Returns the workflow name if the record is a GitHub Actions run. */
function findWorkflow(fields: Fields): string | undefined {
  const isRun = findTextAt(fields, ["headsha"]) !== undefined && findTextAt(fields, ["event"]) !== undefined;
  return findTextAt(fields, ["workflowname"]) ?? (isRun ? findTextAt(fields, ["name"]) : undefined);
}

const deployPattern = /deploy|releas|publish|ship|promot|roll-?out|go.?live|\bprod(?:uction)?\b|\bcd\b/i;
const nonProductionPattern = /\b(?:staging|stage|preview|sandbox|dev|test|qa|dry.?run)\b/i;

/** Detects a GitLab pipeline. Unlike a deployment, it has no environment. */
const isPipeline = (fields: Fields): boolean =>
  /\/-\/pipelines\/\d+$/.test(findTextAt(fields, ["weburl"]) ?? "") && fields["environment"] === undefined;

const testPattern = /^ci$|test|lint|check|analysis|codeql/i;

/**
 * Describes a record that isn't a deployment, or returns `undefined` for a deployment.
 *
 * @param isOnlyWorkflow Whether the file has only one workflow. The user picked it, so its name doesn't have to say "deploy".
 */
function findNonDeploymentKind(fields: Fields, isOnlyWorkflow: boolean): string | undefined {
  if (isPipeline(fields)) return "pipeline";
  const workflow = findWorkflow(fields);
  if (workflow === undefined) return undefined;
  const hasDeployName = deployPattern.test(workflow) || (isOnlyWorkflow && !testPattern.test(workflow));
  const isDeployment = hasDeployName && !nonProductionPattern.test(workflow);
  return isDeployment && findTextAt(fields, ["event"]) !== "pull_request" ? undefined : `run of "${workflow}"`;
}

export interface DeploymentRows {
  readonly rows: readonly Row[];
  /** Has every row, with a reason for those that aren't in `rows`. Each entry in an Argo CD history is a row. */
  readonly ledger: Ledger<Row>;
  /** One entry for each kind of record that isn't a deployment, such as test runs. */
  readonly problems: readonly RecordProblem[];
}

/** Converts deployment records from any supported tool to generic records. */
export function selectDeploymentRows(allRows: readonly Row[]): DeploymentRows {
  const workflows = new Set(allRows.flatMap(({ fields }) => findWorkflow(fields) ?? []));
  const skipped = new Map<string, { readonly location: FileLocation; count: number }>();
  const others = new Set<Row>();
  const skip = (row: Row): readonly Row[] => {
    others.add(row);
    return [row];
  };
  const expanded = normalizeCdEvents(allRows, "service").flatMap((row, index) => {
    if (row === undefined) return skip(allRows[index]!);
    const kind = findNonDeploymentKind(row.fields, workflows.size === 1);
    if (kind === undefined) {
      const converted = fromArgo(row) ?? fromHelm(row) ?? [row];
      return converted.length > 0 ? converted : skip(row);
    }
    const entry = skipped.get(kind);
    if (entry === undefined) skipped.set(kind, { location: row.location, count: 1 });
    else entry.count += 1;
    return skip(row);
  });
  const ledger = new Ledger("row", expanded);
  const rows = ledger.keep(expanded, (row) => !others.has(row), omitted("not about a deployment"));
  const problems = [...skipped].map(([description, { location, count }]) => ({
    location,
    message: `${count === 1 ? `a ${description} is` : `${count} records like this ${description} are`} not counted, because nothing shows that it deployed anything. A workflow counts if its name includes "deploy" or "release"`,
  }));
  return { rows, ledger, problems };
}
