import type { Document, Node, YAMLMap } from "yaml";
import { isCollection, isMap, isNode, isScalar, isSeq, parseDocument, visit } from "yaml";

/** A path and its new value. Calls are addressed as in `listCallSites`, and `undefined` removes the key. */
export type Edit = readonly [path: string, value: unknown];

/** The key that a single value stands for, as in `queue: 100`. For a call, it's `to`. */
const shorthandKeys: Readonly<Record<string, string>> = {
  queue: "bound",
  budget: "share",
  pool: "size",
  keys: "count",
  hedge: "after",
  retry: "attempts",
  healthCheck: "unhealthyAfter",
};

/** Steps can be written with their kind as the key, as in `parallel: [a, b]`. */
const stepKinds: Readonly<Record<string, readonly string[]>> = { call: ["fan-out"], calls: ["parallel", "one-of"] };

/** Parses a file and expands its anchors and merge keys, so that an edit changes only one place. */
function openDocument(text: string): Document {
  const parsed: Document = parseDocument(text);
  visit(parsed, { Alias: (_key, alias) => alias.resolve(parsed)?.clone() as Node });
  visit(parsed, {
    Value(_key, node) {
      delete node.anchor;
      while (isMap(node) && node.has("<<")) {
        const merged: unknown = node.get("<<", true);
        node.delete("<<");
        const pairs = (isSeq(merged) ? merged.items : [merged]).flatMap((from) => (from as YAMLMap).items);
        for (const pair of pairs) if (!node.has(pair.key)) node.add(pair);
      }
    },
  });
  return parsed;
}

/** Finds the collection and key that hold one part of a path, whichever way the step is written. */
function locate(parent: YAMLMap, part: string): readonly [YAMLMap, string] {
  if (!Object.hasOwn(stepKinds, part) || !isMap(parent)) return [parent, part];
  const key = [part, ...stepKinds[part]!].find((name) => parent.has(name)) ?? part;
  const inner: unknown = parent.get(key, true);
  return isMap(inner) && inner.has(part) ? [inner, part] : [parent, key];
}

/** Sets a key and keeps the old value's comment, unless that comment marked the value as a guess. */
function replace(parent: YAMLMap, key: string, value: Node): void {
  const old: unknown = parent.get(key, true);
  if (isNode(old) && old.comment?.trim().startsWith("guessed") === false) value.comment ??= old.comment;
  // A comment needs its own line, which a one-line map doesn't have.
  if (isMap(value) && value.items.some((pair) => isScalar(pair.value) && pair.value.comment)) value.flow = false;
  parent.set(key, value);
}

function applyEdit(parsed: Document, [path, value]: Edit): void {
  const parts = path.match(/[^.[\]]+/g) ?? [];
  let node = parsed.contents as YAMLMap;
  for (const [depth, part] of parts.entries()) {
    // The second part is a name, which could be any word.
    const [parent, key] = depth < 2 ? [node, part] : locate(node, part);
    if (depth === parts.length - 1) {
      if (value === undefined) parent.delete(key);
      else replace(parent, key, parsed.createNode(value, { flow: depth > 1 && !path.endsWith("]") }));
      return;
    }
    const old: unknown = parent.get(key, true);
    if (!isCollection(old)) {
      const expanded =
        isScalar(old) && old.value !== null && typeof old.value !== "boolean"
          ? { [shorthandKeys[part] ?? "to"]: old.value }
          : {};
      const created = parsed.createNode(expanded, { flow: depth > 0 });
      if (isScalar(old)) created.comment = old.comment;
      parent.set(key, created);
    }
    node = parent.get(key, true) as unknown as YAMLMap;
  }
}

/** Applies edits to a graph file, keeping its comments and key order. */
export function applyEdits(text: string, edits: readonly Edit[]): string {
  const parsed = openDocument(text);
  for (const edit of edits) applyEdit(parsed, edit);
  return parsed.toString({ lineWidth: 120 });
}
