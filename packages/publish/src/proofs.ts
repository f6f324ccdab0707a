import type { Element, ElementContent, Root } from "hast";
import { SKIP, visit } from "unist-util-visit";
import { findByClass, hasClass, element, getText } from "./tree.ts";

/*
 * In print, a claim states its result once, as a figure or a sentence. Its proof moves to the end of the book, under
 * the claim's number.
 */

/** "Stops holding if: …" stays with the claim, which would otherwise overstate what its model shows. */
const staysWithClaim = (node: ElementContent): boolean => node.type === "element" && hasClass(node, "claim-companion");

const isBlank = (node: ElementContent): boolean => node.type === "text" && node.value.trim() === "";

/** Formats a line such as "Parameters: dependencies: 20 (control: 1); availability of each: 99.9%." */
function formatParametersLine(list: Element): Element {
  const lines: string[] = [];
  visit(list, "element", (node) => {
    if (node.tagName !== "div") return undefined;
    const parts = node.children.filter((child) => !isBlank(child)).map((child) => getText(child).trim());
    lines.push(parts.join(": "));
    return SKIP;
  });
  return element("p", {}, [element("strong", {}, ["Parameters:"]), ` ${lines.join("; ")}.`]);
}

interface ProofLink {
  readonly label: readonly (ElementContent | string)[];
  /** The proof's URL. */
  readonly url: string;
}

/** Replaces a claim's header and details with a note, which also warns if the claim isn't verified. */
function replaceDetails(claim: Element, link?: Element, caveats: readonly string[] = []): void {
  const header = findByClass(claim, "claim-header");
  const record = findByClass(claim, "claim-record");
  const unverified = header && findByClass(header, "claim-unverified");
  const note = [...[link, unverified].flatMap((part) => (part === undefined ? [] : [part, " "])), ...caveats];
  claim.children = claim.children.filter((child) => child !== header && child !== record);
  if (note.length > 0) claim.children.push(element("p", { className: ["claim-note"] }, note));
  // A scene gives its own results, so it doesn't need the claim's sentence, which was in the details.
  const sceneTitle = findByClass(claim, "scene-title");
  if (sceneTitle !== undefined) sceneTitle.properties["id"] = String(claim.properties["ariaLabelledBy"]);
}

/** Leaves only the results of a chapter's claims, and a warning on each one that isn't verified. */
export function dropProofs(chapter: Root): void {
  visit(chapter, "element", (node) => {
    if (!hasClass(node, "claim")) return undefined;
    replaceDetails(node);
    return SKIP;
  });
}

/** Removes the proof from a claim and adds a link to it. */
function extractProof(claim: Element, { label, url }: ProofLink): readonly ElementContent[] {
  const verified = findByClass(claim, "claim-verified");
  const record = findByClass(claim, "claim-record");
  const limits = record && findByClass(record, "claim-limits");
  const parameters = record && findByClass(record, "claim-parameters");
  const proof = record && findByClass(record, "claim-proof");
  const description = limits?.children.filter((child) => !staysWithClaim(child)) ?? [];
  const dl = parameters?.children.find((child): child is Element => child.type === "element" && child.tagName === "dl");

  const link = element("a", { href: url }, ["Claim ", ...label, "."]);
  replaceDetails(claim, link, limits?.children.filter(staysWithClaim).map(getText));
  const status = [verified, proof].flatMap((part) => (part ? [getText(part)] : [])).join(". ");
  return [
    ...description,
    ...(dl === undefined ? [] : [formatParametersLine(dl)]),
    ...(status === "" ? [] : [element("p", { className: ["proof-status"] }, [status])]),
  ];
}

/** Numbers all claims in the book and collects their proofs. */
export class Proofs {
  readonly isPrinted: boolean;
  readonly #entries: Element[] = [];
  readonly #prefix: string;
  readonly #urlOf: (id: string) => string;
  #count = 0;

  /**
   * @param prefix The prefix for IDs in the proofs section.
   * @param urlOf Returns the URL of a claim's proof, given the claim's ID.
   * @param isPrinted Whether the book includes the proofs. If not, a claim shows its ID, which readers need to look it up.
   */
  constructor(prefix: string, urlOf: (id: string) => string, isPrinted = true) {
    this.isPrinted = isPrinted;
    this.#prefix = prefix;
    this.#urlOf = urlOf;
  }

  /** Extracts the proofs from a chapter's claims, in order. */
  extractFrom(chapter: Root, title: string, getClaimUrl: (id: string) => string): void {
    const extracted: Element[] = [];
    visit(chapter, "element", (node) => {
      if (!hasClass(node, "claim")) return undefined;
      this.#count += 1;
      // The ID looks like `robust-caching--claim-ID`, with no chapter prefix if each chapter is a separate document.
      const id = String(node.properties["id"]).replace(/^(?:.*?--)?claim-/, "");
      const label = [this.isPrinted ? String(this.#count) : element("code", {}, [id])];
      const proof = extractProof(node, { label, url: this.#urlOf(id) });
      const backLink = element("a", { href: getClaimUrl(id) }, [`Claim ${this.#count}`]);
      extracted.push(
        element("section", { className: ["proof"], id: `${this.#prefix}proof-${id}` }, [
          element("p", { className: ["proof-number"] }, [backLink, " ", element("code", {}, [id])]),
          ...proof,
        ]),
      );
      return SKIP;
    });
    if (extracted.length > 0) this.#entries.push(element("h2", { dataDepth: 3 }, [title]), ...extracted);
  }

  get content(): readonly ElementContent[] {
    return this.#entries;
  }
}
