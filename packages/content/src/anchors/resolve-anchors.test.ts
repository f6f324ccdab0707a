import { describe, expect, it } from "vitest";
import { hashContent } from "../parse/canonical-text.ts";
import { readAnchor } from "./anchor.ts";
import { resolveAnchors } from "./resolve-anchors.ts";
import { indexRevision } from "./revision.ts";
import type { AnchorBlock, AnchorChapter } from "./revision.ts";
import { selectorsFor } from "./selectors-for.ts";
import { diffWords } from "./word-diff.ts";

const block = (text: string, section?: string): AnchorBlock => {
  const hash = hashContent("paragraph", text);
  return { id: `b-${hash}`, hash, kind: "paragraph", text, section };
};
const claim = (id: string): AnchorBlock => ({ id, hash: "0".repeat(12), kind: "claim", text: id, section: undefined });
const chapter = (...blocks: readonly AnchorBlock[]): AnchorChapter => ({ id: "operate/queues", blocks });

const knee = "Near full load, every request waits behind many others.";
const law = "Little's law ties the number in a system to its rate.";
const drill = "A fallback that was not tried this quarter is no fallback.";
const old = chapter(block(`${knee} ${law}`), block(drill, "drills"), claim("five-laws"));

/** Creates an anchor for a sentence in the old text. */
function buildAnchor(sentence: string) {
  const { id, text } = old.blocks.find((candidate) => candidate.text.includes(sentence))!;
  const start = text.indexOf(sentence);
  return selectorsFor(old, { kind: "text", block: id, start, end: start + sentence.length });
}

const resolve = (sentence: string, current: AnchorChapter) =>
  resolveAnchors([buildAnchor(sentence)], indexRevision([current]), indexRevision([old]))[0]!;

describe("an anchor in edited text", () => {
  it("is exact if its sentence is unchanged, regardless of other edits", () => {
    const resolution = resolve(law, chapter(block("Something new comes first."), block(`${knee} ${law}`)));
    expect(resolution).toMatchObject({ state: "exact", confidence: 1, diff: [] });
  });

  it("is moved if its sentence is in another section", () => {
    expect(resolve(law, chapter(block(knee), block(drill, "drills"), block(law, "drills"))).state).toBe("moved");
  });

  it("is edited, with a diff, if the words changed", () => {
    const resolution = resolve(
      law,
      chapter(block(`${knee} Little's law ties the number in a system to its throughput.`)),
    );
    expect(resolution).toMatchObject({ state: "edited", oldText: law });
    expect(resolution.diff).toContainEqual({ kind: "removed", text: "rate" });
    expect(resolution.confidence).toBeLessThan(1);
  });

  it("flags a changed number or negation", () => {
    const resolution = resolve(
      drill,
      chapter(block(`${knee} ${law}`), block(drill.replace("is no", "is a"), "drills")),
    );
    expect(resolution).toMatchObject({ state: "edited", changes: ["negation"] });
  });

  it("is marked as earlier text if its sentence is gone, even if another is slightly similar", () => {
    const resolution = resolve(
      drill,
      chapter(block(`${knee} ${law}`), block("Pages go to whoever is on call.", "drills")),
    );
    expect(resolution).toMatchObject({ state: "earlier text", oldText: drill, confidence: 0 });
    expect(resolution.place).toBeUndefined();
  });

  it("suggests a likely replacement, but not one that only shares its position", () => {
    const findSuggestion = (text: string) =>
      resolve(law, chapter(block(`${knee} ${text}`), block(drill, "drills"), claim("five-laws"))).likest?.block;
    expect(findSuggestion("How many are in a system follows from how fast they come.")).toBeDefined();
    expect(findSuggestion("Buy good coffee.")).toBeUndefined();
  });

  it("counts code points, and still resolves offsets stored in UTF-16 units", () => {
    const faces = chapter(block(`Faces ${"\u{1F600}".repeat(80)} come first. ${knee} ${law}`));
    const [{ id, text } = old.blocks[0]!] = faces.blocks;
    const start = text.indexOf(law);
    const anchor = selectorsFor(faces, { kind: "text", block: id, start, end: start + law.length });
    const position = (from: number, to: number) => ({ type: "TextPositionSelector", start: from, end: to }) as const;
    expect(anchor.selector[0]).toMatchObject({ refinedBy: position(start - 80, start - 80 + law.length) });
    const stored = {
      ...anchor,
      selector: [{ ...anchor.selector[0]!, refinedBy: position(start, start + law.length) }],
    };
    const anchors = [anchor, { ...stored, selector: [...stored.selector, anchor.selector[1]!] }].map(readAnchor);
    const previous = indexRevision([faces]);
    const current = indexRevision([chapter(block(knee), block(law), block(drill))]);
    for (const resolution of resolveAnchors(anchors, current, previous))
      expect(resolution).toMatchObject({ state: "exact" });
    for (const resolution of resolveAnchors(anchors, previous, previous)) {
      expect(resolution.place?.span).toEqual({ start, end: start + law.length });
    }
  });

  it("is resolved by its quote alone if the old text isn't available", () => {
    const [resolution] = resolveAnchors([buildAnchor(law)], indexRevision([chapter(block(law), block(knee))]));
    expect(resolution?.state).toBe("exact");
  });

  it("on a claim follows the claim, and is lost if the claim is deleted", () => {
    const anchor = selectorsFor(old, { kind: "claim", claim: "five-laws", description: "Five laws hold." });
    const elsewhere = { id: "operate/other", blocks: [claim("five-laws")] };
    expect(resolveAnchors([anchor], indexRevision([old]))[0]?.state).toBe("exact");
    expect(resolveAnchors([anchor], indexRevision([elsewhere]))[0]).toMatchObject({
      state: "moved",
      place: { chapter: "operate/other", block: "five-laws" },
    });
    expect(resolveAnchors([anchor], indexRevision([chapter(block(knee))]))[0]).toMatchObject({
      state: "earlier text",
      oldText: "Five laws hold.",
    });
  });
});

describe("a selection", () => {
  it("expands to whole sentences", () => {
    const [first] = old.blocks;
    const { selector } = selectorsFor(old, {
      kind: "text",
      block: first!.id,
      start: knee.length + 5,
      end: knee.length + 9,
    });
    expect(selector[1]).toMatchObject({ type: "TextQuoteSelector", exact: law });
  });

  it("is rejected with a location and a hint", () => {
    const { id } = old.blocks[0]!;
    expect(() => selectorsFor(old, { kind: "block", block: "b-none" })).toThrow(/has no block "b-none"/);
    expect(() => selectorsFor(old, { kind: "text", block: id, start: 5, end: 5 })).toThrow(
      /the start must be less than the end/,
    );
    expect(() => selectorsFor(old, { kind: "claim", claim: "five-lawz" })).toThrow(/Did you mean "five-laws"\?/);
  });
});

describe("an anchor in JSON", () => {
  it("round-trips", () => {
    const anchor = buildAnchor(law);
    expect(readAnchor(JSON.parse(JSON.stringify(anchor)))).toEqual(anchor);
  });

  it.each([
    [{}, `The anchor's "source" field is missing.`],
    [{ source: "/a/", selector: [] }, /"source"/],
    [{ source: "/a/b/", selector: [{ type: "XPathSelector" }] }, /"FragmentSelector" or a "TextQuoteSelector"/],
    [
      { source: "/a/b/", selector: [{ type: "TextQuoteSelector" }] },
      `The anchor's "selector.0.exact" field is missing.`,
    ],
  ])("reports the invalid field: %j", (value, message) => {
    expect(() => readAnchor(value)).toThrow(message);
  });
});

it("diffs by whole words and preserves both texts", () => {
  const before = "a quick brown fox, 3 times";
  const after = "a slow brown fox, 30 times";
  const parts = diffWords(before, after);
  const join = (kinds: readonly string[]): string =>
    parts
      .filter(({ kind }) => kinds.includes(kind))
      .map(({ text }) => text)
      .join("");
  expect([join(["same", "removed"]), join(["same", "added"])]).toEqual([before, after]);
  expect(parts).toContainEqual({ kind: "removed", text: "quick" });
  expect(diffWords("same", "same")).toEqual([{ kind: "same", text: "same" }]);
  const changed = diffWords("All goes well here.", "Nobody knows why.");
  expect(changed.map(({ kind }) => kind)).toEqual(["removed", "added", "same"]);
});
