import type { ServiceGraph } from "@fieldbook/load";
import { Document, isCollection, isPair, visit } from "yaml";

const durationKeys = new Set(
  `duration warmUp deadline times period length peakAt startsAt timeout delay base cap window openFor after wait
  timeToLive staleWhileRevalidate staleIfError interval every startUp coolDown lifetime retryAfter at until bake restart
  dataChangesAt value means median p99 scale values redeliverAfter unhealthyAfter healthyAfter`.split(/\s+/),
);

/** These are durations only in a value that has a `kind`. In `autoscaling`, they aren't. */
const variantDurationKeys = new Set(["min", "max", "mean", "target"]);

const units = [
  ["d", 86_400_000_000],
  ["h", 3_600_000_000],
  ["min", 60_000_000],
] as const;

/** Formats a number exactly, without the exponent that the parser rejects. */
function formatDecimal(value: number): string {
  const [, first, rest = "", exponent] = /^(\d)(?:\.(\d+))?e-(\d+)$/.exec(String(value)) ?? [];
  return exponent === undefined ? String(value) : `0.${"0".repeat(Number(exponent) - 1)}${first!}${rest}`;
}

/** Formats a duration in µs exactly, such as "1.5 s". */
export function formatExactDuration(time: number): string {
  const unit = units.find(([, size]) => time >= size && time % size === 0);
  if (unit !== undefined) return `${time / unit[1]} ${unit[0]}`;
  if (time % 1_000 === 0 && (time >= 1_000_000 || time === 0)) return `${time / 1_000_000} s`;
  return time >= 1_000 && time < 1e9 ? `${time / 1_000} ms` : `${time} us`;
}

type Fields = Readonly<Record<string, unknown>>;

/** One-line forms by kind. Other kinds are written in the long form. */
const shortForms: Readonly<Record<string, string>> = {
  poisson: "poisson <rate>",
  constant: "<value>",
  uniform: "uniform <min> to <max>",
  exponential: "exponential <mean>",
  "log-normal": "log-normal median <median> p99 <p99>",
  "full-jitter": "full-jitter <base> to <cap>",
};

function shorten(fields: Fields): unknown {
  const { kind, ...rest } = fields;
  const keys = Object.keys(rest);
  if (typeof kind !== "string") return fields;
  if (keys.length === 0) return kind;
  if (kind === "work") return { work: rest["time"], ...("when" in rest && { when: rest["when"] }) };
  if (kind === "call") return rest;
  const form = shortForms[kind];
  if (form === undefined || !keys.every((key) => form.includes(`<${key}>`))) return fields;
  return form.replaceAll(/<(\w+)>/g, (_slot, key: string) => rest[key] as string);
}

/** Reports whether a value maps request fields, whose names can be anything, including `kind` or `timeout`. */
function isFieldMap(value: unknown, key: string): boolean {
  if (key === "population") return Array.isArray(value) && value.some((cohort: Fields) => "clients" in cohort);
  // A service, source, or credential can be named `when` too.
  const isText = (item: unknown): boolean => [item].flat().every((part) => typeof part === "string");
  return key === "when" && !Array.isArray(value) && Object.values(value as Fields).every(isText);
}

const withExactDecimals = (value: unknown): unknown =>
  JSON.parse(JSON.stringify(value), (_key, item: unknown) =>
    typeof item === "number" && String(item).includes("e") ? formatDecimal(item) : item,
  );

function withUnits(value: unknown, key: string, kind: unknown): unknown {
  if (isFieldMap(value, key)) return withExactDecimals(value);
  if (Array.isArray(value)) return value.map((item) => withUnits(item, key, kind));
  if (typeof value === "number") {
    if (key === "rate" || key === "burstRate" || (key === "mean" && kind === "daily"))
      return `${formatDecimal(value)}/s`;
    if (durationKeys.has(key) || (variantDurationKeys.has(key) && kind !== undefined))
      return formatExactDuration(value);
    return String(value).includes("e") ? formatDecimal(value) : value;
  }
  if (typeof value !== "object" || value === null) return value;
  const { kind: ownKind } = value as Fields;
  // A service with only named request types has no default steps.
  const isOmitted = (name: string, item: unknown): boolean =>
    item === undefined || (name === "steps" && Array.isArray(item) && item.length === 0);
  const entries = Object.entries(value).filter(([name, item]) => !isOmitted(name, item));
  return shorten(Object.fromEntries(entries.map(([name, item]) => [name, withUnits(item, name, ownKind)])));
}

/** Builds a YAML document in which small values fit on one line. */
function createCompactDocument(contents: unknown): Document {
  const document = new Document(contents, { aliasDuplicateObjects: false });
  visit(document, {
    Collection(_key, node, ancestors) {
      const parent = ancestors.at(-1);
      const isStep = !isPair(parent) && "has" in node && (node.has("work") || node.has("call"));
      const holdsSteps = node.items.some(isCollection);
      node.flow =
        ancestors.length > 3 && ancestors.length !== 5 && !isStep && !holdsSteps && JSON.stringify(node).length < 90;
    },
  });
  return document;
}

/**
 * Writes a service graph as YAML that `readServiceGraph` parses back to the same graph.
 *
 * @example
 * readServiceGraph(formatServiceGraph(graph), "graph.yaml");
 */
export const formatServiceGraph = (graph: ServiceGraph): string =>
  createCompactDocument(withUnits(graph, "", undefined)).toString({ lineWidth: 120 });
