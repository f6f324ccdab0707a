import { FileError } from "@fieldbook/kernel";
import type { Rule } from "@fieldbook/slo";
import { isLimitAssumed, limitAssumption, ruleLimit } from "@fieldbook/slo";
import type { Fact, DocumentFacts } from "./fact.ts";
import { createServiceMatcher } from "../input/service-labels.ts";
import { createEmptinessProver } from "../objectives/never-fires.ts";
import { readAlertRules } from "../objectives/read-alert-rules.ts";
import type { Data, Keys, Locate } from "../input/yaml-documents.ts";
import { asData, asList, asText, readDocuments } from "../input/yaml-documents.ts";

const wrappedCaveat = "it's nested in other config and may not be deployed; list the rendered rule file instead";

/** Stands in for rules that may cover any service, so that a missing alert is unknown. */
export const toUnreadAlert = (location: Fact["location"]): Fact => ({
  kind: "alert",
  service: "",
  appliesTo: () => false,
  value: "a rule that couldn't be read",
  location,
});

/** Finds rules at any depth, as in Helm values or a custom resource. They can only make a result unknown. */
export function listWrappedAlerts(data: Data, location: Fact["location"]): readonly Fact[] {
  const text = JSON.stringify(data);
  if (!text.includes("expr") || !text.includes("alert")) return [];
  try {
    const rules = readAlertRules([{ path: location.path, text }])
      .flatMap((group) => group.rules)
      .map((rule) => ({ ...rule, [rule.kind]: rule.name, expr: rule.query }));
    const { facts } = extractRuleGroupFacts([{ rules }], [], () => location);
    return facts.map((fact) => ({ ...fact, caveat: wrappedCaveat }));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return [toUnreadAlert(location)];
  }
}

/** Reads the rule files embedded in a ConfigMap. */
function extractEmbeddedRules(files: Data, locate: Locate): DocumentFacts {
  const results = Object.entries(files).flatMap(([name, text]): readonly DocumentFacts[] => {
    const { path, line } = locate(["data", name]);
    if (typeof text !== "string" || !/^groups\s*:/m.test(text))
      return [{ facts: listWrappedAlerts({ text }, { path, line }), coveredKinds: [] }];
    // The embedded file starts on the line after its key.
    const documents = readDocuments("\n".repeat(line) + text, path);
    return documents.map((rules) => extractRuleGroupFacts(rules.data["groups"], ["groups"], rules.locate));
  });
  const isOldFormat = Object.values(files).some((text) => typeof text === "string" && /^\s*ALERT \w/m.test(text));
  return {
    facts: results.flatMap(({ facts }) => facts),
    coveredKinds: results.flatMap(({ coveredKinds }) => coveredKinds),
    skipped: isOldFormat ? "has alerting rules in the Prometheus 1 format" : undefined,
  };
}

/** Keeps line breaks, because they end comments. */
const getExpression = ({ expr }: Data): string => (typeof expr === "string" ? expr : "");

/** A Prometheus rule has one query. A Grafana rule has several steps, some of which are queries. */
const getQuery = (rule: Data): string =>
  asText(rule["expr"]) ||
  asList(rule["data"])
    .map((step) => asText(asData(asData(step)["model"])["expr"]))
    .filter((text) => text !== "")
    .join(" ");

/** Returns the expressions of the recording rules that a query uses, recursively. */
function findRecordingRules(query: string, records: ReadonlyMap<string, string>, depth = 3): readonly string[] {
  if (depth === 0) return [];
  const used = [...new Set(query.match(/[a-zA-Z_:][\w:]*/g))].flatMap((name) => records.get(name) ?? []);
  return used.flatMap((recorded) => [recorded, ...findRecordingRules(recorded, records, depth - 1)]);
}

function toRecordingRule(rule: Data, group: Data): Rule {
  const entries = Object.entries({ ...asData(group["labels"]), ...asData(rule["labels"]) });
  const labels = Object.fromEntries(entries.map(([name, value]) => [name, asText(value)]));
  return { kind: "record", name: asText(rule["record"]), query: getExpression(rule), labels };
}

function extractRuleGroupFacts(groups: unknown, keys: Keys, locate: Locate): DocumentFacts {
  const rules = asList(groups).flatMap((group, groupIndex) =>
    asList(asData(group)["rules"]).map((rule, index) => ({
      rule: asData(rule),
      group: asData(group),
      at: [...keys, groupIndex, "rules", index],
    })),
  );
  const records = new Map(rules.map(({ rule }) => [asText(rule["record"]), getExpression(rule)]));
  const proveEmpty = createEmptinessProver(
    rules.filter(({ rule }) => rule["record"] !== undefined).map(({ rule, group }) => toRecordingRule(rule, group)),
  );
  const facts = rules.flatMap(({ rule, at }): readonly Fact[] => {
    const isPrometheus = asText(rule["alert"]) !== "";
    const value = asText(rule["alert"]) || asText(rule["title"]);
    if (value === "" || rule["isPaused"] === true) return [];
    const query = getQuery(rule);
    const appliesTo = createServiceMatcher(
      asData(rule["labels"]),
      [query, ...findRecordingRules(query, records)].join(" "),
    );
    const location = locate([...at, isPrometheus ? "alert" : "title"]);
    const limit = isPrometheus ? ruleLimit(getExpression(rule), records) : undefined;
    const isAssumed = isLimitAssumed(getExpression(rule), records);
    const tooHigh = limit?.canFire === false ? "it requires more errors than there are requests" : undefined;
    const neverFires = (isAssumed ? undefined : tooHigh) ?? proveEmpty(getExpression(rule));
    const mayNeverFire = neverFires === undefined && tooHigh !== undefined ? tooHigh + limitAssumption : undefined;
    const alert: Fact = {
      kind: "alert",
      service: "",
      appliesTo,
      value,
      location,
      limit,
      isAssumed,
      neverFires,
      mayNeverFire,
    };
    const annotations = asData(rule["annotations"]);
    const runbook = ["runbook_url", "runbook", "playbook", "playbook_url"].find(
      (name) => asText(annotations[name]) !== "",
    );
    if (runbook === undefined) return [alert];
    return [
      { ...alert, hasRunbook: true },
      {
        kind: "runbook",
        service: "",
        appliesTo,
        isMet: true,
        value: `alert ${value} links a runbook`,
        location,
      },
    ];
  });
  return { facts, coveredKinds: ["alert"] };
}

/** Reads Prometheus, VictoriaMetrics, Mimir, and Grafana alerts. Returns undefined for other documents. */
export function extractAlertFacts(data: Data, locate: Locate): DocumentFacts | undefined {
  const kind = asText(data["kind"]);
  const spec = asData(data["spec"]);
  if (kind === "PrometheusRule" || kind === "VMRule")
    return extractRuleGroupFacts(spec["groups"], ["spec", "groups"], locate);
  if (kind === "GrafanaAlertRuleGroup")
    return extractRuleGroupFacts([spec], ["spec"], (keys) => locate(["spec", ...keys.slice(2)]));
  if (Array.isArray(data["groups"])) return extractRuleGroupFacts(data["groups"], ["groups"], locate);
  return kind === "ConfigMap" ? extractEmbeddedRules(asData(data["data"]), locate) : undefined;
}
