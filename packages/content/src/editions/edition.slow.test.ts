import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import {
  claims,
  paths,
  write,
  head,
  writeEdition,
  assemble,
  pin,
  editBase,
  findChapter,
  listBlockTexts,
  getIndependentBlockId,
  customPage,
  customClaim,
  useEdition,
} from "./edition.fixture.ts";
import { assembleEdition } from "./assemble-edition.ts";
import { pinEdition } from "./pin-edition.ts";

useEdition();

describe("an edition", () => {
  it("can contain on-call drills and their service graphs", () => {
    writeEdition("", {
      "drills/slow-search.drill.yaml": "x",
      "drills/slow-search.drill.json": "{}",
      "drills/shop.yaml": "x",
    });
    expect(() => assemble()).not.toThrow();
  });

  it("resolves a protocol property that has been renamed", () => {
    writeEdition(`ownClaims:
  - id: votes
    experiment: raft
    description: A server votes for any log.
    parameters: { mistake: votes-for-any-log }
    expect: { violated: votes-are-given, seeds: 20 }
    control:
      label: As in the paper
      description: It does not.
      parameters: { mistake: none }
      expect: { holds: votes-are-given, seeds: 20 }
    guess: { question: Does it?, options: [Yes, No], answer: 0 }
    leavesOut: A lot.
    breaksWhen: Never.
`);
    const { expect: expected, control } = assemble().claims.get("votes")!;
    expect([expected, control.expect]).toMatchObject([
      { kind: "violated", property: "as-the-protocol-says" },
      { kind: "holds", property: "as-the-protocol-says" },
    ]);
  });

  it("with no overrides equals the handbook", () => {
    writeEdition("");
    const book = assemble();
    expect(book.parts.map(({ id }) => id)).toEqual(["operate", "physics"]);
    expect(book.overrides).toEqual([]);
    expect(book.edition).toMatchObject({ title: "Our handbook", owner: "Acme", name: "ours" });
  });

  it("replaces, adds, and hides passages, and tracks where each came from", () => {
    const id = getIndependentBlockId();
    writeEdition(`blocks:
  - replace: operate/series#${id}
    why: Ours fail together.
    text: Failures have common causes here.
  - after: operate/series#multiply
    why: Our number.
    text: |
      We have **thirty** of them.

      And one more.
  - hide: operate/series#by-hand
    why: Nobody does it by hand.
`);
    pin();
    const texts = listBlockTexts("operate/series");
    expect(texts).toContain("Failures have common causes here.");
    expect(texts).not.toContain("Failures are independent here.");
    expect(texts.slice(texts.indexOf("Multiply"), texts.indexOf("Multiply") + 3)).toEqual([
      "Multiply",
      "We have thirty of them.",
      "And one more.",
    ]);
    expect(texts).not.toContain("By hand");
    const chapter = findChapter(assemble(), "operate/series");
    expect(chapter?.blocks.find(({ text }) => text.startsWith("Failures"))?.override).toMatchObject({
      action: "replace",
      state: "fits",
      why: "Ours fail together.",
      baseThen: "Failures are independent here.",
    });
    expect(chapter?.overrides?.map(({ action }) => action)).toEqual(["replace", "add", "hide"]);
    expect(chapter?.blocks.find(({ text }) => text === "Multiply")?.override).toBeUndefined();
  });

  it("adds a page with a new claim, hides another page, and turns links to it into plain text", () => {
    writeEdition(
      `pages:
  - { add: operate/ours, after: operate/series, why: Ours. }
  - { hide: physics/reads, why: We teach it elsewhere. }
${customClaim}`,
      {
        "pages/operate/ours.md": customPage,
        "ledger.yaml": "- { date: 2026-11-23, practice: operate/ours, to: trial, who: Acme, why: New. }\n",
      },
    );
    pin();
    const book = assemble();
    expect(book.parts.map((part) => part.chapters.map(({ id }) => id))).toEqual([["operate/series", "operate/ours"]]);
    expect(book.claims.get("thirty")?.expect).toMatchObject({ kind: "agrees", value: 97.0431 });
    expect(findChapter(book, "operate/series")?.references).toEqual([]);
    expect(findChapter(book, "operate/ours")?.path).toBe("ours/pages/operate/ours.md");
    expect(book.ledger.at(-1)).toMatchObject({ practice: "operate/ours", path: "ours/ledger.yaml" });
  });

  it("runs a claim with its own numbers, setting the differing parameters per side", () => {
    writeEdition(`claims:
  - claim: twenty
    why: Ours.
    parameters: { dependencies: 30, availability: 99.5 }
    expect: { value: 86.04, formula: 0.995^30 }
`);
    pin();
    const editionClaim = assemble().claims.get("twenty");
    expect(editionClaim?.parameters).toMatchObject({ dependencies: 30, availability: 99.5 });
    expect(editionClaim?.control.parameters).toMatchObject({ dependencies: 1, availability: 99.5 });
    expect(editionClaim?.expect).toMatchObject({ value: 86.04, formula: "0.995^30", within: 0.02 });
  });

  it("has its own terms, sources, rings, and decisions", () => {
    writeEdition(
      `rings: { trial: pilot }
terms: [{ replace: availability, why: Ours is measured at the device. }]
`,
      {
        "glossary.yaml":
          "availability: { term: availability, definition: As devices see it. }\nsite: { term: site, definition: A place. }\n",
        "sources.yaml":
          "us-2026: { type: webpage, author: [{ literal: Acme }], title: T, container-title: C, issued: { date-parts: [[2026]] }, URL: 'https://example.org/', checked: 2026-11-23, topic: fleets, level: practice }\n",
        "ledger.yaml":
          "- { date: 2026-11-23, practice: physics/reads, from: trial, to: hold, who: Acme, why: Not for us. }\n",
      },
    );
    pin();
    const book = assemble();
    expect(book.glossary.get("availability")?.definition).toBe("As devices see it.");
    expect([...book.glossary.keys()]).toEqual(["availability", "site"]);
    expect(book.sources.get("us-2026")?.citedAs).toBe("Acme 2026");
    expect(book.ringNames).toEqual({ trial: "pilot" });
    expect(findChapter(book, "physics/reads")?.ring).toBe("hold");
    expect(book.overrides.find(({ target }) => target === "ring")).toMatchObject({ state: "fits", baseThen: "trial" });
  });

  it("can be based on another edition", () => {
    writeEdition("", {});
    write("edition.yaml", `${head}blocks:\n  - {after: operate/series#multiply, why: Group., text: Group text.}\n`);
    pin();
    const upper = join(paths.tmp, "upper");
    write(
      "edition.yaml",
      "title: Upper\nowner: Another team\nbase: ours\nblocks:\n  - {before: operate/series#multiply, why: Team., text: Team text.}\n",
      upper,
    );
    pinEdition(upper, { bookDir: paths.book, claims });
    const texts = findChapter(assemble(upper), "operate/series")!.blocks.map(({ text }) => text);
    expect(texts).toContain("Group text.");
    expect(texts).toContain("Team text.");
    expect(assemble(upper).overrides.map((override) => override.edition)).toEqual(["Our handbook", "Upper"]);
  });
});

describe("when its base changes, an edition", () => {
  const replaceIndependent = (): void => {
    const id = getIndependentBlockId();
    writeEdition(`blocks:\n  - replace: operate/series#${id}\n    why: Ours.\n    text: They fail together.\n`);
    pin();
  };

  it("keeps its own text and reports that the base's text changed", () => {
    replaceIndependent();
    editBase("operate/series.md", "Failures are independent here.", "Failures are independent here, on most days.");
    expect(assemble().overrides).toMatchObject([
      {
        state: "base changed",
        baseThen: "Failures are independent here.",
        now: { text: "Failures are independent here, on most days." },
        ours: "They fail together.",
      },
    ]);
    expect(listBlockTexts("operate/series")).toContain("They fail together.");
    expect(listBlockTexts("operate/series")).not.toContain("Failures are independent here, on most days.");
  });

  it("is current again after pinning and drops the old snapshot", () => {
    replaceIndependent();
    editBase("operate/series.md", "Failures are independent here.", "Failures are independent here, on most days.");
    pin();
    expect(assemble().overrides.map(({ state }) => state)).toEqual(["fits"]);
    expect(readdirSync(join(paths.dir, "base"))).toHaveLength(1);
    pin();
    expect(assemble().overrides.map(({ state }) => state)).toEqual(["fits"]);
  });

  it("reports that an override's target is gone", () => {
    replaceIndependent();
    editBase("operate/series.md", "Failures are independent here.\n", "See the paper for the rest.\n");
    expect(assemble().overrides).toMatchObject([{ state: "base gone", baseThen: "Failures are independent here." }]);
    expect(listBlockTexts("operate/series")).toContain("They fail together.");
  });

  it("reports changes to a claim, a page, a term, and a ring", () => {
    writeEdition(
      `pages: [{ hide: physics/reads, why: Elsewhere. }]
claims: [{ claim: twenty, why: Ours., parameters: { repairHours: 2 }, expect: { value: 98, formula: f } }]
terms: [{ replace: availability, why: Ours. }]
`,
      {
        "glossary.yaml": "availability: { term: availability, definition: Ours. }\n",
        "ledger.yaml":
          "- { date: 2026-11-23, practice: operate/series, from: ready for production, to: hold, who: Acme, why: No. }\n",
      },
    );
    pin();
    editBase("physics/reads.md", "Two reads.", "Two reads of one register.");
    editBase("glossary.yaml", "in which a service answers", "for which a service answers");
    editBase("operate/series.md", "ring: ready for production", "ring: trial");
    writeFileSync(
      join(paths.book, "ledger.yaml"),
      `${readFileSync(join(paths.book, "ledger.yaml"), "utf8")}- { date: 2026-11-24, practice: operate/series, from: ready for production, to: trial, who: T, why: W. }\n`,
    );
    const changed = claims.map((claim) =>
      claim.id === "twenty" ? { ...claim, description: "Twenty, reworded." } : claim,
    );
    const book = assembleEdition(paths.dir, { bookDir: paths.book, claims: changed });
    expect(book.overrides.map(({ target, state }) => [target, state])).toEqual([
      ["page", "base changed"],
      ["claim", "base changed"],
      ["term", "base changed"],
      ["ring", "base changed"],
    ]);
  });
});
