import type { Cohort, FieldCondition, FieldValues } from "../graph/request-fields.ts";
import { listOf } from "./collections.ts";
import { checkSumsToOne } from "./cross-field-checks.ts";
import { join, object, optional, required } from "./fields.ts";
import type { Reader } from "./parse-context.ts";
import { describeNode } from "./parse-context.ts";
import { count, fraction, text } from "./quantities.ts";

export const fieldText = text(200);

/** Reads a map whose keys are arbitrary text, unlike the names of services and sources. */
function textMap<Value>(expects: string, example: string, value: Reader<Value>): Reader<Record<string, Value>> {
  return {
    expects,
    takesMap: true,
    read(node, path, context) {
      context.recordPosition(path, node.at);
      if (node.kind !== "map" || node.entries.length === 0) {
        const got = node.kind === "map" ? "an empty map" : describeNode(node);
        return context.reject(node.at, path, `Expected ${expects}; got ${got}.`, `For example, write ${example}.`);
      }
      const entries = node.entries.map(({ key, keyAt, value: valueNode }) => {
        const keyPath = join(path, key);
        context.recordPosition(keyPath, keyAt);
        const name = fieldText.read({ kind: "scalar", text: key, at: keyAt }, keyPath, context);
        if (key in Object.prototype) context.reject(keyAt, keyPath, `"${key}" is a reserved name.`, "Rename it.");
        return [key, name === undefined ? undefined : value.read(valueNode, keyPath, context)] as const;
      });
      if (entries.some(([, parsed]) => parsed === undefined)) return undefined;
      return Object.fromEntries(entries) as Record<string, Value>;
    },
  };
}

/** Unlike in other lists, a comma is part of the value. */
const oneOrMore: Reader<string | readonly string[]> = {
  expects: "a value or a list of values",
  read: (node, path, context) => (node.kind === "list" ? listOf(fieldText) : fieldText).read(node, path, context),
};

const shares = textMap("a map from values to percentages", "{ ios: 30%, android: 70% }", fraction());

const fieldValues: Reader<FieldValues> = {
  expects: "a value, a list of values, or a map from values to percentages",
  read(node, path, context) {
    if (node.kind !== "map") return oneOrMore.read(node, path, context);
    const parsed = shares.read(node, path, context);
    if (parsed !== undefined) checkSumsToOne(context, path, Object.values(parsed));
    return parsed;
  },
};

const condition: Reader<FieldCondition> = textMap(
  "a map from field names to a value or a list of values",
  "{ platform: ios }",
  oneOrMore,
);

export const when = optional(condition, "Limits it to requests with these field values.", "all requests");

export const cohort = object<Cohort>({
  name: "a cohort",
  fields: {
    clients: required(count(1, 1_000_000), "Number of clients. All of a source's clients are equally active."),
    fields: required(
      textMap(`a map from field names to ${fieldValues.expects}`, "{ platform: [ios, android] }", fieldValues),
      "Each field's values. A client draws one of them and keeps it.",
    ),
  },
});
