import { findRenamedField } from "@fieldbook/kernel/internal";

export type ViolationValues = Readonly<Record<string, string | number | boolean>>;

/** A violation's identity and its message. Match on `code` and `values`, because the message can change. */
export interface Violation {
  /** Kebab-case: "two-leaders". */
  readonly code: string;
  readonly values: ViolationValues;
  readonly message: string;
}

/** Replaces each `{name}` in a template with its value. Other braces are left alone. */
export const fillTemplate = (template: string, values: ViolationValues): string =>
  template.replaceAll(/\{(\w+)\}/g, (text, name: string) =>
    Object.hasOwn(values, name) ? String(values[name]) : text,
  );

/**
 * Creates a violation for a watcher to return, or to spread into a final check's result. The trace hash covers only the
 * code and values, so rewording the message doesn't invalidate saved runs.
 *
 * @example
 * createViolation("lost-key", "{node} lost {key}.", { node: "n1", key: 7 });
 */
export const createViolation = (code: string, message: string, values: ViolationValues = {}): Violation => ({
  code,
  values,
  message: fillTemplate(message, values),
});

/** Converts a watcher's return value to the fields that runs and results have. */
export function toFinding(found: string | Violation): { readonly message: string; readonly violation?: Violation } {
  if (typeof found === "string") return { message: found };
  const problem = findRenamedField(found, { says: "message" });
  if (problem !== undefined) throw new TypeError(`the violation "${found.code}" ${problem}.`);
  return { message: found.message, violation: found };
}
