/** The fields of one request, such as `{ firmware: "7.2" }`. Names and values are arbitrary text. */
export type RequestFields = Readonly<Record<string, string>>;

/** A filter on requests. Every field must have the given value, or one of the listed values. */
export type FieldCondition = Readonly<Record<string, string | readonly string[]>>;

/** One value, a list of equally likely values, or the fraction of clients that have each value. */
export type FieldValues = string | readonly string[] | Readonly<Record<string, number>>;

/** Similar clients. Each draws its fields independently, so use several cohorts to correlate fields. */
export interface Cohort {
  readonly clients: number;
  readonly fields: Readonly<Record<string, FieldValues>>;
}

/** Reports whether a request meets a condition. A request without fields meets none. */
export function matchesCondition(fields: RequestFields | undefined, condition: FieldCondition): boolean {
  if (fields === undefined) return false;
  for (const name in condition) {
    const wanted = condition[name]!;
    if (typeof wanted === "string" ? fields[name] !== wanted : !wanted.includes(fields[name]!)) return false;
  }
  return true;
}

const isList = (values: FieldValues): values is readonly string[] => Array.isArray(values);

/** Returns each of a field's values with the fraction of clients that have it. */
export function listValueShares(values: FieldValues): readonly (readonly [value: string, share: number])[] {
  if (typeof values === "string") return [[values, 1]];
  return isList(values) ? values.map((value) => [value, 1 / values.length]) : Object.entries(values);
}

/** Describes a condition, as in "firmware is 7.2 and model is A or B". */
export const describeCondition = (condition: FieldCondition): string =>
  Object.entries(condition)
    .map(([name, wanted]) => `${name} is ${[wanted].flat().join(" or ")}`)
    .join(" and ");
