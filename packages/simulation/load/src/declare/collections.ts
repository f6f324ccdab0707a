import { join } from "./fields.ts";
import type { Position } from "./declaration-error.ts";
import type { Reader } from "./parse-context.ts";
import { describeNode } from "./parse-context.ts";
import type { YamlNode } from "./yaml-tree.ts";

/** Reads a list of at least `min` values. A comma-separated string counts as a list. */
export function listOf<Item>(item: Reader<Item>, min = 1): Reader<readonly Item[]> {
  const expects = `a list where each item is ${item.expects}`;
  return {
    expects,
    parts: { before: "a list where each item is", item },
    read(node, path, context) {
      context.recordPosition(path, node.at);
      const items = toItems(node, item.takesMap === true);
      if (items === undefined) {
        const hint = "Use [first, second], or one line starting with - for each item.";
        return context.reject(node.at, path, `Expected ${expects}; got ${describeNode(node)}.`, hint);
      }
      if (items.length < min) {
        const message = `The list has ${items.length} values; it needs at least ${min}.`;
        return context.reject(node.at, path, message, `Add ${item.expects}.`);
      }
      const values = items.map((value, index) => item.read(value, `${path}[${index}]`, context));
      return values.some((value) => value === undefined) ? undefined : (values as Item[]);
    },
  };
}

function toItems(node: YamlNode, takesMap: boolean): readonly YamlNode[] | undefined {
  if (node.kind === "list") return node.items;
  if (node.kind !== "scalar" || takesMap) return undefined;
  let column = node.at.column;
  return node.text.split(",").map((part): YamlNode => {
    const at = { ...node.at, column: column + part.length - part.trimStart().length };
    column += part.length + 1;
    return { kind: "scalar", text: part.trim(), at };
  });
}

/** Reads exactly two values. */
export function pairOf<Item>(item: Reader<Item>): Reader<readonly [Item, Item]> {
  const list = listOf(item, 2);
  return {
    expects: `two values, each ${item.expects}`,
    parts: { before: "two values, each", item },
    read(node, path, context) {
      const values = list.read(node, path, context);
      if (values === undefined) return undefined;
      const [a, b, ...more] = values;
      if (a !== undefined && b !== undefined && more.length === 0) return [a, b];
      return context.reject(node.at, path, `Expected two values; got ${values.length}.`, "Use exactly two.");
    },
  };
}

const namePattern = /^[A-Za-z][A-Za-z0-9_-]{0,62}$/;

/** Returns why a string isn't a valid name, or `undefined` if it is. Graphs built in TypeScript can use any name. */
function validateName(name: string, { line }: Position): readonly [message: string, hint: string] | undefined {
  if (line > 0 && !namePattern.test(name)) {
    return [
      `"${name}" isn't a valid name.`,
      "Names start with a letter and contain letters, digits, -, and _; at most 63 characters.",
    ];
  }
  // These would collide with properties of Object.prototype.
  if (name in Object.prototype) return [`"${name}" is a reserved name.`, `Use ${name}-service or another name.`];
  return undefined;
}

/** Reads a map with user-chosen names and at least `min` entries. */
export function recordOf<Value>(
  itemName: string,
  value: Reader<Value>,
  min: 0 | 1 = 1,
): Reader<Readonly<Record<string, Value>>> {
  const expects = `a map from names to ${itemName}`;
  return {
    expects,
    parts: { before: "a map from names to", item: value },
    takesMap: true,
    read(node, path, context) {
      context.recordPosition(path, node.at);
      if (node.kind !== "map" || node.entries.length < min) {
        const hint = `Write a name and a colon, followed by ${value.expects}.`;
        const got = node.kind === "map" ? "an empty map" : describeNode(node);
        return context.reject(node.at, path, `Expected ${expects}; got ${got}.`, hint);
      }
      const entries = node.entries.map(({ key, keyAt, value: valueNode }) => {
        const problem = validateName(key, keyAt);
        if (problem !== undefined) context.reject(keyAt, join(path, key), ...problem);
        context.recordPosition(join(path, key), keyAt);
        return [key, value.read(valueNode, join(path, key), context)] as const;
      });
      if (entries.some(([, parsed]) => parsed === undefined)) return undefined;
      return Object.fromEntries(entries) as Record<string, Value>;
    },
  };
}

/** Allows an empty value in place of a map, such as a zone with no settings. */
export function orEmpty<Value>(reader: Reader<Value>, fallback: Value): Reader<Value> {
  return {
    ...reader,
    read: (node, path, context) => (node.kind === "nothing" ? fallback : reader.read(node, path, context)),
  };
}

/** Allows one keyword in addition to what `reader` accepts, such as `mser-5` or a duration. */
export function orKeyword<const Word extends string, Value>(
  keyword: Word,
  reader: Reader<Value>,
): Reader<Word | Value> {
  const expects = `${keyword}, or ${reader.expects}`;
  return {
    ...reader,
    expects,
    read(node, path, context) {
      if (node.kind !== "scalar" || node.text !== keyword) return reader.read(node, path, context);
      context.recordPosition(path, node.at);
      return keyword;
    },
  };
}
