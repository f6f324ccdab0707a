import { capitalize } from "@fieldbook/kernel/internal";
import type { AnyFields, FieldsOf } from "./fields.ts";
import { findFieldName, join, readFields } from "./fields.ts";
import { nearestName, suggest } from "./nearest-name.ts";
import type { Reader, ParseContext } from "./parse-context.ts";
import { describeNode } from "./parse-context.ts";
import type { ShortForm } from "./short-form.ts";
import { matchShortForm } from "./short-form.ts";
import type { MapEntry, MapNode, ScalarNode, YamlNode } from "./yaml-tree.ts";

/** One variant of a value. */
interface Variant<Shape> {
  /** One sentence for the manual. */
  readonly description: string;
  readonly fields: FieldsOf<Omit<Shape, "kind">>;
  /** The key whose value can follow the kind's name, as in `- slow: database`. */
  readonly main?: keyof Omit<Shape, "kind"> & string;
  /** One-line forms with an angle-bracket slot per key, such as "uniform <min> to <max>". The kind comes first. */
  readonly shortForms?: readonly string[];
  /** A valid example for error messages and the manual. */
  readonly example: string;
}

export interface AnyVariant {
  readonly description: string;
  readonly fields: AnyFields;
  readonly main?: string;
  readonly shortForms?: readonly string[];
  readonly example: string;
}

type VariantsOf<Union extends { readonly kind: string }> = {
  readonly [Kind in Union["kind"]]: Variant<Extract<Union, { readonly kind: Kind }>>;
};

/** A reader for a value with several variants, each with its own keys. */
export interface KindsReader<Union> extends Reader<Union> {
  readonly name: string;
  readonly variants: Readonly<Record<string, AnyVariant>>;
}

interface AnyKindsOptions<Union> {
  /** For example, "a distribution". */
  readonly name: string;
  readonly variants: Readonly<Record<string, AnyVariant>>;
  /** The form to try for a string with no kind, such as "constant <value>" for "5 ms". */
  readonly bare?: string;
  readonly check?: (value: Union, path: string, context: ParseContext) => void;
}

interface KindsOptions<Union extends { readonly kind: string }> extends Omit<AnyKindsOptions<Union>, "variants"> {
  readonly variants: VariantsOf<Union>;
}

/**
 * Declares a value that can be written as `{ kind: slow, service: database, factor: 3 }`, as `{ slow: database, factor:
 * 3 }`, or, for some kinds, on one line.
 */
export const kinds = <Union extends { readonly kind: string }>(options: KindsOptions<Union>): KindsReader<Union> =>
  createKindsReader({ ...options, variants: options.variants });

/** Like `kinds`, but for variants that are built at run time. */
export function createKindsReader<Union>({ name, variants, check, bare }: AnyKindsOptions<Union>): KindsReader<Union> {
  const chooser = new KindChooser(name, variants, bare);
  return {
    name,
    variants,
    expects: `${name} such as ${Object.values(variants)[0]?.example ?? ""}`,
    takesMap: true,
    read(node, path, context) {
      context.recordPosition(path, node.at);
      const choice = chooser.choose(node, path, context);
      if (choice === undefined) return undefined;
      const { kind, entries } = choice;
      const fields = variants[kind]!.fields;
      const values = readFields(`${name} of kind ${kind}`, fields, node, entries, path, context);
      if (values === undefined) return undefined;
      const value = { kind, ...values } as unknown as Union;
      check?.(value, path, context);
      return value;
    },
  };
}

interface Choice {
  readonly kind: string;
  readonly entries: readonly MapEntry[];
}

class KindChooser {
  readonly #name: string;
  readonly #variants: Readonly<Record<string, AnyVariant>>;
  readonly #forms: readonly ShortForm[];

  constructor(name: string, variants: Readonly<Record<string, AnyVariant>>, bare: string | undefined) {
    this.#name = name;
    this.#variants = variants;
    const namedForms = Object.entries(variants).flatMap(([kind, { shortForms = [], fields }]) => {
      const hasNoRequiredFields = Object.values(fields).every(({ presence }) => presence !== "required");
      return [...(hasNoRequiredFields ? [kind] : []), ...shortForms].map((form) => ({ kind, form }));
    });
    this.#forms =
      bare === undefined ? namedForms : [...namedForms, { kind: bare.split(" ")[0]!, form: bare.replace(/^\S+ /, "") }];
  }

  get #kinds(): readonly string[] {
    return Object.keys(this.#variants);
  }

  choose(node: YamlNode, path: string, context: ParseContext): Choice | undefined {
    if (node.kind === "scalar") return this.#fromText(node, path, context);
    if (node.kind === "map") return this.#fromMap(node, path, context);
    const hint = `For example, write ${this.#example()}.`;
    return context.reject(node.at, path, `Expected ${this.#name}; got ${describeNode(node)}.`, hint);
  }

  #example(): string {
    return Object.values(this.#variants)[0]?.example ?? "";
  }

  #fromText(node: ScalarNode, path: string, context: ParseContext): Choice | undefined {
    const first = node.text.split(/\s/)[0]!;
    const isKind = Object.hasOwn(this.#variants, first);
    for (const { kind, form } of this.#forms) {
      // A string that starts with a kind's name is never another kind's bare form.
      if (isKind && first !== kind) continue;
      const entries = matchShortForm(form, node);
      if (entries !== undefined) return { kind, entries };
    }
    if (isKind) {
      const { example } = this.#variants[first]!;
      return context.reject(
        node.at,
        path,
        `"${node.text}" doesn't match the syntax for ${first}.`,
        `For example, write ${example}.`,
      );
    }
    const firstTwoWords = node.text.split(/\s+/).slice(0, 2).join("-");
    const suggestion = nearestName(first, this.#kinds) ?? nearestName(firstTwoWords, this.#kinds);
    const hint =
      suggestion === undefined
        ? suggest(first, this.#kinds)
        : `For example, write ${this.#variants[suggestion]!.example}.`;
    return context.reject(node.at, path, `"${node.text}" isn't ${this.#name}.`, hint);
  }

  #fromMap(node: MapNode, path: string, context: ParseContext): Choice | undefined {
    const kindEntry = node.entries.find(({ key }) => key === "kind");
    if (kindEntry !== undefined) {
      const { value } = kindEntry;
      const kind = value.kind === "scalar" ? value.text : "";
      const entries = node.entries.filter((entry) => entry !== kindEntry);
      if (Object.hasOwn(this.#variants, kind)) return { kind, entries };
      const message = `${capitalize(this.#name)} has an unknown kind ${describeNode(value)}.`;
      return context.reject(value.at, join(path, "kind"), message, suggest(kind, this.#kinds));
    }
    const [entry, ...others] = node.entries.filter(({ key }) => Object.hasOwn(this.#variants, key));
    if (entry === undefined) return this.#rejectUnnamed(node, path, context);
    if (others.length > 0) {
      const message = `This has two kinds, ${entry.key} and ${others[0]!.key}.`;
      return context.reject(others[0]!.keyAt, path, message, "Split it into two entries, or keep one.");
    }
    const rest = node.entries.filter((other) => other !== entry);
    return { kind: entry.key, entries: [...this.#entriesAfterKind(entry), ...rest] };
  }

  /** Reads the value after the kind's name, which is either its main key or a map of all its keys. */
  #entriesAfterKind({ key: kind, keyAt, value }: MapEntry): readonly MapEntry[] {
    const { main, fields } = this.#variants[kind]!;
    const mainTakesMap = main !== undefined && fields[main]?.reader.takesMap === true;
    if (value.kind === "map" && (!mainTakesMap || hasOnlyKnownKeys(value, fields))) return value.entries;
    if (main === undefined) return value.kind === "nothing" ? [] : [{ key: kind, keyAt, value }];
    return [{ key: main, keyAt, value }];
  }

  #rejectUnnamed(node: MapNode, path: string, context: ParseContext): undefined {
    for (const { key, keyAt } of node.entries) {
      const suggestion = nearestName(key, this.#kinds);
      if (suggestion === undefined) continue;
      return context.reject(
        keyAt,
        path,
        `${capitalize(this.#name)} has an unknown kind "${key}".`,
        `Use ${suggestion}.`,
      );
    }
    const unknownEntry = node.entries.find(({ key }) => !this.#isKeyWithoutKind(key));
    const message = unknownEntry === undefined ? "needs a kind" : `has an unknown kind "${unknownEntry.key}"`;
    const hint = `Use one of ${this.#kinds.join(", ")}, such as ${this.#example()}.`;
    return context.reject(unknownEntry?.keyAt ?? node.at, path, `${capitalize(this.#name)} ${message}.`, hint);
  }

  /** Reports whether a key suggests a forgotten kind, because some kind requires it or every kind allows it. */
  #isKeyWithoutKind(key: string): boolean {
    const fields = Object.values(this.#variants).map(
      (variant) => variant.fields[findFieldName(variant.fields, key) ?? key],
    );
    return fields.some((field) => field?.presence === "required") || fields.every((field) => field !== undefined);
  }
}

const hasOnlyKnownKeys = (node: MapNode, fields: AnyFields): boolean =>
  node.entries.length > 0 && node.entries.every(({ key }) => findFieldName(fields, key) !== undefined);
