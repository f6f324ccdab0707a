import { toSingleLine } from "@fieldbook/kernel/printable";
import { suggestNames } from "@fieldbook/input";
import { FileError } from "@fieldbook/kernel";
import type { FileLocation } from "@fieldbook/kernel";
import * as v from "valibot";
import { readDelimited } from "../input/delimited.ts";
import type { Timestamp } from "../input/timestamp.ts";
import { msPerDay, parseTimestamp, startOfDay } from "../input/timestamp.ts";
import type { OnProblem } from "../input/read-or.ts";
import { readOr } from "../input/read-or.ts";
import { formatCount } from "../output/format-values.ts";

interface RecordBase {
  readonly service: string;
  readonly location: FileLocation;
  /** Whether it's example or test data. */
  readonly generated: boolean;
}

/** A person's sign-off on an item. */
export interface SignOffRecord extends RecordBase {
  readonly kind: "signed";
  readonly item: string;
  readonly result: "passed" | "failed";
  readonly at: Timestamp;
  readonly by: string;
  readonly note: string | undefined;
  /** A reference to the evidence. */
  readonly link: string | undefined;
}

/** A person's acceptance of a risk until a given date. */
export interface WaiverRecord extends RecordBase {
  readonly kind: "waiver";
  readonly item: string;
  readonly reason: string;
  readonly until: Timestamp;
  readonly at: Timestamp | undefined;
  readonly by: string;
}

/** The expiration date of a certificate, domain, or contract. */
export interface ExpiryRecord extends RecordBase {
  readonly kind: "expiry";
  readonly what: string;
  readonly until: Timestamp;
}

export type ReadinessRecord = SignOffRecord | WaiverRecord | ExpiryRecord;

/** User text, normalized to one line with no control characters. */
const textSchema = v.pipe(v.string("expected text"), v.transform(toSingleLine), v.nonEmpty("can't be empty"));
const timestampSchema = v.pipe(
  textSchema,
  v.rawTransform(({ dataset, addIssue, NEVER }) => {
    const timestamp = parseTimestamp(dataset.value);
    if (timestamp !== undefined) return timestamp;
    addIssue({ message: `"${dataset.value}" is an invalid or ambiguous date; write it as 2026-12-03` });
    return NEVER;
  }),
);
const lowerCase = v.pipe(
  textSchema,
  v.transform((text) => text.toLowerCase()),
);
const base = {
  service: textSchema,
  generated: v.optional(
    v.pipe(
      v.union([v.boolean(), lowerCase]),
      v.transform((value) => value === true || value === "true" || value === "yes"),
    ),
    false,
  ),
};
const numberSchema = v.pipe(
  v.union([v.number(), v.pipe(v.string(), v.trim(), v.regex(/^\d+(?:[.,]\d+)?$/))], "expected a number"),
  v.transform((value) => Number(String(value).replace(",", "."))),
  v.minValue(0, "expected a number of 0 or more"),
);
const passedValues = ["passed", "ok", "success", "successful", "succeeded", "completed"] as const;
const failedValues = ["failed", "failure", "error"] as const;

/** The item that a restore log satisfies. */
const restoreItem = "backup-was-restored";

const schemas = {
  signed: v.strictObject({
    ...base,
    item: textSchema,
    result: v.pipe(lowerCase, v.picklist(["passed", "failed"], "expected passed or failed")),
    at: timestampSchema,
    by: textSchema,
    note: v.optional(textSchema),
    link: v.optional(textSchema),
  }),
  waiver: v.strictObject({
    ...base,
    item: textSchema,
    waived: textSchema,
    until: timestampSchema,
    at: v.optional(timestampSchema),
    by: textSchema,
  }),
  expiry: v.strictObject({ ...base, what: textSchema, expires: timestampSchema }),
  // Backup tools may write extra columns, so this one isn't strict.
  restore: v.object({
    ...base,
    day: timestampSchema,
    result: v.pipe(lowerCase, v.picklist([...passedValues, ...failedValues], "expected passed or failed")),
    minutes: v.optional(numberSchema),
    tables: v.optional(numberSchema),
  }),
};

/** The services and items that records can refer to, and the latest plausible date. */
export interface RecordContext {
  readonly services: readonly string[];
  readonly items: readonly string[];
  /** Undefined when checking as of another date. */
  readonly today: Timestamp | undefined;
}

/**
 * Reads records from JSON Lines, or from CSV if the file name ends in .csv.
 *
 * @param onProblem Called for each invalid line. The other lines are still used.
 * @throws FileError with the invalid line, if there's no `onProblem`.
 */
export function readRecords(
  text: string,
  path: string,
  context: RecordContext,
  onProblem?: OnProblem,
): readonly ReadinessRecord[] {
  const rows = /\.csv$/i.test(path)
    ? readDelimited(text, path, { allowsExtraCells: true }).map(({ line, cells }) => ({
        line,
        data: (): unknown => cells,
      }))
    : text
        .split(/\r\n|\n|\r/)
        .flatMap((content, index) =>
          content.trim() === "" ? [] : [{ line: index + 1, data: () => parseLine(content, { path, line: index + 1 }) }],
        );
  const names: Names = {
    services: indexByLowerCase(context.services),
    items: indexByLowerCase(context.items),
    today: context.today,
  };
  return rows.flatMap(({ line, data }) => readOr(onProblem, [], () => [readRecord(data(), { path, line }, names)]));
}

/** Known names, keyed by their lowercase form. */
interface Names extends Pick<RecordContext, "today"> {
  readonly services: ReadonlyMap<string, string>;
  readonly items: ReadonlyMap<string, string>;
}

const indexByLowerCase = (names: readonly string[]): ReadonlyMap<string, string> =>
  new Map(names.map((name) => [name.toLowerCase(), name]));

function parseLine(content: string, location: FileLocation): unknown {
  try {
    return JSON.parse(content) as unknown;
  } catch {
    const example =
      '{"service":"shop","item":"rollback-was-done","result":"passed","at":"2026-12-03","by":"Your name"}';
    throw new FileError(location, "This line isn't valid JSON.", `Use one record per line: ${example}`);
  }
}

function parse<Schema extends v.GenericSchema>(
  schema: Schema,
  data: unknown,
  location: FileLocation,
): v.InferOutput<Schema> {
  const { success, output, issues } = v.safeParse(schema, data);
  if (success) return output;
  const [issue] = issues;
  const key = issue.path?.map((item) => String(item.key)).join(".") ?? "";
  if (issue.type !== "strict_object")
    throw new FileError(location, `"${key}" is invalid: ${issue.message}.`, "Fix the value.");
  if (issue.expected === "never")
    throw new FileError(location, `This kind of record has no key "${key}".`, "Remove it.");
  throw new FileError(
    location,
    key === "" ? "This isn't a record." : `The record has no "${key}".`,
    "Add the missing key.",
  );
}

function readRecord(data: unknown, location: FileLocation, context: Names): ReadinessRecord {
  const has = (key: string): boolean => typeof data === "object" && data !== null && Object.hasOwn(data, key);
  const find = (kind: string, requested: string, names: ReadonlyMap<string, string>): string => {
    const match = names.get(requested.toLowerCase());
    if (match !== undefined) return match;
    throw new FileError(
      location,
      `fieldbook.yaml has no ${kind} "${requested}".`,
      suggestNames(requested, names.values()),
    );
  };
  const rejectFuture = (at: Timestamp | undefined): void => {
    // Allow one day for time zones ahead of UTC.
    if (at === undefined || context.today === undefined || at < context.today + msPerDay) return;
    throw new FileError(location, "The record is dated in the future.", 'Correct "at".');
  };
  if (has("expires")) {
    const { service, generated, what, expires } = parse(schemas.expiry, data, location);
    return {
      kind: "expiry",
      service: find("service", service, context.services),
      generated,
      what,
      until: expires,
      location,
    };
  }
  if (has("waived")) {
    const { waived: reason, ...waiver } = parse(schemas.waiver, data, location);
    rejectFuture(waiver.at);
    if (waiver.at !== undefined && waiver.until < startOfDay(waiver.at)) {
      throw new FileError(location, "The waiver ends before it starts.", 'Correct "at" or "until".');
    }
    const service = find("service", waiver.service, context.services);
    return {
      ...waiver,
      kind: "waiver",
      at: waiver.at,
      service,
      item: find("item", waiver.item, context.items),
      reason,
      location,
    };
  }
  if (has("day") && !has("item")) {
    const restore = parse(schemas.restore, data, location);
    rejectFuture(restore.day);
    return toRestoreRecord(restore, find("service", restore.service, context.services), location);
  }
  const signOff = parse(schemas.signed, data, location);
  rejectFuture(signOff.at);
  const service = find("service", signOff.service, context.services);
  return {
    ...signOff,
    kind: "signed",
    note: signOff.note,
    link: signOff.link,
    service,
    item: find("item", signOff.item, context.items),
    location,
  };
}

/** Converts a restore log entry to a sign-off. Restoring zero tables counts as a failure. */
function toRestoreRecord(
  { day, result, minutes, tables, generated }: v.InferOutput<typeof schemas.restore>,
  service: string,
  location: FileLocation,
): SignOffRecord {
  const isPassed = passedValues.some((word) => word === result) && tables !== 0;
  const counts = [
    ...(minutes === undefined ? [] : [formatCount(minutes, "minute")]),
    ...(tables === undefined ? [] : [formatCount(tables, "table")]),
  ];
  return {
    kind: "signed",
    item: restoreItem,
    service,
    result: isPassed ? "passed" : "failed",
    at: day,
    by: "restore log",
    note: counts.length === 0 ? undefined : counts.join(", "),
    link: undefined,
    generated,
    location,
  };
}
