// Finds the other files that a module's source refers to. A reference too many only makes a suite run more often, so
// an expression that can't be evaluated counts as the whole directory that it starts from.
import { dirname, join } from "node:path";
import { parseSync, Visitor } from "rolldown/utils";
import type { ESTree } from "rolldown/utils";

/** A module's references. Paths are relative to the project's root, which is ".". */
export interface References {
  /** The specifiers of its static imports and re-exports, except those of types. */
  readonly imports: readonly string[];
  /** The files and directories that it locates from its own path or from a base directory. */
  readonly paths: readonly string[];
  /** Every other string, template, and regular expression, including the specifiers of dynamic imports. */
  readonly strings: readonly string[];
}

/**
 * Maps the name of each variable that shares a directory between modules to that directory.
 *
 * @example
 * { bookDir: "book" } // join(bookDir, "answers", name) refers to book/answers
 */
export type BaseDirs = Readonly<Record<string, string>>;

type Node = ESTree.Node;

/** Returns a string's value, or the directory that a template starts with, such as "a/" for `a/b-${c}.sh`. */
function readKnownPart(node: Node | undefined): string {
  if (node?.type === "Literal" && typeof node.value === "string") return node.value;
  if (node?.type !== "TemplateLiteral") return "";
  const start = node.quasis[0]!.value.raw;
  return node.expressions.length === 0 ? start : start.slice(0, start.lastIndexOf("/") + 1);
}

/** Joins path segments, up to the first one that's only known at run time. */
function joinKnownParts(base: string, segments: readonly Node[]): string {
  const firstUnknown = segments.findIndex(({ type }) => type !== "Literal");
  const known = firstUnknown === -1 ? segments : segments.slice(0, firstUnknown + 1);
  return join(base, ...known.map(readKnownPart)).replace(/\/$/, "");
}

const getMetaProperty = (node: Node | undefined): string | undefined =>
  node?.type === "MemberExpression" && node.object.type === "MetaProperty" && node.property.type === "Identifier"
    ? node.property.name
    : undefined;

const getCalleeName = ({ callee }: ESTree.CallExpression | ESTree.NewExpression): string | undefined => {
  const name = callee.type === "MemberExpression" ? callee.property : callee;
  return name.type === "Identifier" ? name.name : undefined;
};

/** Uses of `import.meta.url` that load modules by their specifiers, which `strings` already has. */
const moduleLoaders = new Set(["createRequire", "register"]);

/** @throws SyntaxError if the module doesn't parse */
export function findReferences(file: string, text: string, baseDirs: BaseDirs): References {
  const { program, errors } = parseSync(file, text);
  if (errors.length > 0) throw new SyntaxError(`${file}: ${errors[0]!.message}`);
  const found = { imports: [] as string[], paths: [] as string[], strings: [] as string[] };
  // A parent is visited before its children, and lists the ones that it has accounted for.
  const handled = new Set<Node>();
  // Variables aren't evaluated, so `join(dir, "..")` could lead anywhere above one of the module's paths.
  let mayGoUp = false;

  function getBaseDir(node: Node | undefined): string | undefined {
    if (node?.type === "Identifier") return Object.hasOwn(baseDirs, node.name) ? baseDirs[node.name] : undefined;
    return ["url", "dirname", "filename"].includes(getMetaProperty(node) ?? "") ? dirname(file) : undefined;
  }
  function addPath(base: Node | undefined, segments: readonly Node[]): void {
    const dir = getBaseDir(base);
    if (dir === undefined || handled.has(base!)) return;
    found.paths.push(joinKnownParts(dir, segments));
    for (const node of [base!, ...segments]) handled.add(node);
  }
  function addJoin([first, ...rest]: readonly Node[]): void {
    if (getBaseDir(first) !== undefined) addPath(first, rest);
    else if (first?.type === "Literal") found.strings.push(joinKnownParts("", [first, ...rest]));
    else if (rest.some((segment) => readKnownPart(segment).startsWith(".."))) mayGoUp = true;
  }
  function addImport({ source }: { readonly source: ESTree.StringLiteral | null }, kind: string | undefined): void {
    if (source === null) return;
    handled.add(source);
    if (kind !== "type") found.imports.push(source.value);
  }

  new Visitor({
    ImportDeclaration: (node) => addImport(node, node.importKind),
    ExportNamedDeclaration: (node) => addImport(node, node.exportKind),
    ExportAllDeclaration: (node) => addImport(node, node.exportKind),
    TSImportType: (node) => addImport(node, "type"),
    ImportSpecifier({ imported, local }) {
      // A base directory that's imported under another name can't be followed, so all of its files count.
      if (imported.start === local.start) handled.add(imported).add(local);
    },
    ExportSpecifier({ local, exported }) {
      if (local.start === exported.start) handled.add(local).add(exported);
    },
    NewExpression(node) {
      if (getCalleeName(node) === "URL") addPath(node.arguments[1], node.arguments.slice(0, 1));
    },
    CallExpression(node) {
      const [first] = node.arguments;
      const name = getCalleeName(node) ?? "";
      if (name === "join" || name === "resolve") addJoin(node.arguments);
      else if (name === "dirname" && getBaseDir(first) !== undefined) mayGoUp = true;
      // An event's name, such as "data", isn't a file or a command.
      else if (name === "on" || name === "once") handled.add(first!);
      else if (moduleLoaders.has(name))
        for (const argument of node.arguments.filter(getMetaProperty)) handled.add(argument);
      else addPath(node.callee, node.arguments);
    },
    ImportExpression({ source }) {
      if (source.type === "Literal") return;
      const dir = readKnownPart(source);
      if (dir.startsWith(".")) found.paths.push(joinKnownParts(dirname(file), [source]));
    },
    Identifier: (node) => addPath(node, []),
    MemberExpression: (node) => addPath(node, []),
    Literal(node) {
      if (handled.has(node)) return;
      if (typeof node.value === "string") found.strings.push(node.value);
      else if ("regex" in node) found.strings.push(node.regex.pattern);
    },
    TemplateLiteral(node) {
      if (!handled.has(node)) found.strings.push(...node.quasis.map(({ value }) => value.cooked ?? value.raw));
    },
  }).visit(program);
  return mayGoUp && found.paths.length > 0 ? { ...found, paths: [...found.paths, "."] } : found;
}
