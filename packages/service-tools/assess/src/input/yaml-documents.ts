import { toSingleLine } from "@fieldbook/kernel/printable";
import { parseWithinDepth, plainDataOf } from "@fieldbook/input";
import { FileError } from "@fieldbook/kernel";
import type { FileLocation } from "@fieldbook/kernel";
import { isNode, LineCounter, parseAllDocuments, Scalar } from "yaml";
import type { Document, Tags, YAMLMap } from "yaml";

export type Data = Readonly<Record<string, unknown>>;

const isData = (value: unknown): value is Data => typeof value === "object" && value !== null && !Array.isArray(value);
export const asData = (value: unknown): Data => (isData(value) ? value : {});
export const asList = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
export const asText = (value: unknown): string => (typeof value === "string" ? toSingleLine(value) : "");

export type Keys = readonly (string | number)[];
export type Locate = (keys: Keys) => FileLocation;

/** A document in a YAML file, with a lookup for each value's line number. */
export interface YamlDocument {
  readonly data: Data;
  readonly locate: Locate;
}

/** Unwraps a top-level sequence, and the `List` that `kubectl get -o yaml` prints. */
function unwrapLists(value: unknown, locate: Locate): readonly YamlDocument[] {
  if (Array.isArray(value))
    return value.flatMap((item, index) => unwrapLists(item, (keys) => locate([index, ...keys])));
  if (!isData(value)) return [];
  const isList = asText(value["kind"]).endsWith("List") && Array.isArray(value["items"]);
  return isList ? unwrapLists(value["items"], (keys) => locate(["items", ...keys])) : [{ data: value, locate }];
}

/** Compose's merge tags, read as their equivalents in a Kubernetes patch: null, and `$patch: replace`. */
const composeTags: Tags = [
  { tag: "!reset", resolve: () => null },
  { tag: "!reset", collection: "map", resolve: () => new Scalar(null) },
  { tag: "!reset", collection: "seq", resolve: () => new Scalar(null) },
  {
    tag: "!override",
    collection: "map",
    resolve: (map) => {
      (map as YAMLMap).set("$patch", "replace");
      return map;
    },
  },
];

/**
 * Parses a multi-document YAML file. Each object in a list counts as a document, and scalars are skipped.
 *
 * @throws FileError with the invalid line.
 */
export function readDocuments(text: string, path: string): readonly YamlDocument[] {
  const lines = new LineCounter();
  // A Helm template can happen to be valid YAML, and the parser would log a warning for every placeholder.
  const options = { lineCounter: lines, prettyErrors: false, logLevel: "error", customTags: composeTags } as const;
  const documents = parseWithinDepth(
    () => parseAllDocuments(text, options) as readonly Document[],
    (offset, problem, hint) => {
      throw new FileError({ path, line: lines.linePos(offset).line }, problem, hint);
    },
  );
  return documents.flatMap((document) => {
    const [error] = document.errors;
    if (error !== undefined) {
      const location = { path, line: lines.linePos(error.pos[0]).line };
      throw new FileError(location, `This isn't valid YAML: ${error.message}.`, "Fix the line, or quote the text.");
    }
    const locate = (keys: Keys): FileLocation => {
      const node: unknown = document.getIn(keys, true);
      const start = isNode(node) ? node.range?.[0] : document.range?.[0];
      return { path, line: lines.linePos(start ?? 0).line };
    };
    const data = plainDataOf(document, (offset) => ({ path, line: lines.linePos(offset).line }));
    return unwrapLists(data, locate);
  });
}
