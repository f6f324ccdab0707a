/** Reads a package's exported names and option members from its source, because types don't exist at runtime. */
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseSync } from "vite";

/** The fields of syntax nodes that this file uses. */
interface Node {
  readonly type: string;
  readonly name?: string;
  readonly value?: string;
  readonly id?: Node | null;
  readonly key?: Node;
  readonly local?: Node;
  readonly imported?: Node;
  readonly exported?: Node | null;
  readonly source?: Node | null;
  readonly specifiers?: readonly Node[];
  readonly declaration?: Node | null;
  readonly declarations?: readonly Node[];
  readonly init?: Node | null;
  readonly params?: readonly Node[];
  readonly callee?: Node;
  readonly returnType?: Node | null;
  readonly left?: Node;
  readonly right?: Node;
  readonly object?: Node;
  readonly property?: Node;
  readonly typeAnnotation?: Node | null;
  readonly typeName?: Node;
  readonly expression?: Node;
  readonly typeArguments?: Node | null;
  readonly literal?: Node;
  readonly types?: readonly Node[];
  readonly members?: readonly Node[];
  readonly extends?: readonly Node[];
  readonly body?: { readonly body?: readonly Node[] };
}

interface Declaration {
  readonly file: string;
  readonly node: Node;
}

const listLiterals = (node: Node | undefined): readonly (string | undefined)[] =>
  node?.types?.flatMap(listLiterals) ?? [node?.literal?.value];

export class PackageExports {
  readonly #root: string;
  readonly #modules = new Map<string, ReturnType<typeof parseSync>>();

  constructor(root: string) {
    this.#root = root;
  }

  /**
   * Maps each export of an entry point to the members of its object parameters. "1:seed" is the `seed` member of the
   * second parameter.
   */
  read(entryPoint: string): Record<string, readonly string[]> {
    const file = this.#resolve("", entryPoint);
    if (file === undefined) return {};
    return Object.fromEntries(this.#listNames(file).map((name) => [name, this.#listOptions(this.#find(file, name))]));
  }

  #parse(file: string): ReturnType<typeof parseSync> {
    if (!this.#modules.has(file)) this.#modules.set(file, parseSync(file, readFileSync(file, "utf8")));
    return this.#modules.get(file)!;
  }

  #resolve(from: string, specifier: string): string | undefined {
    if (specifier.startsWith(".")) return join(dirname(from), specifier);
    const [, name, subpath] = /^@fieldbook\/(\w+)(.*)/.exec(specifier) ?? [];
    const dir = join(this.#root, "node_modules", "@fieldbook", name!);
    if (!existsSync(join(dir, "package.json"))) return undefined;
    const manifest = JSON.parse(readFileSync(join(dir, "package.json"), "utf8")) as { exports: Record<string, string> };
    const target = manifest.exports[`.${subpath}`];
    return target === undefined ? undefined : join(dir, target);
  }

  #resolveNamespace(file: string, name: string | undefined): string | undefined {
    const { staticImports } = this.#parse(file).module;
    const found = staticImports.find(({ entries }) => entries.some(({ localName }) => localName.value === name));
    return found && this.#resolve(file, found.moduleRequest.value);
  }

  #listNames(file: string): readonly string[] {
    return this.#parse(file)
      .module.staticExports.flatMap(({ entries }) => entries)
      .flatMap(
        ({ exportName, moduleRequest }) =>
          exportName.name ?? this.#listNames(this.#resolve(file, moduleRequest!.value)!),
      );
  }

  #find(file: string | undefined, name: string | undefined): Declaration | undefined {
    if (file === undefined || name === undefined) return undefined;
    const statements = this.#parse(file).program.body as unknown as readonly Node[];
    const follow = ({ source }: Node, target: string | undefined): Declaration | undefined =>
      this.#find(source ? this.#resolve(file, source.value!) : undefined, target);
    for (const statement of statements) {
      const declaration = statement.declaration ?? statement;
      const node = (declaration.declarations ?? [declaration]).find(({ id }) => id?.name === name);
      if (node !== undefined) return { file, node: node.init ?? node };
      const specifier = statement.specifiers?.find(({ exported, local }) => (exported ?? local)?.name === name);
      if (specifier !== undefined && statement.source)
        return follow(statement, (specifier.imported ?? specifier.local)?.name);
    }
    return statements
      .filter(({ type }) => type === "ExportAllDeclaration")
      .map((statement) => follow(statement, name))
      .find((found) => found !== undefined);
  }

  #listOptions(declaration: Declaration | undefined): readonly string[] {
    if (declaration?.node.type === "CallExpression") {
      // In `const list = memoize(…)`, the parameters are those of the function type that `memoize` returns.
      const wrapper = this.#find(declaration.file, declaration.node.callee?.name);
      const returned = wrapper?.node.returnType?.typeAnnotation;
      return wrapper && returned ? this.#listOptions({ file: wrapper.file, node: returned }) : [];
    }
    return (declaration?.node.params ?? []).flatMap((param, index) => {
      const type = (param.left ?? param).typeAnnotation?.typeAnnotation;
      return [...new Set(this.#listMembers(declaration!.file, type))].map((member) => `${index}:${member}`);
    });
  }

  #listMembers(file: string, node: Node | null | undefined): readonly string[] {
    if (!node) return [];
    if (/^TS(TypeAliasDeclaration|ParenthesizedType)$/.test(node.type))
      return this.#listMembers(file, node.typeAnnotation);
    const target = node.typeName ?? node.expression;
    // A qualified name, such as `drills.Role`.
    const qualified = target?.right ?? target?.property;
    const reference = (qualified ?? target)?.name;
    if (reference === undefined) {
      const members = (node.members ?? node.body?.body ?? []).filter(({ key }) => key?.type === "Identifier");
      const inherited = (node.types ?? node.extends ?? []).flatMap((type) => this.#listMembers(file, type));
      // A class is passed as an instance, so its members aren't options.
      return node.type === "ClassDeclaration" ? [] : [...members.map(({ key }) => key!.name!), ...inherited];
    }
    const [base, keys] = node.typeArguments?.params ?? [];
    if (["Partial", "Readonly", "Required", "Omit", "Pick"].includes(reference)) {
      return this.#listMembers(file, base).filter(
        (member) => listLiterals(keys).includes(member) === (reference === "Pick"),
      );
    }
    const found = this.#find(
      qualified ? this.#resolveNamespace(file, (target!.left ?? target!.object)!.name) : file,
      reference,
    );
    return found === undefined ? [] : this.#listMembers(found.file, found.node);
  }
}
