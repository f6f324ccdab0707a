import type { Claim, Evidence } from "@fieldbook/lab";
import { describe, expect, it } from "vitest";
import type { Chapter } from "../chapter.ts";
import { rings } from "../parse/front-matter.ts";
import { parseFixture } from "../small-book.fixture.ts";
import { criteria, entryCriteria, shortfallsOf } from "./criteria.ts";
import type { CriteriaContext } from "./criteria.ts";
import { describeReview, reviewStatus } from "./review-status.ts";
import { verificationStatus } from "./verification-status.ts";

const fixture = parseFixture();
const [first] = fixture.sources;
const chapter: Chapter = { ...fixture, sources: [first!, { ...first!, key: "another" }] };

const side = (met: boolean, digest: string) =>
  ({ met, digest, parameters: {} }) as unknown as Evidence["sides"]["claim"];
const evidence = (claim: string, controlMet = true, date = "2026-11-23"): Evidence => ({
  claim,
  description: "It holds.",
  engine: { version: "0.1.0", digest: "aaaaaaaaaaaa" },
  date,
  sides: { claim: side(true, "11111111"), control: side(controlMet, "22222222") },
});

const createContext = (changes: Partial<CriteriaContext> = {}): CriteriaContext => ({
  today: "2026-12-01",
  proofs: new Map([["twenty", evidence("twenty")]]),
  claims: new Map(),
  refuted: new Map(),
  disputed: new Set(),
  placeOfSource: (key) => ({ path: "book/sources.yaml", line: key === "another" ? 9 : 2 }),
  ...changes,
});

const listProblems = (changes: Partial<CriteriaContext>, target: Chapter = chapter): readonly string[] =>
  shortfallsOf(target, createContext(changes)).map(
    ({ location, problem }) => `${location.path}:${location.line}: ${problem}`,
  );

describe("ready for production", () => {
  it("is met by the fixture", () => {
    expect(shortfallsOf(chapter, createContext())).toEqual([]);
  });

  it("fails the day after a review expires", () => {
    expect(listProblems({ today: "2027-05-22" })).toEqual([]);
    expect(listProblems({ today: "2027-05-23" })).toEqual([
      "book/operate/series.md:7: The review by The editors expired on 2027-05-22, 1 day ago.",
    ]);
  });

  it("fails without a human review", () => {
    const { review: _, ...unreviewed } = chapter;
    expect(listProblems({}, unreviewed)).toEqual(["book/operate/series.md:1: No person has reviewed the chapter yet."]);
  });

  it("fails if a source check is dated in the future", () => {
    const sources = chapter.sources.map((source) => ({ ...source, checked: "2026-12-02" }));
    expect(listProblems({}, { ...chapter, sources })[0]).toMatch(
      /is marked as checked on 2026-12-02, but today is 2026-12-01/,
    );
  });

  it("fails if a review is dated in the future", () => {
    const dated = { sources: chapter.sources.map((source) => ({ ...source, checked: "2026-11-01" })) };
    expect(listProblems({ today: "2026-11-22" }, { ...chapter, ...dated })).toEqual([
      "book/operate/series.md:7: The review is dated 2026-11-23, but today is 2026-11-22.",
    ]);
  });

  it("fails, with the result, for a refuted claim or a control that doesn't fail", () => {
    const met = side(true, "1");
    const unmet = { met: false, expect: { kind: "holds" }, message: "violated in 3 runs" };
    const createProofs = (sides: object) => new Map([["twenty", { claim: "twenty", sides } as unknown as Evidence]]);
    expect(listProblems({ proofs: new Map(), refuted: createProofs({ claim: unmet, control: met }) })[0]).toMatch(
      /: The claim "twenty" is false: expected "holds", found violated in 3 runs\.$/,
    );
    expect(listProblems({ proofs: new Map(), refuted: createProofs({ claim: met, control: unmet }) })[0]).toContain(
      `The control for the claim "twenty" doesn't fail as expected`,
    );
  });

  it("fails at the line of a number that doesn't match the evidence", () => {
    const claims = new Map([
      ["twenty", { id: "twenty", experiment: { metrics: {}, parameters: {} } } as unknown as Claim],
    ]);
    const [number] = chapter.numbers;
    const problems = listProblems({ claims }, { ...chapter, numbers: [{ ...number!, of: "nothing" }] });
    expect(problems).toEqual([
      'book/operate/series.md:14: Incorrect number: the claim "twenty" has no number "nothing"; it has .',
    ]);
    expect(listProblems({ claims, proofs: new Map() }, { ...chapter, numbers: [number!] }).join()).not.toContain(
      "A number",
    );
  });

  it("fails at the line of a claim that the current engine hasn't proved", () => {
    const line = chapter.blocks.find((block) => block.kind === "claim")!.line;
    expect(listProblems({ proofs: new Map() })).toEqual([
      `book/operate/series.md:${line}: The claim "twenty" isn't verified with the current engine.`,
      "book/operate/series.md:1: None of the chapter's claims has a control that fails as expected.",
    ]);
  });

  it("fails for a claim without a failing control", () => {
    expect(listProblems({ proofs: new Map([["twenty", evidence("twenty", false)]]) })).toEqual([
      "book/operate/series.md:1: None of the chapter's claims has a control that fails as expected.",
    ]);
  });

  it("fails for a disputed claim", () => {
    expect(listProblems({ disputed: new Set(["twenty", "elsewhere"]) }).map((line) => line.split(": ")[1])).toEqual([
      'The claim "twenty" is disputed by an open counterexample.',
    ]);
  });

  it("fails with only one source, or with one that was last checked 401 days ago", () => {
    expect(listProblems({}, { ...chapter, sources: chapter.sources.slice(0, 1) })).toEqual([
      "book/operate/series.md:1: The chapter cites 1 source, but needs at least 2.",
    ]);
    const [recent, expired] = chapter.sources;
    const aged: Chapter = { ...chapter, sources: [recent!, { ...expired!, checked: "2025-10-26" }] };
    expect(listProblems({ today: "2026-11-30" }, aged)).toEqual([]);
    expect(listProblems({ today: "2026-12-01" }, aged)).toEqual([
      'book/sources.yaml:9: The source "another" was last checked on 2025-10-26, 401 days ago.',
    ]);
  });

  it("fails without a box for each audience or a Limits section", () => {
    const bare: Chapter = { ...chapter, blocks: chapter.blocks.filter(({ kind }) => kind === "claim") };
    expect(shortfallsOf(bare, createContext()).map(({ criterion }) => criterion)).toEqual([
      "managers-box",
      "executives-box",
      "limits-said",
    ]);
  });
});

it("a lower ring requires no more than a higher one, apart from the number of sources", () => {
  for (const [index, ring] of rings.entries()) {
    const higher = rings[index - 1];
    if (higher === undefined) continue;
    const required = new Set<string>([...entryCriteria[higher], "has-source"]);
    expect(entryCriteria[ring].filter((criterion) => !required.has(criterion))).toEqual([]);
  }
  expect(shortfallsOf(chapter, createContext({ today: "2030-01-01" }), "trial")).toEqual([]);
  expect(shortfallsOf({ ...chapter, sources: [] }, createContext(), "assess")).toHaveLength(1);
});

it("every criterion is required by some ring", () => {
  const required = new Set(rings.flatMap((ring) => entryCriteria[ring]));
  expect(Object.keys(criteria).filter((criterion) => !required.has(criterion as keyof typeof criteria))).toEqual([]);
});

it("a chapter shows who wrote and reviewed it", () => {
  const { review, owner: _, ...unowned } = chapter;
  expect(describeReview(unowned)).toBe("Drafted and checked by a model; not yet reviewed by a person.");
  expect(describeReview({ ...unowned, owner: "Ann" })).toBe("Owner: Ann. Not yet reviewed by a person.");
  expect(describeReview({ ...unowned, review: review! })).toBe(
    "Reviewed by The editors on 2026-11-23. The next review is due by 2027-05-22.",
  );
});

describe("review and verification status", () => {
  it("covers human reviews", () => {
    expect(reviewStatus(chapter, "2027-05-25")).toEqual({
      owner: "The editors",
      reviewed: "2026-11-23",
      reviewer: "The editors",
      isDraftedByModel: false,
      everyDays: 180,
      due: "2027-05-22",
      overdueDays: 3,
      sources: 2,
      sourcesChecked: first!.checked,
    });
  });

  it("covers machine verification, with the oldest proof's date and a digest of the runs", () => {
    const engine = { version: "0.1.0", digest: "aaaaaaaaaaaa" };
    const proofs = new Map([evidence("a", true, "2026-11-20"), evidence("b")].map((item) => [item.claim, item]));
    const status = verificationStatus({ claims: ["a", "b", "c"] }, proofs, engine);
    expect(status).toMatchObject({ claims: 3, proved: 2, controls: 2, engine: "0.1.0", date: "2026-11-20" });
    expect(status.digest).toMatch(/^[0-9a-f]{12}$/);
    expect(verificationStatus({ claims: ["b", "a"] }, proofs, engine).digest).toBe(status.digest);
    expect(verificationStatus({ claims: ["a"] }, proofs, engine).digest).not.toBe(status.digest);
    expect(verificationStatus({ claims: ["c"] }, proofs, engine)).toEqual({
      claims: 1,
      proved: 0,
      controls: 0,
      engine: "0.1.0",
    });
  });
});
