import type { Fault, FaultKind } from "./fault.ts";

/** A field's schema. */
interface FieldSchema {
  /** A description for errors, such as "a list of names". */
  readonly description: string;
  readonly accepts: (value: unknown) => boolean;
}

const isString = (value: unknown): boolean => typeof value === "string";
const isListOf =
  (accepts: FieldSchema["accepts"]) =>
  (value: unknown): boolean =>
    Array.isArray(value) && value.every(accepts);

const optional = ({ description, accepts }: FieldSchema): FieldSchema => ({
  description,
  accepts: (value) => value === undefined || accepts(value),
});
const integer = (min: number, max: number, unit: string): FieldSchema => ({
  description: `an integer from ${min} to ${max}${unit === "" ? "" : ` ${unit}`}`,
  accepts: (value) => Number.isInteger(value) && Number(value) >= min && Number(value) <= max,
});

const name: FieldSchema = { description: 'a name, such as "n1"', accepts: isString };
const names: FieldSchema = { description: 'a list of names, such as ["n1", "n2"]', accepts: isListOf(isString) };
const sides: FieldSchema = {
  description: 'a list of sides, such as [["n1"], ["n2", "n3"]]',
  accepts: isListOf(isListOf(isString)),
};
const text: FieldSchema = { description: "a string", accepts: isString };
const textOrNumber: FieldSchema = {
  description: "a string or a number",
  accepts: (value) => isString(value) || typeof value === "number",
};
const data: FieldSchema = { description: "data, or null", accepts: (value) => value !== undefined };
const distribution: FieldSchema = {
  description: 'a distribution, such as { kind: "constant", value: 5000 }',
  accepts: (value) =>
    ["constant", "uniform", "exponential"].includes(String((value as { kind?: unknown } | null)?.kind)),
};
const rate = integer(0, 1_000_000, "parts per million");
const drift = integer(-500_000, 500_000, "parts per million");
const duration = integer(0, 1e12, "µs");
const positive = integer(1, 1e12, "µs");
const pick = integer(0, Number.MAX_SAFE_INTEGER, "");

const span = {
  at: integer(0, Number.MAX_SAFE_INTEGER, "µs"),
  until: { description: "a time in µs", accepts: (value: unknown) => typeof value === "number" },
};
const links = { ...span, from: optional(names), to: optional(names) };
const node = { ...span, node: name };

/** The fields of each fault kind, other than `kind`. The type makes a missing entry a compile error. */
const schemas: {
  readonly [Kind in FaultKind]: Readonly<Record<Exclude<keyof Extract<Fault, { kind: Kind }>, "kind">, FieldSchema>>;
} = {
  partition: { ...span, sides },
  "one-way-partition": { ...span, from: names, to: names },
  bridge: { ...span, bridge: name, sides },
  isolation: node,
  flapping: { ...span, sides, cut: positive, open: positive },
  loss: { ...links, rate },
  duplication: { ...links, rate, by: optional(distribution) },
  delay: { ...links, by: distribution },
  reordering: { ...links, rate, by: distribution },
  clogging: links,
  bandwidth: { ...links, bytesPerSecond: integer(1, 1e12, "bytes per second") },
  crash: node,
  wipe: node,
  pause: node,
  "pause-before-send": { ...node, message: optional(text) },
  "slow-node": { ...node, by: duration, each: optional(text) },
  "poison-message": {
    ...span,
    message: text,
    field: text,
    value: textOrNumber,
    downtime: positive,
    times: optional(integer(1, 1e6, "times")),
  },
  "torn-write": { ...node, pick },
  "lost-fsync": node,
  "bit-rot": { ...node, pick },
  "misdirected-write": { ...node, pick },
  "full-disk": node,
  "slow-disk": { ...node, by: duration },
  "clock-step": { ...node, by: integer(-1e12, 1e12, "µs") },
  "clock-drift": { ...node, drift },
  "sync-failure": { ...node, drift },
  "leap-second": span,
  operator: { ...span, command: text, nodes: names, data },
  upgrade: { ...span, nodes: names, downtime: duration },
};

/**
 * Validates a fault's kind and fields, independently of any system. Returns an error message, or undefined if it's
 * valid. Faults can come from files and from code that isn't type-checked.
 */
export function faultFormProblem(fault: Fault): string | undefined {
  if (!Object.hasOwn(schemas, fault.kind)) {
    return `unknown fault kind. Known kinds: ${Object.keys(schemas).join(", ")}.`;
  }
  const fields: Readonly<Record<string, FieldSchema>> = schemas[fault.kind];
  const unknownField = Object.keys(fault).find((field) => field !== "kind" && !(field in fields));
  if (unknownField !== undefined)
    return `it has no field "${unknownField}"; its fields are ${Object.keys(fields).join(", ")}.`;
  for (const [field, { description, accepts }] of Object.entries(fields)) {
    const value: unknown = Reflect.get(fault, field);
    if (accepts(value)) continue;
    const got = typeof value === "number" ? String(value) : JSON.stringify(value);
    return `"${field}" must be ${description}; got ${value === undefined ? "nothing" : got}.`;
  }
  return undefined;
}
