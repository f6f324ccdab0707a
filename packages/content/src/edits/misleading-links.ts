/**
 * Finds the links that an edit leaves showing one address and opening another. A suggestion only changes text, so
 * typing a new URL over `[dashboard](https://old.example.org)` would change its label and keep its target.
 *
 * A link is misleading if its label gains a word that could be an address, other than the link's own address or host.
 * This compares the parsed links before and after the edit. Whatever a link already showed is its author's choice.
 */
import type { Nodes } from "mdast";
import type { Span } from "../anchors/sentences.ts";
import { mayBeAddress, namesTarget } from "./addresses.ts";
import { isInline } from "./hunks.ts";
import { listShownLinks } from "./shown-links.ts";
import type { ShownLink } from "./shown-links.ts";
import { getInnerSpan, getSpan } from "./source-map.ts";
import type { SourceMap } from "./source-map.ts";

/** @param originals The links that had the same target before the edit. */
function isMisleading({ target, words, otherTargets }: ShownLink, originals: readonly ShownLink[]): boolean {
  const isNewTarget = (other: string): boolean =>
    other !== target && !originals.some((original) => original.otherTargets.includes(other));
  if (otherTargets.some(isNewTarget)) return true;
  const oldWords = originals.flatMap((original) => original.words);
  return words.some((word) => mayBeAddress(word) && !oldWords.includes(word) && !namesTarget(word, target));
}

/** Returns the targets of the links that the edit has made misleading. */
export function findMisleadingTargets({ markdown, definitions }: SourceMap, edited: string): ReadonlySet<string> {
  const before = Map.groupBy(listShownLinks(markdown + definitions), ({ target }) => target);
  const serialize = (link: ShownLink): string => JSON.stringify(link);
  const after = listShownLinks(edited + definitions);
  const misleading = after.filter((link) => {
    const originals = before.get(link.target) ?? [];
    return !originals.map(serialize).includes(serialize(link)) && isMisleading(link, originals);
  });
  return new Set(misleading.map(({ target }) => target));
}

/** The source of a link or its formatting, and the part of it that's between the delimiters. */
interface Delimited {
  readonly outer: Span;
  readonly inner: Span;
}

interface LinkSource extends Delimited {
  /** The emphasis and code that have exactly the link's text, inside or around it. */
  readonly formatting: readonly Delimited[];
}

const anchorPattern = /(<a\s[^<>]*>)([^]*?)<\/a\s*>/gi;

function listLinkSources({ markdown, extents }: SourceMap): readonly LinkSource[] {
  const locate = (node: Nodes): Delimited => ({ outer: getSpan(node), inner: getInnerSpan(node, markdown) });
  const inlines = [...extents].filter(([node]) => isInline(node));
  const links = inlines
    .filter(([{ type }]) => type === "link" || type === "linkReference" || type === "textDirective")
    .map(([link, { start, end }]) => {
      const sameText = inlines.filter(
        ([node, extent]) => node !== link && extent.start === start && extent.end === end,
      );
      return { ...locate(link), formatting: sameText.map(([node]) => locate(node)) };
    });
  // The Markdown parser only sees an anchor's separate tags.
  const anchors = [...markdown.matchAll(anchorPattern)].map(({ 0: whole, 1: tag = "", 2: label = "", index }) => ({
    outer: { start: index, end: index + whole.length },
    inner: { start: index + tag.length, end: index + tag.length + label.length },
    formatting: [],
  }));
  return [...links, ...anchors];
}

/**
 * Returns the delimiters to remove, so that the links to some targets become text. A URL then links to itself.
 *
 * @param changes The parts of the Markdown that the edit changes. Other links to the same targets stay.
 */
export function listLinkDelimiters(
  map: SourceMap,
  targets: ReadonlySet<string>,
  changes: readonly Span[],
): readonly Span[] {
  const hasTarget = ({ start, end }: Span): boolean =>
    listShownLinks(map.markdown.slice(start, end) + map.definitions).some(({ target }) => targets.has(target));
  const isChanged = ({ outer }: Delimited): boolean =>
    changes.some(({ start, end }) => start <= outer.end && outer.start <= end);
  const isExtended = ({ outer }: Delimited): boolean =>
    changes.some(({ start, end }) => start === outer.end || end === outer.start);
  return listLinkSources(map)
    .filter((link) => [link, ...link.formatting].some(isChanged) && hasTarget(link.outer))
    .flatMap((link): readonly Delimited[] => {
      // In `**https://example.org**/new`, the formatting would split the address.
      const parts = [link, ...link.formatting];
      return parts.some(isExtended) ? parts : [link];
    })
    .flatMap(({ outer, inner }) => [
      { start: outer.start, end: inner.start },
      { start: inner.end, end: outer.end },
    ]);
}
