import { isUserError } from "@fieldbook/kernel";
import type { Reader, ParseContext, YamlNode } from "@fieldbook/load/declare";
import { join } from "@fieldbook/load/declare";
import type { Node } from "yaml";
import { isScalar, LineCounter, parseDocument, visit } from "yaml";

/** Runs a parser and records its error at a position in the file. */
function attempt<Value>(
  parse: () => Value,
  at: YamlNode["at"],
  path: string,
  context: ParseContext,
): Value | undefined {
  try {
    return parse();
  } catch (error) {
    if (!isUserError(error)) throw error;
    const [, problem = error.message, fix = ""] = /^(.*\.) ([A-Z].*)$/s.exec(error.message) ?? [];
    return context.reject(at, path, problem, fix);
  }
}

/** Creates a reader for a scalar. */
export function createScalarReader<Value>(expects: string, parse: (text: string) => Value): Reader<Value> {
  return {
    expects,
    read(node, path, context) {
      if (node.kind === "scalar") return attempt(() => parse(node.text), node.at, path, context);
      return context.reject(node.at, path, `Expected ${expects}.`, "Use one value, in quotes if it has { or [.");
    },
  };
}

/** Creates a reader for a map whose keys are arbitrary strings, such as header names. */
export function mapOf<Value>(parseKey: (key: string) => unknown, item: Reader<Value>): Reader<Record<string, Value>> {
  return {
    expects: "a map",
    takesMap: true,
    read(node, path, context) {
      context.recordPosition(path, node.at);
      if (node.kind !== "map") return context.reject(node.at, path, "Expected a map.", "Use one key: value per line.");
      const entries = node.entries.map(({ key, keyAt, value }) => {
        const isValid = attempt(() => parseKey(key), keyAt, join(path, key), context) !== undefined;
        context.recordPosition(join(path, key), keyAt);
        return [key, isValid ? item.read(value, join(path, key), context) : undefined] as const;
      });
      if (entries.some(([, value]) => value === undefined)) return undefined;
      return Object.fromEntries(entries) as Record<string, Value>;
    },
  };
}

/** Creates a reader for text whose whitespace matters, such as a file's final newline. Other readers trim scalars. */
export const verbatim = (json: Reader<unknown>): Reader<string> => ({
  expects: "a string",
  read(node, path, context) {
    const value = node.kind === "scalar" ? json.read(node, path, context) : undefined;
    return typeof value === "string" ? value : createScalarReader("a string", String).read(node, path, context);
  },
});

/** Accepts a single item in place of a list. */
export const oneOrMore = <Item>(list: Reader<readonly Item[]>): Reader<readonly Item[]> => ({
  ...list,
  read: (node, path, context) =>
    list.read(node.kind === "list" ? node : { kind: "list", items: [node], at: node.at }, path, context),
});

/** Creates a reader for JSON values. Other readers see every scalar as a string, but here 5 and "5" differ. */
export function createJsonReader(text: string): Reader<unknown> {
  const lines = new LineCounter();
  const document = parseDocument(text, { lineCounter: lines, merge: true });
  const values = new Map<string, Node>();
  visit(document, {
    Node(key, node) {
      const { line, col } = lines.linePos(node.range?.[0] ?? 0);
      // parseYaml places a quoted or block string one column after its opening character.
      const column = isScalar(node) && node.type !== "PLAIN" ? col + 1 : col;
      if (key !== "key") values.set(`${line}:${column}`, node);
    },
  });
  return {
    expects: "a JSON value",
    takesMap: true,
    read(node, path, context) {
      if (node.kind === "nothing") return null;
      const value = values.get(`${node.at.line}:${node.at.column}`);
      if (value !== undefined) return value.toJS(document) as unknown;
      return context.reject(node.at, path, "This value can't be converted to JSON.", "Write it without anchors.");
    },
  };
}
