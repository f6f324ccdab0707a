import { undefinedTerms } from "@fieldbook/content";
import { claims } from "@fieldbook/book";
import { evidenceDir } from "@fieldbook/book/dir";
import { experimentIdentities, readEvidence } from "@fieldbook/lab/node";
import { describe, expect, test } from "vitest";
import { edges } from "../../features/map/edges.ts";
import { products } from "../../features/map/products.ts";
import type { EditionClaim } from "./read-edition.ts";
import { book } from "./site-book.fixture.ts";
import { assertNumbersMatch } from "./site-book.ts";

describe("the current handbook", () => {
  const chapters = book.parts.flatMap((part) => part.chapters);

  test("has every chapter in a part and every claim in a chapter", () => {
    expect(chapters.length).toBeGreaterThanOrEqual(11);
    expect(new Set(chapters.map((chapter) => chapter.id)).size).toBe(chapters.length);
    expect(chapters.flatMap((chapter) => chapter.claims).toSorted()).toEqual([...book.claims.keys()].toSorted());
  });

  test("has no unused glossary terms", () => {
    const used = new Set(chapters.flatMap((chapter) => chapter.terms));
    expect([...book.glossary.keys()].filter((key) => !used.has(key))).toEqual([]);
  });

  test("defines each glossary term before using it", () => {
    expect(undefinedTerms(book).map(({ location, term }) => `${location.path}:${location.line} ${term.term}`)).toEqual(
      [],
    );
  });

  test("renders every diagram with a title", () => {
    const code = chapters.flatMap(({ blocks }) => blocks.flatMap((block) => (block.kind === "code" ? [block] : [])));
    const diagrams = code.filter(({ content }) => content.type === "code" && content.lang === "mermaid");
    expect(diagrams.length).toBeGreaterThan(0);
    expect(diagrams.filter(({ content }) => content.data?.sequence?.title === undefined)).toEqual([]);
  });

  test("has the sources and claims that the consistency map cites", () => {
    expect(products.filter(({ source }) => !book.sources.has(source))).toEqual([]);
    expect(edges.filter(({ claim }) => claim !== undefined && !book.claims.has(claim))).toEqual([]);
  });

  test("only marks claims as verified if this engine proved them", () => {
    const getIdentity = experimentIdentities();
    for (const [id, evidence] of book.evidence) {
      // Evidence keeps the version that first ran this code, so only the digest has to be current.
      expect(evidence.engine.digest, id).toBe(getIdentity(book.claims.get(id)!.experiment.id).digest);
      expect([evidence.sides.claim.met, evidence.sides.control.met]).toEqual([true, true]);
    }
  });
});

test("a wrong number in an answer's file fails the build", () => {
  const claim = "dip-with-naive-retries";
  const number = { claim, text: "12.5 %", of: undefined, side: "claim", path: "book/answers/why.md", line: 7 };
  const parts = [{ chapters: [{ id: "robust/overload", numbers: [number] }] }] as never;
  const evidence = new Map([[claim, readEvidence(evidenceDir, claim)!]]);
  expect(() => assertNumbersMatch({ parts, evidence, here: new Map() }, claims)).toThrow("why.md:7: Incorrect number");
});

describe("a number that an edition quotes", () => {
  const claim = claims.find(({ id }) => id === "dip-with-naive-retries")!;
  const evidence = readEvidence(evidenceDir, claim.id)!;
  const check = (action: "add" | "change", text: string): void => {
    const editionClaim = { override: { action }, claim, evidence } as unknown as EditionClaim;
    const number = { claim: claim.id, text, of: undefined, side: "claim", path: "editions/ours/page.md", line: 7 };
    const parts = [{ chapters: [{ id: "ours/page", numbers: [number] }] }] as never;
    assertNumbersMatch({ parts, evidence: new Map(), here: new Map([[claim.id, editionClaim]]) }, claims);
  };

  test("fails the build if it's wrong about a claim that only the edition has", () => {
    expect(() => check("add", "12.5 %")).toThrow('editions/ours/page.md:7: Incorrect number: the text has "12.5 %"');
  });

  test("may differ from the handbook's if the edition changed the claim", () => {
    expect(() => check("change", "12.5 %")).not.toThrow();
  });
});
