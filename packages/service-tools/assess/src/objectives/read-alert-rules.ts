import type { Labels, Rule, RuleGroup } from "@fieldbook/slo";
import { asData, asList, readDocuments } from "../input/yaml-documents.ts";
import { Entry } from "./entry.ts";
import { requireQuery } from "./query-depth.ts";
import type { TextFile } from "../input/text-file.ts";

const minute = 60_000;

/** Keys for Thanos, Mimir, and vmalert that only affect how rules are run, or where their data comes from. */
const ignorableKeys = /^(?:partial_response_strategy|source_tenants|tenant|concurrency|debug|update_entries_limit)$/;

/** Reads a duration in ms. "0s" means immediately. */
function readDurationMs(entry: Entry): number {
  const text = entry.text() ?? "0";
  return /^0+[a-z]*$/i.test(text) ? 0 : entry.minutes()! * minute;
}

function readRule(rule: Entry, groupLabels: Labels): Rule {
  const common = { query: requireQuery(rule.at("expr")), labels: { ...groupLabels, ...rule.at("labels").labels() } };
  if (!rule.at("alert").exists) return { kind: "record", name: rule.at("record").requireText(), ...common };
  return {
    kind: "alert",
    name: rule.at("alert").requireText(),
    ...common,
    wait: readDurationMs(rule.at("for")),
    keep: readDurationMs(rule.at("keep_firing_for")),
    annotations: rule.at("annotations").labels(),
  };
}

function isRule(value: unknown): boolean {
  const { alert, record, expr } = asData(value);
  return expr !== undefined && (alert ?? record) !== undefined;
}

/** Reads a group, or rules that have none. */
function readGroup(group: Entry): RuleGroup {
  const readRules = (entries: readonly Entry[], labels: Labels): Rule[] =>
    entries.map((entry) => readRule(entry, labels));
  if (isRule(group.value)) return { name: "", interval: minute, rules: readRules([group], {}) };
  if (Array.isArray(group.value)) return { name: "", interval: minute, rules: readRules(group.list(), {}) };
  return {
    name: group.at("name").text() ?? "",
    interval: readDurationMs(group.at("interval")) || minute,
    rules: readRules(group.at("rules").list(), group.at("labels").labels()),
  };
}

/** Finds the groups in a string that holds a rule file, as in a `ConfigMap`. */
function findEmbeddedGroups(text: string, entry: Entry): readonly Entry[] {
  const hasKey = (key: string): boolean => new RegExp(`(?:^|[{,])[ \\t-]*["']?(?:${key})["']? *:`, "m").test(text);
  const isRuleFile = /^groups\s*:/m.test(text);
  if (!isRuleFile && !(hasKey("expr") && hasKey("alert|record"))) return [];
  // The embedded file starts on the line after its key.
  const { path, line } = entry.location;
  return readDocuments("\n".repeat(line) + text, path).flatMap((document) =>
    findGroups(new Entry(document, [], document.data)),
  );
}

/** Finds rules by their structure, at any depth. One valid rule marks its whole list, so a broken one is reported. */
function findNestedGroups(entry: Entry): readonly Entry[] {
  const { value } = entry;
  const isGroup = (item: unknown): boolean => asList(asData(item)["rules"]).some(isRule);
  if (typeof value === "string") return findEmbeddedGroups(value, entry);
  // A schema for rules has the same keys as a rule.
  if (asData(value)["kind"] === "CustomResourceDefinition") return [];
  if (isRule(value) || isGroup(value) || asList(value).some(isRule)) return [entry];
  if (Array.isArray(value)) return value.some(isGroup) ? entry.list() : entry.list().flatMap(findNestedGroups);
  // kubectl keeps a copy of the whole object in an annotation.
  return Object.keys(asData(value)).flatMap((key) => (key === "metadata" ? [] : findNestedGroups(entry.at(key))));
}

/** Finds a document's rule groups. In a format that's only for rules, every group counts, however broken. */
function findGroups(document: Entry): readonly Entry[] {
  const { kind, groups } = asData(document.value);
  if (kind === "PrometheusRule" || kind === "VMRule") return document.at("spec", "groups").list();
  return kind === undefined && Array.isArray(groups) ? document.at("groups").list() : findNestedGroups(document);
}

export const hasAlertRules = (document: Entry): boolean => findGroups(document).length > 0;

/**
 * Reads Prometheus alerting and recording rules. The backtest reports a query that isn't PromQL.
 *
 * @param onWarning Called for each key that's ignored, although it could change when an alert fires.
 * @throws FileError with the invalid line.
 */
export function readAlertRules(
  files: readonly TextFile[],
  onWarning: (warning: string) => void = () => {},
): readonly RuleGroup[] {
  return files
    .flatMap(({ path, text }) => readDocuments(text, path))
    .flatMap((document) => findGroups(new Entry(document, [], document.data)))
    .map((entry) => {
      const group = readGroup(entry);
      entry.warnAboutUnreadKeys(ignorableKeys);
      for (const warning of entry.warnings) onWarning(warning);
      return group;
    });
}
