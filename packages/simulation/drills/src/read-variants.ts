import type { MapNode, Position, YamlNode } from "@fieldbook/load/declare";
import { DeclarationError, suggest } from "@fieldbook/load/declare";

/** Each variant is swept separately, so the limit keeps a check to a few minutes. */
const maxVariants = 12;

const variable = /\$([a-z]\w*)/gi;

/** Returns one tree per entry of `variants`, with each `$name` replaced by that entry's value. */
export function expandVariants(tree: YamlNode, file: string): readonly YamlNode[] {
  const list = tree.kind === "map" ? tree.entries.find(({ key }) => key === "variants")?.value : undefined;
  if (tree.kind !== "map" || list === undefined) return [tree];
  const reject = (at: Position, message: string, hint: string): never => {
    throw new DeclarationError([{ file, ...at, path: "variants", message, hint }]);
  };
  const maps = list.kind === "list" ? list.items.filter((item) => item.kind === "map") : [];
  if (list.kind !== "list" || maps.length !== list.items.length || maps.length === 0 || maps.length > maxVariants) {
    const hint = "Use one map of values per variant, such as [{ broken: 2 }, { broken: 5 }].";
    return reject(list.at, `Expected a list of 1 to ${maxVariants} maps.`, hint);
  }
  const rest = { ...tree, entries: tree.entries.filter(({ key }) => key !== "variants") };
  return maps.map((values, index) =>
    substitute(rest, values, (at, message, hint) => reject(at, `In variant ${index + 1}, ${message}`, hint)),
  );
}

function substitute(
  tree: YamlNode,
  { entries }: MapNode,
  reject: (at: Position, message: string, hint: string) => never,
): YamlNode {
  const names = entries.map(({ key }) => key);
  const resolveValue = (name: string, at: Position): YamlNode =>
    entries.find(({ key }) => key === name)?.value ?? reject(at, `$${name} has no value.`, suggest(name, names));
  const visit = (node: YamlNode): YamlNode => {
    if (node.kind === "nothing") return node;
    if (node.kind === "list") return { ...node, items: node.items.map(visit) };
    if (node.kind === "map") {
      return { ...node, entries: node.entries.map((entry) => ({ ...entry, value: visit(entry.value) })) };
    }
    // A variable on its own can stand for a list or a map.
    if (/^\$[a-z]\w*$/i.test(node.text)) return resolveValue(node.text.slice(1), node.at);
    const text = node.text.replaceAll(variable, (reference, name: string) => {
      const value = resolveValue(name, node.at);
      return value.kind === "scalar"
        ? value.text
        : reject(node.at, `${reference} is inside text, but it isn't a single value.`, "Make it a word or a number.");
    });
    return { ...node, text };
  };
  return visit(tree);
}
