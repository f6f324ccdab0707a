import { UserError } from "@fieldbook/kernel";
import type { Position } from "./declaration-error.ts";
import { suggest } from "./nearest-name.ts";
import type { MapEntry, YamlNode } from "./yaml-tree.ts";
import { parseYaml } from "./yaml-tree.ts";

/** An edit that sets a value or removes a key before parsing. Paths follow the file as written. */
export type DeclarationEdit =
  | { readonly kind: "set"; readonly path: string; readonly value: string }
  | { readonly kind: "without"; readonly path: string };

/** An edit that doesn't match the file. The message gives the location and a fix. */
class EditError extends UserError {
  override readonly name = "EditError";
}

/**
 * Returns the tree with an edit applied at a path such as `services.shop.steps[1].call.timeout`. A new key can be set
 * if its parent map exists.
 *
 * @throws EditError
 */
export function applyEdit(tree: YamlNode, edit: DeclarationEdit): YamlNode {
  const steps = parsePath(edit.path);
  if (edit.kind === "without") return editNode(tree, steps, 0, edit, undefined);
  const value = parseYaml(edit.value);
  if (!("tree" in value)) {
    const problem = value[0]!;
    throw new EditError(`The value of ${edit.path} isn't valid YAML: ${problem.message} ${problem.hint}`);
  }
  return editNode(tree, steps, 0, edit, markAsEdited(value.tree, edit.path));
}

/** Marks a tree as coming from an edit, so that errors don't point at a line in the file. */
function markAsEdited<Tree extends YamlNode>(node: Tree, path: string): Tree {
  const at = { ...node.at, setAt: path };
  if (node.kind === "list") return { ...node, at, items: node.items.map((item) => markAsEdited(item, path)) };
  if (node.kind !== "map") return { ...node, at };
  const entries = node.entries.map(({ key, keyAt, value }) => ({
    key,
    keyAt: { ...keyAt, setAt: path },
    value: markAsEdited(value, path),
  }));
  return { ...node, at, entries };
}

type PathStep = string | number;

/** Splits a path, so that "steps[1].call" becomes "steps", 1, "call". */
function parsePath(path: string): readonly PathStep[] {
  const steps: PathStep[] = [];
  for (const part of path.split(".")) {
    const match = /^([^[\]]+)((?:\[\d+\])*)$/.exec(part);
    if (match === null) {
      throw new EditError(
        `"${path}" isn't a valid path. Separate keys with dots, and put list indexes in brackets: services.shop.steps[0].`,
      );
    }
    steps.push(match[1]!, ...[...match[2]!.matchAll(/\d+/g)].map(([digits]) => Number(digits)));
  }
  return steps;
}

function editNode(
  node: YamlNode,
  steps: readonly PathStep[],
  depth: number,
  edit: DeclarationEdit,
  value: YamlNode | undefined,
): YamlNode {
  const step = steps[depth]!;
  const isLast = depth === steps.length - 1;
  const location = depth === 0 ? "the file" : formatPath(steps.slice(0, depth));
  if (node.kind === "list" && typeof step === "number") {
    const item = node.items[step];
    if (item === undefined) {
      throw new EditError(`${edit.path}: ${location} has ${node.items.length} entries; the first is [0].`);
    }
    const next = isLast ? value : editNode(item, steps, depth + 1, edit, value);
    return {
      ...node,
      items: node.items.flatMap((other) => (other === item ? (next === undefined ? [] : [next]) : [other])),
    };
  }
  if (node.kind === "map" && typeof step === "string") {
    const entry = node.entries.find(({ key }) => key === step);
    const keys = node.entries.map(({ key }) => key);
    if (entry === undefined && (!isLast || value === undefined)) {
      throw new EditError(`${edit.path}: ${location} has no key "${step}". ${suggest(step, keys)}`);
    }
    const next = isLast ? value : editNode(entry!.value, steps, depth + 1, edit, value);
    return { ...node, entries: withEntry(node.entries, entry, step, next, node.at) };
  }
  if (node.kind === "scalar") {
    const example = `${location}={ …: ${node.text}, ${step}: … }`;
    throw new EditError(`${edit.path}: ${location} is a single value ("${node.text}"). Set it as a map: ${example}.`);
  }
  const hint = node.kind === "list" ? `Choose an entry: ${location}[0].` : "Specify one of its keys.";
  throw new EditError(`${edit.path}: ${location} is ${node.kind === "list" ? "a list" : "a map"}. ${hint}`);
}

function withEntry(
  entries: readonly MapEntry[],
  entry: MapEntry | undefined,
  key: string,
  value: YamlNode | undefined,
  at: Position,
): readonly MapEntry[] {
  if (entry === undefined) return value === undefined ? entries : [...entries, { key, keyAt: at, value }];
  return entries.flatMap((other) => {
    if (other !== entry) return [other];
    return value === undefined ? [] : [{ ...other, value }];
  });
}

const formatPath = (steps: readonly PathStep[]): string =>
  steps.map((step, index) => (typeof step === "number" ? `[${step}]` : index === 0 ? step : `.${step}`)).join("");
