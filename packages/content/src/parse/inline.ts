import { suggestNames } from "@fieldbook/input";
import type { Nodes, PhrasingContent, RootContent } from "mdast";
import { SKIP, visit } from "unist-util-visit";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import type { Glossary } from "../assemble/glossary.ts";
import { lintSyntax } from "./book-lint.ts";
import { toCanonicalText } from "./canonical-text.ts";
import { readTone } from "./claim-view.ts";
import type { ViewedClaim } from "./claim-view.ts";
import type { Merge } from "./front-matter.ts";
import { locateNode } from "./markdown.ts";
import type { ChapterLink } from "./markdown.ts";
import type { Source, Sources } from "../assemble/sources.ts";

interface VocabularyClaim extends ViewedClaim {
  readonly sources: readonly string[];
  readonly formerly?: readonly string[];
}

/** The claims, sources, terms, and files that a chapter can refer to. */
export interface Vocabulary {
  /** Set for an edition, whose files may still name the answers that were merged. */
  readonly merges?: readonly Merge[] | undefined;
  /** Every claim in the book, with its source keys. */
  readonly claims: ReadonlyMap<string, VocabularyClaim>;
  /** The claims whose numbers an edition has changed, so that their scenes no longer apply. */
  readonly rerunClaims?: ReadonlySet<string>;
  /** The paragraphs to show for each of an edition's own claims that can no longer run. */
  readonly retiredClaims?: ReadonlyMap<string, readonly string[]>;
  readonly sources: Sources;
  readonly glossary: Glossary;
  /** Reads a figure or recipe, such as "physics/figures/log.svg". The result's `path` is for error messages. */
  readonly readFile?: (file: string) => { readonly path: string; readonly text: string } | undefined;
  /** Like `readFile`, but only finds the handbook's own files. */
  readonly readHandbookFile?: Vocabulary["readFile"];
}

/** Returns a directive's attributes, rejecting unknown ones and requiring the non-optional ones. */
export function parseAttributes<Name extends string, Optional extends string = never>(
  directive: {
    readonly name: string;
    readonly attributes?: Readonly<Record<string, string | null | undefined>> | null;
  },
  names: readonly Name[],
  location: SourceLocation,
  optional: readonly Optional[] = [],
): Record<Name, string> & Partial<Record<Optional, string>> {
  const attributes = directive.attributes ?? {};
  const all: readonly string[] = [...names, ...optional];
  const syntax = all.map((name) => `${name}="…"`).join(" ");
  const reject = (problem: string): never => {
    throw new ContentError(location, `The directive "${directive.name}" ${problem}.`, `Use {${syntax}}.`);
  };
  const values: Partial<Record<string, string>> = {};
  for (const [name, value] of Object.entries(attributes)) {
    if (!all.includes(name)) reject(`has no attribute "${name}"`);
    if (typeof value === "string" && value !== "") values[name] = value;
  }
  for (const name of names) if (values[name] === undefined) reject(`is missing the attribute "${name}"`);
  return values as Record<Name, string> & Partial<Record<Optional, string>>;
}

/** Looks up a claim, source, or term, or throws an error with suggestions. */
export function lookUp<Entry>(
  entries: ReadonlyMap<string, Entry>,
  kind: string,
  name: string,
  location: SourceLocation,
  extraHint = "",
): Entry {
  const entry = entries.get(name);
  if (entry === undefined)
    throw new ContentError(location, `Unknown ${kind} "${name}".`, `${suggestNames(name, entries.keys())}${extraHint}`);
  return entry;
}

/** Looks up a source. The error explains how to add one. */
export const lookUpSource = (sources: Sources, key: string, location: SourceLocation, kind = "source"): Source =>
  lookUp(sources, kind, key, location, " To add one, run `npx --no-install fieldbook new source --help`.");

/**
 * Resolves a current or former claim ID to the current ID.
 *
 * @throws ContentError
 */
export function resolveClaimId(claims: Vocabulary["claims"], name: string, location: SourceLocation): string {
  const renamed = claims.has(name) ? undefined : [...claims].find(([, { formerly }]) => formerly?.includes(name));
  if (renamed !== undefined) return renamed[0];
  lookUp(claims, "claim", name, location);
  return name;
}

/**
 * Converts text directives and chapter links to model nodes, in place. Rejects raw HTML, unknown directives and names,
 * and unsafe links.
 *
 * @throws ContentError
 */
export function resolveInline(tree: Nodes, path: string, chapterId: string, vocabulary: Vocabulary): void {
  visit(tree, (node, index, parent) => {
    const location = locateNode(node, path);
    lintSyntax(node, location);
    if ((node.type === "leafDirective" || node.type === "containerDirective") && parent?.type !== "root") {
      const problem = `The directive "${node.type === "leafDirective" ? "::" : ":::"}${node.name}" isn't allowed here.`;
      throw new ContentError(location, problem, "Put it on a separate line, outside lists, quotes, and boxes.");
    }
    // A claim's label is a template, not Markdown.
    if (node.type === "leafDirective" && node.name === "claim") return SKIP;
    if (parent === undefined || index === undefined) return undefined;
    const resolved = resolveNode(node, location, chapterId, vocabulary);
    if (resolved !== undefined) (parent.children as RootContent[])[index] = resolved;
    return undefined;
  });
}

function resolveNode(
  node: Nodes,
  location: SourceLocation,
  chapterId: string,
  vocabulary: Vocabulary,
): PhrasingContent | undefined {
  if (node.type === "link") return resolveLink(node, location, chapterId);
  return node.type === "textDirective" ? resolveTextDirective(node, location, vocabulary) : undefined;
}

/** @throws ContentError */
export function resolveTextDirective(
  node: Extract<Nodes, { type: "textDirective" }>,
  location: SourceLocation,
  vocabulary: Vocabulary,
): PhrasingContent {
  const { children } = node;
  const { position } = node;
  switch (node.name) {
    case "number": {
      if (children.length === 0)
        throw new ContentError(location, "The number is empty.", "Write :number[98.0%]{claim=…}.");
      if (typeof node.attributes?.["source"] === "string") {
        const { source } = parseAttributes(node, ["source"], location);
        lookUpSource(vocabulary.sources, source, location);
        return { type: "sourceNumber", source, children, position };
      }
      const { claim: claimName, of, side = "claim" } = parseAttributes(node, ["claim"], location, ["of", "side"]);
      if (vocabulary.retiredClaims?.has(claimName) === true)
        return { type: "text", value: `${toCanonicalText(node)} (not verified)`, position };
      const claim = resolveClaimId(vocabulary.claims, claimName, location);
      if (side !== "claim" && side !== "control")
        throw new ContentError(location, `A claim has no side "${side}".`, "Write side=control, or omit it.");
      return { type: "claimNumber", claim, of, side, children, position };
    }
    case "cite": {
      const { key } = parseAttributes(node, ["key"], location);
      lookUpSource(vocabulary.sources, key, location);
      return { type: "citation", source: key, children, position };
    }
    case "term": {
      const { key } = parseAttributes(node, ["key"], location);
      const { term } = lookUp(vocabulary.glossary, "term", key, location);
      const label: typeof children = children.length > 0 ? children : [{ type: "text", value: term }];
      return { type: "termReference", term: key, children: label, position };
    }
    case "key": {
      const { as } = parseAttributes(node, ["as"], location);
      return { type: "colorKey", tone: readTone(as, location), children, position };
    }
    case "web":
      parseAttributes(node, [], location);
      if (children.length === 0)
        throw new ContentError(location, '":web" has no text.', 'Write :web[…], or "\\:web" for a literal colon.');
      return { type: "htmlElement", tagName: "span", properties: { className: ["web-only"] }, children, position };
    default:
      throw new ContentError(
        location,
        `Unknown inline directive ":${node.name}".`,
        `Use :number, :cite, :term, :key, or :web. For a literal colon before a word, write "\\:${node.name}".`,
      );
  }
}

const safeProtocols = /^(https?:\/\/|mailto:)/i;

/** A link to a chapter's file, such as `../physics/consistency-models.md#limits`. */
const chapterFile = /^(?<dir>(?:\.{1,2}\/)*)(?<name>[a-z0-9-]+(?:\/[a-z0-9-]+)*)\.md(?:#(?<fragment>[a-z0-9-]+))?$/;

/** The URL of a page that isn't a chapter, such as `/lab/raft/`. */
const otherPage = /^(?:\/[a-z0-9-]+)+\/(?:#[a-z0-9-]+)?$/;

function resolveLink(
  node: Extract<Nodes, { type: "link" }>,
  location: SourceLocation,
  chapterId: string,
): ChapterLink | undefined {
  if (safeProtocols.test(node.url) || /^#[a-z0-9-]+$/.test(node.url) || otherPage.test(node.url)) return undefined;
  const { dir, name, fragment } = chapterFile.exec(node.url)?.groups ?? {};
  if (dir === undefined || name === undefined) {
    throw new ContentError(
      location,
      `The link "${node.url}" isn't allowed.`,
      "Use https://…, mailto:…, #a-heading, a chapter file such as ../physics/consistency-models.md, or a page path such as /lab/raft/.",
    );
  }
  const chapter = new URL(`${dir}${name}`, `book:///${chapterId}`).pathname.slice(1);
  const { position } = node;
  return { type: "chapterLink", chapter, fragment, children: node.children, position };
}
