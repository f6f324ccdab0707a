import { suggestNames } from "@fieldbook/input";
import type { Heading, RootContent } from "mdast";
import { BlockIds, slugify } from "./block-ids.ts";
import { isLinted, lintHeading, sourcesHeading } from "./book-lint.ts";
import { toCanonicalText, hashContent } from "./canonical-text.ts";
import type { Block, ClaimBlock, HeadingBlock, LensBlock, TextBlock } from "../chapter.ts";
import { flattenLabel, readClaimView, viewAttributes } from "./claim-view.ts";
import { ContentError } from "../content-error.ts";
import { parseAttributes, resolveClaimId } from "./inline.ts";
import type { Vocabulary } from "./inline.ts";
import { leadersIds } from "../leaders/leaders-blocks.ts";
import { readLeadersBlock } from "../leaders/read-leaders-block.ts";
import { readBox } from "./lens-screen.ts";
import { isLens, lenses } from "../lens.ts";
import { locateNode } from "./markdown.ts";
import { readSequence, formatSequence } from "./sequence-diagram.ts";

const textKinds = {
  paragraph: "paragraph",
  list: "list",
  table: "table",
  code: "code",
  blockquote: "quote",
  thematicBreak: "rule",
  htmlElement: "paragraph",
  incident: "paragraph",
  question: "quote",
} as const;

type TextNode = TextBlock["content"];
type ContainerDirective = Extract<RootContent, { type: "containerDirective" }>;
type LeafDirective = Extract<RootContent, { type: "leafDirective" }>;

const isTextNode = (node: RootContent): node is TextNode => Object.hasOwn(textKinds, node.type);

/**
 * Converts a chapter's nodes to blocks, in order. Lenses are assigned later by `assignLenses`.
 *
 * @throws ContentError
 */
export class BlockReader {
  readonly #path: string;
  readonly #vocabulary: Vocabulary;
  readonly #ids = new BlockIds();
  #section: string | undefined;
  #depth = 1;

  /** @param reservedIds The IDs that the page uses for something else. */
  constructor(path: string, vocabulary: Vocabulary, reservedIds = [slugify(sourcesHeading)]) {
    this.#path = path;
    this.#vocabulary = vocabulary;
    for (const id of reservedIds) this.#ids.take(id);
  }

  /** @param isLenient Allows a heading at any depth. */
  read(node: RootContent, isLenient = false): Block {
    if (node.type === "question")
      return this.#readText({ ...node, isRerun: this.#vocabulary.rerunClaims?.has(node.claim ?? "") === true });
    if (isTextNode(node)) return this.#readText(node);
    if (node.type === "heading") return this.#readHeading(node, isLenient);
    if (node.type === "leafDirective" && node.name === "claim") return this.#readClaim(node);
    if (node.type === "containerDirective" && node.name === "lens") return this.#readBox(node);
    if (node.type === "containerDirective" && (node.name === "brief" || node.name === "decision")) {
      return this.#readLeaders(node, node.name);
    }
    return this.#reject(node);
  }

  #reject(node: RootContent): never {
    const description =
      node.type === "leafDirective"
        ? `directive "::${node.name}"`
        : node.type === "containerDirective"
          ? `directive ":::${node.name}"`
          : `block "${node.type}"`;
    throw new ContentError(
      locateNode(node, this.#path),
      `Unsupported ${description}.`,
      'A chapter can contain text, ::claim{id="…"}, ::step, ::guess, ::answer, ::recipe, ::runbook, :::tabs, :::question, :::brief, :::decision, and :::lens.',
    );
  }

  #base(
    kind: Block["kind"],
    node: RootContent,
    text: string,
    preferredId?: string,
  ): Omit<TextBlock, "kind" | "content"> {
    const hash = hashContent(kind, text);
    return {
      id: this.#ids.take(preferredId ?? `b-${hash}`),
      hash,
      text,
      lenses,
      ...(node.data?.file !== undefined && { file: node.data.file }),
      line: locateNode(node, this.#path).line,
      section: this.#section,
      ...(node.data?.cues && { cues: node.data.cues }),
    };
  }

  #readText(node: TextNode): TextBlock {
    const sequence = node.type === "code" ? readSequence(node) : undefined;
    if (sequence !== undefined) {
      const content = { ...node, data: { ...node.data, sequence } };
      return { ...this.#base("code", node, formatSequence(sequence)), kind: "code", content };
    }
    return {
      ...this.#base(textKinds[node.type], node, toCanonicalText(node)),
      kind: textKinds[node.type],
      content: node,
    };
  }

  #readHeading(node: Heading, isLenient: boolean): HeadingBlock {
    const location = locateNode(node, this.#path);
    const { depth, children } = node;
    const text = toCanonicalText(node);
    if (!isLenient && isLinted(node)) lintHeading(node, text, this.#depth, location);
    this.#depth = depth;
    const answer = node.data?.answer;
    const base = this.#base("heading", node, text, answer?.id ?? node.data?.headingId ?? slugify(text));
    if (answer !== undefined && base.id !== answer.id && !isLenient) {
      const problem = `${this.#path} already has a section with the ID "${answer.id}".`;
      throw new ContentError(location, problem, "Include the answer once, or rename the other section.");
    }
    this.#section = base.id;
    return { ...base, kind: "heading", depth: depth as 2 | 3 | 4, content: children, ...(answer && { answer }) };
  }

  #readClaim(node: LeafDirective): ClaimBlock {
    const location = locateNode(node, this.#path);
    const { id: name, ...attributes } = parseAttributes(node, ["id"], location, viewAttributes);
    const { claims, rerunClaims } = this.#vocabulary;
    const id = resolveClaimId(claims, name, location);
    if (attributes.as === "scene" && rerunClaims?.has(id) === true) delete attributes.as;
    const view = readClaimView(flattenLabel(node.children), attributes, claims.get(id)!, location);
    return { ...this.#base("claim", node, id, id), kind: "claim", claim: id, view };
  }

  #readBox(node: ContainerDirective): LensBlock {
    const location = locateNode(node, this.#path);
    const { for: lens, picture } = parseAttributes(node, ["for"], location, ["picture"]);
    if (!isLens(lens) || lens === "engineer") {
      const hint = `${suggestNames(lens, ["manager", "executive"])} Text for engineers doesn't go in a box.`;
      throw new ContentError(location, `Invalid lens "${lens}" for a box.`, hint);
    }
    const { children, ...data } = readBox(node, lens, picture, this.#path);
    const text = toCanonicalText({ type: "root", children: [...children] });
    const base = this.#base("lens", node, text, `for-${lens}`);
    return { ...base, kind: "lens", for: lens, blocks: children.map((child) => this.#readBoxed(child)), ...data };
  }

  #readLeaders(node: ContainerDirective, form: "brief" | "decision"): LensBlock {
    const { children, ...data } = readLeadersBlock(node, this.#path, this.#vocabulary);
    const base = this.#base("lens", node, toCanonicalText({ type: "root", children: [...children] }), leadersIds[form]);
    const blocks = children.map((child) => this.#readBoxed(child));
    return { ...base, kind: "lens", for: "manager", form, blocks, ...data };
  }

  #readBoxed(node: RootContent): TextBlock {
    if (isTextNode(node) && (node.type === "paragraph" || node.type === "list")) return this.#readText(node);
    throw new ContentError(
      locateNode(node, this.#path),
      `A box can only contain paragraphs and lists, not a ${node.type}.`,
      "Move it out of the box.",
    );
  }
}
