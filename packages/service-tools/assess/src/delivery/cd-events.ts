import { findTextAt } from "../input/fields.ts";
import type { Fields, Row } from "../input/read-rows.ts";
import { isMap } from "../input/read-rows.ts";

/** Returns a CDEvent, unwrapping it from a CloudEvent if necessary. */
function unwrapEvent(fields: Fields): Fields | undefined {
  const event = isMap(fields["data"]) ? fields["data"] : fields;
  return findTextAt(event, ["context.type"])?.startsWith("dev.cdevents.") === true ? event : undefined;
}

/** Extracts the commit from a package URL such as "pkg:golang/shop@234fd47e07d1". Image digests don't match. */
const extractCommit = (artifact: string): string | undefined =>
  /@([0-9a-f]{7,64})(?=[?#&]|$)/i.exec(artifact.replaceAll(/%40/g, "@"))?.[1];

const fieldPaths = {
  id: ["subject.id"],
  at: ["context.timestamp"],
  environment: ["subject.content.environment.id"],
  artifact: ["subject.content.artifactid"],
  service: ["subject.content.service.id"],
  commit: ["customdata.commit", "customdata.sha", "customdata.commitsha"],
};

const deployments = new Set(["deployed", "upgraded", "rolledback"]);

/**
 * Converts CDEvents to generic records and passes other rows through. Events of other kinds become undefined, but
 * `artifact.packaged` is used to look up an artifact's commit.
 */
export function normalizeCdEvents(rows: readonly Row[], kind: "service" | "incident"): readonly (Row | undefined)[] {
  const commits = new Map<string, string>();
  for (const { fields } of rows) {
    const event = unwrapEvent(fields);
    const artifact = event && findTextAt(event, fieldPaths.id);
    const change = event && findTextAt(event, ["subject.content.change.id"]);
    if (artifact !== undefined && change !== undefined) commits.set(artifact, change);
  }
  return rows.map((row) => {
    const event = unwrapEvent(row.fields);
    if (event === undefined) return row;
    const type = findTextAt(event, ["context.type"])!.split(".");
    const predicate = type[3] ?? "";
    // "published" only announces the URL of a service that's already deployed.
    if (type[2] !== kind || (kind === "service" && !deployments.has(predicate))) return undefined;
    const artifact = findTextAt(event, fieldPaths.artifact) ?? "";
    const commit = findTextAt(event, fieldPaths.commit) ?? commits.get(artifact) ?? extractCommit(artifact);
    const at = findTextAt(event, fieldPaths.at);
    const environment = findTextAt(event, fieldPaths.environment);
    const id = findTextAt(event, fieldPaths.id);
    const fields: Fields =
      kind === "service"
        ? { service: id, environment, commit, at, rollback: predicate === "rolledback" }
        : {
            id,
            environment,
            service: findTextAt(event, fieldPaths.service),
            [predicate === "resolved" ? "resolvedat" : "startedat"]: at,
          };
    return { location: row.location, fields };
  });
}
