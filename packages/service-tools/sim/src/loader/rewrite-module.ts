// Node can't unload an ES module, so each one is rewritten as a function that every host calls again.
import { parse } from "acorn";
import type * as Ast from "acorn";
import { simple } from "acorn-walk";
import { analyze } from "eslint-scope";

type Edit = readonly [start: number, end: number, text: string];

interface ImportedName {
  readonly request: number;
  readonly name: string;
  readonly isReexport: boolean;
}

export interface RewrittenModule {
  /** The body of a generator function with the parameter `__sim`. It links the module, yields, then evaluates it. */
  readonly code: string;
  readonly requests: readonly string[];
  /** The indexes of the requests that are re-exported with `export *`. */
  readonly starExports: readonly number[];
  /** Each name that it imports or re-exports, with the index of its request. */
  readonly importedNames: readonly ImportedName[];
  readonly exportedNames: ReadonlySet<string>;
  /** The exported names whose bindings it declares itself. */
  readonly declaredNames: ReadonlySet<string>;
  readonly hasTopLevelAwait: boolean;
}

/** Preserves line numbers, so stack traces need no source map. */
function applyEdits(source: string, edits: Edit[]): string {
  let [result, position] = ["", 0];
  for (const [start, end, text] of edits.sort((a, b) => a[0] - b[0] || a[1] - b[1])) {
    // Skips a reference inside a statement that was removed.
    if (start < position) continue;
    result += source.slice(position, start) + text + source.slice(start, end).replaceAll(/[^\n]/g, "");
    position = end;
  }
  return result + source.slice(position);
}

const redirectImport = ({ start }: Ast.Node): Edit => [start, start, "__sim."];
const nameOf = (node: Ast.Identifier | Ast.Literal): string => ("name" in node ? node.name : String(node.value));
const quoteName = (node: Ast.Identifier | Ast.Literal): string => JSON.stringify(nameOf(node));

/** Sends a CommonJS module's `import()` calls to the host's modules. */
export function rewriteScript(source: string): string {
  // Most matches are types in doc comments, which aren't worth a parse.
  const hasCall = (line: string): boolean => /\bimport\s*\(/.test(line) && !/^\s*(\*|\/\*\*.*\*\/\s*$)/.test(line);
  if (!source.includes("import") || !source.split("\n").some(hasCall)) return source;
  const edits: Edit[] = [];
  const program = parse(source, { ecmaVersion: "latest", allowReturnOutsideFunction: true });
  simple(program, { ImportExpression: (node) => void edits.push(redirectImport(node)) });
  return applyEdits(source, edits);
}

class Rewriter {
  readonly edits: Edit[] = [];
  readonly requests: string[] = [];
  readonly starExports: number[] = [];
  readonly importedNames: ImportedName[] = [];
  /** The expression that reads each imported binding. */
  readonly imports = new Map<string, string>();
  /** Quoted export names, each with a local name or an expression. */
  readonly exports = new Map<string, string>();

  #link({ value }: Ast.Literal): string {
    return `__sim${this.requests.push(String(value)) - 1}`;
  }

  #expect(name: string, isReexport: boolean): void {
    this.importedNames.push({ request: this.requests.length - 1, name, isReexport });
  }

  visit(node: Ast.Program["body"][number], source: string, listNames: (node: Ast.Node) => string[]): void {
    let { end } = node;
    if (node.type === "ImportDeclaration") {
      const namespace = this.#link(node.source);
      for (const item of node.specifiers) {
        const member = item.type === "ImportSpecifier" ? `[${quoteName(item.imported)}]` : ".default";
        this.imports.set(item.local.name, item.type === "ImportNamespaceSpecifier" ? namespace : namespace + member);
        if (item.type === "ImportNamespaceSpecifier") continue;
        this.#expect(item.type === "ImportSpecifier" ? nameOf(item.imported) : "default", false);
      }
    } else if (node.type === "ExportAllDeclaration") {
      const namespace = this.#link(node.source);
      if (node.exported) this.exports.set(quoteName(node.exported), namespace);
      else this.starExports.push(this.requests.length - 1);
    } else if (node.type === "ExportNamedDeclaration") {
      const namespace = node.source && this.#link(node.source);
      for (const { local, exported } of node.specifiers) {
        if (namespace) this.#expect(nameOf(local), true);
        this.exports.set(
          quoteName(exported),
          namespace ? `${namespace}[${quoteName(local)}]` : (local as Ast.Identifier).name,
        );
      }
      for (const name of node.declaration ? listNames(node.declaration) : []) this.exports.set(`"${name}"`, name);
      end = node.declaration?.start ?? end;
    } else return node.type === "ExportDefaultDeclaration" ? this.#visitDefault(node, source) : undefined;
    this.edits.push([node.start, end, ";"]);
  }

  #visitDefault({ start, end, declaration }: Ast.ExportDefaultDeclaration, source: string): void {
    const isFunction = declaration.type === "FunctionDeclaration";
    const name = isFunction || declaration.type === "ClassDeclaration" ? declaration.id?.name : undefined;
    this.exports.set('"default"', name ?? "_default$");
    if (name === undefined && !isFunction) {
      this.edits.push(
        [start, source.indexOf("default", start) + "default".length, ";const _default$ ="],
        [end, end, ";"],
      );
      return;
    }
    this.edits.push([start, declaration.start, ";"]);
    // An anonymous function needs a name to stay hoisted.
    const parameters = source.indexOf("(", declaration.start);
    if (name === undefined) this.edits.push([parameters, parameters, " _default$"]);
  }
}

export function rewriteModule(source: string): RewrittenModule {
  const program = parse(source, { ecmaVersion: "latest", sourceType: "module", ranges: true });
  const scopes = analyze(program as never, {
    ecmaVersion: 2022,
    sourceType: "module",
    ignoreEval: true,
    fallback: "iteration",
  });
  const moduleScope = scopes.scopes.find(({ type }) => type === "module")!;
  const listNames = (node: Ast.Node): string[] =>
    scopes.getDeclaredVariables(node as never).flatMap(({ scope, name }) => (scope === moduleScope ? name : []));
  const rewriter = new Rewriter();
  for (const node of program.body) rewriter.visit(node, source, listNames);
  const { edits, imports, exports, requests, starExports, importedNames } = rewriter;
  const [callees, shorthands] = [new Set<Ast.Node>(), new Set<Ast.Node>()];
  let awaits: number[] = [];
  simple(program, {
    CallExpression: ({ callee }) => void callees.add(callee),
    Property: ({ shorthand, value }) => void (shorthand && shorthands.add(value)),
    ImportExpression: (node) => void edits.push(redirectImport(node)),
    MetaProperty: ({ meta, start, end }) => void (meta.name === "import" && edits.push([start, end, "__sim.meta"])),
    AwaitExpression: ({ start }) => void awaits.push(start),
    ForOfStatement: (node) => void (node.await && awaits.push(node.start)),
    VariableDeclaration: ({ kind, start }) => void (kind === "await using" && awaits.push(start)),
    // Children are visited first, so this drops the awaits inside the function.
    Function: ({ start, end }) => void (awaits = awaits.filter((position) => position < start || position >= end)),
  });
  for (const [name, access] of imports) {
    for (const { identifier } of moduleScope.set.get(name)!.references) {
      const node = identifier as Ast.Identifier;
      // `(0, f)()` would also drop `this`, but it would continue a previous line that has no semicolon.
      const text = callees.has(node) ? `__sim.unbound(${access})` : access;
      edits.push([node.start, node.end, shorthands.has(node) ? `${name}: ${text}` : text]);
    }
  }
  const getters = [...exports]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, local]) => `get ${name}() { return ${imports.get(local) ?? local}; }`);
  const link = `const [${requests.map((_, index) => `__sim${index}`).join()}] = __sim.link({ __proto__: null, ${getters.join()} });`;
  const code = `"use strict"; ${link} yield; ${applyEdits(source, edits)}`;
  const exportedNames = new Set([...exports.keys()].map((name) => JSON.parse(name) as string));
  const declared = [...exports].filter(([, local]) => moduleScope.set.has(local) && !imports.has(local));
  const declaredNames = new Set(declared.map(([name]) => JSON.parse(name) as string));
  return {
    code,
    requests,
    starExports,
    importedNames,
    exportedNames,
    declaredNames,
    hasTopLevelAwait: awaits.length > 0,
  };
}
