import type { Claim, Evidence } from "@fieldbook/lab";
import { slugify } from "../parse/block-ids.ts";
import { limitsHeading } from "../parse/book-lint.ts";
import type { Source } from "../assemble/sources.ts";
import type { Chapter } from "../chapter.ts";
import type { SourceLocation } from "../content-error.ts";
import { addDays, countDaysBetween } from "../date.ts";
import type { Ring } from "../parse/front-matter.ts";
import { numberProblem } from "../parse/quoted-number.ts";
import { reviewStatus } from "./review-status.ts";
import { sourceCheckDays } from "./source-schedule.ts";
import type { Proofs } from "./verification-status.ts";

/** The facts that a chapter is checked against. */
export interface CriteriaContext {
  /** YYYY-MM-DD. */
  readonly today: string;
  readonly proofs: Proofs;
  readonly claims: ReadonlyMap<string, Claim>;
  /** Evidence from the current engine that contradicts its claim or shows that its control doesn't fail. */
  readonly refuted: Proofs;
  /** IDs of claims contradicted by an open counterexample. */
  readonly disputed: ReadonlySet<string>;
  /** Returns a source's location, for error messages. */
  readonly placeOfSource: (key: string) => SourceLocation;
}

/** An unmet criterion, with its location and fix. */
export interface UnmetCriterion {
  readonly criterion: CriterionId;
  readonly location: SourceLocation;
  /** The problem, as a complete sentence. */
  readonly problem: string;
  readonly hint: string;
}

type Problem = Omit<UnmetCriterion, "criterion">;

interface Criterion {
  /** The wording used in the documentation. */
  readonly description: string;
  readonly find: (chapter: Chapter, context: CriteriaContext) => readonly Problem[];
}

const toLocation = (chapter: Chapter, line: number): SourceLocation => ({ path: chapter.path, line });
const locateClaim = (chapter: Chapter, claim: string): SourceLocation =>
  toLocation(chapter, chapter.blocks.find((block) => block.kind === "claim" && block.claim === claim)?.line ?? 1);
const formatDays = (count: number): string => `${count} ${count === 1 ? "day" : "days"}`;

function findReviewProblems(chapter: Chapter, { today }: CriteriaContext): readonly Problem[] {
  const { review, path } = chapter;
  if (review === undefined) {
    const { due = "", overdueDays } = reviewStatus(chapter, today);
    const overdue = overdueDays === 0 ? "" : ` The first review was due by ${due}.`;
    const hint =
      "A person must read the chapter and sign a review, either on the page or with review: in a ledger entry.";
    return [{ location: { path, line: 1 }, problem: `No person has reviewed the chapter yet.${overdue}`, hint }];
  }
  const { day, by, location } = review;
  if (day > today) {
    const problem = `The review is dated ${day}, but today is ${today}.`;
    return [{ location, problem, hint: "Enter the date the chapter was reviewed." }];
  }
  const due = addDays(day, chapter.reviewEveryDays);
  if (due >= today) return [];
  const problem = `The review by ${by} expired on ${due}, ${formatDays(countDaysBetween(due, today))} ago.`;
  return [
    {
      location,
      problem,
      hint: "Review the chapter again, or move it to another ring with an entry in the ledger.",
    },
  ];
}

const findUnproved = (chapter: Chapter, { proofs, refuted }: CriteriaContext): readonly Problem[] =>
  chapter.claims
    .filter((claim) => !proofs.has(claim))
    .map((claim) => {
      const counterEvidence = refuted.get(claim);
      if (counterEvidence !== undefined)
        return { location: locateClaim(chapter, claim), ...refutation(counterEvidence) };
      return {
        location: locateClaim(chapter, claim),
        problem: `The claim "${claim}" isn't verified with the current engine.`,
        hint: `Run: npx --no-install fieldbook verify ${claim} --write`,
      };
    });

function findRetired({ path, retiredClaimCount = 0 }: Chapter): readonly Problem[] {
  if (retiredClaimCount === 0) return [];
  const problem = `${retiredClaimCount} of the chapter's claims can no longer run.`;
  return [{ location: { path, line: 1 }, problem, hint: "To see why, run fieldbook edition check on the edition." }];
}

/** Describes how evidence contradicts its claim. */
export function refutation({ claim, sides }: Evidence): Omit<Problem, "location"> {
  const failedSide = sides.claim.met ? sides.control : sides.claim;
  const subject = sides.claim.met
    ? `The control for the claim "${claim}" doesn't fail as expected`
    : `The claim "${claim}" is false`;
  return {
    problem: `${subject}: expected "${failedSide.expect.kind}", found ${failedSide.message}.`,
    hint: "Fix its sentence and expectation, or remove it; an edition can also move the chapter to another ring.",
  };
}

/** Skips numbers from unproved claims, which are reported separately. */
const findIncorrectNumbers = (chapter: Chapter, { claims, proofs }: CriteriaContext): readonly Problem[] =>
  chapter.numbers.flatMap(({ path, line, ...number }) => {
    const claim = claims.get(number.claim);
    const proof = proofs.get(number.claim);
    if (claim === undefined || proof === undefined) return [];
    const problem = numberProblem({ ...number, path, line }, claim, proof);
    if (problem === undefined) return [];
    const hint = "Use the number from the evidence, and update the sentence.";
    return [{ location: { path, line }, problem: `Incorrect number: ${problem}.`, hint }];
  });

function findMissingControl(chapter: Chapter, { proofs }: CriteriaContext): readonly Problem[] {
  if (chapter.claims.some((claim) => proofs.get(claim)?.sides.control.met === true)) return [];
  const hint = `Add one with ::claim{id="…"} and verify it: npx --no-install fieldbook verify --changed --write`;
  return [
    {
      location: toLocation(chapter, 1),
      problem: "None of the chapter's claims has a control that fails as expected.",
      hint,
    },
  ];
}

const findTooFewSources =
  (min: number) =>
  (chapter: Chapter): readonly Problem[] => {
    const { length } = chapter.sources;
    if (length >= min) return [];
    const problem = `The chapter cites ${length} ${length === 1 ? "source" : "sources"}, but needs at least ${min}.`;
    return [{ location: toLocation(chapter, 1), problem, hint: `Cite your sources: :cite[…]{key="…"}` }];
  };

const findStaleSources = (
  chapter: Chapter,
  { today, placeOfSource: locateSource }: CriteriaContext,
): readonly Problem[] =>
  chapter.sources.flatMap((source) => {
    const problem = findSourceProblem(source, today);
    if (problem === undefined) return [];
    const hint = "Open it, check that it supports the citation, and set `checked`.";
    return [{ location: locateSource(source.key), problem, hint }];
  });

function findSourceProblem({ key, checked, canChange }: Source, today: string): string | undefined {
  if (checked === undefined) return `The source "${key}" hasn't been checked yet.`;
  if (checked > today) return `The source "${key}" is marked as checked on ${checked}, but today is ${today}.`;
  if (canChange === false || addDays(checked, sourceCheckDays) >= today) return undefined;
  return `The source "${key}" was last checked on ${checked}, ${formatDays(countDaysBetween(checked, today))} ago.`;
}

const findMissingBox =
  (lens: "manager" | "executive") =>
  (chapter: Chapter): readonly Problem[] =>
    chapter.blocks.some((block) => block.kind === "lens" && (block.for === lens || block.form !== undefined))
      ? []
      : [
          {
            location: toLocation(chapter, 1),
            problem: `The chapter has no ${lens} box.`,
            hint: `Add :::lens{for=${lens}} … :::`,
          },
        ];

function findMissingLimits(chapter: Chapter): readonly Problem[] {
  if (chapter.blocks.some((block) => block.kind === "heading" && block.id === slugify(limitsHeading))) return [];
  const hint = `Add a section "## ${limitsHeading}".`;
  return [{ location: toLocation(chapter, 1), problem: "The chapter has no Limits section.", hint }];
}

const findDisputed = (chapter: Chapter, { disputed }: CriteriaContext): readonly Problem[] =>
  chapter.claims
    .filter((claim) => disputed.has(claim))
    .map((claim) => ({
      location: locateClaim(chapter, claim),
      problem: `The claim "${claim}" is disputed by an open counterexample.`,
      hint: "Fix the claim, or resolve the thread with a reason.",
    }));

/** All criteria by ID. */
export const criteria = {
  "review-in-date": {
    description: "A person has reviewed it, and the review is up to date.",
    find: findReviewProblems,
  },
  "claims-proved": {
    description: "Every claim is verified with the current engine.",
    find: (chapter, context) => [...findUnproved(chapter, context), ...findRetired(chapter)],
  },
  "numbers-right": { description: "Each number quoted from a claim matches its evidence.", find: findIncorrectNumbers },
  "has-control": { description: "At least one claim has a control that fails as expected.", find: findMissingControl },
  "has-source": { description: "It cites at least one source.", find: findTooFewSources(1) },
  "two-sources": { description: "It cites at least two sources.", find: findTooFewSources(2) },
  "sources-checked": {
    description: `Each source was checked, and within the last ${sourceCheckDays} days if it can change.`,
    find: findStaleSources,
  },
  "managers-box": { description: "It has a box for managers.", find: findMissingBox("manager") },
  "executives-box": { description: "It has a box for executives.", find: findMissingBox("executive") },
  "limits-said": { description: "It has a section on its limits.", find: findMissingLimits },
  "not-disputed": { description: "No open counterexample disputes a claim.", find: findDisputed },
} satisfies Readonly<Record<string, Criterion>>;

export type CriterionId = keyof typeof criteria;

/** Each ring's requirements. Moving to "hold" is always allowed and needs only a reason in the ledger. */
export const entryCriteria: Readonly<Record<Ring, readonly CriterionId[]>> = {
  "ready for production": [
    "review-in-date",
    "claims-proved",
    "numbers-right",
    "has-control",
    "two-sources",
    "sources-checked",
    "managers-box",
    "executives-box",
    "limits-said",
    "not-disputed",
  ],
  trial: ["claims-proved", "numbers-right", "has-control", "has-source", "limits-said"],
  assess: ["numbers-right", "has-source"],
  hold: [],
};

/** Returns the criteria a chapter doesn't meet for a ring, which defaults to its current ring. */
export const shortfallsOf = (
  chapter: Chapter,
  context: CriteriaContext,
  ring: Ring = chapter.ring,
): readonly UnmetCriterion[] =>
  entryCriteria[ring].flatMap((criterion) =>
    criteria[criterion].find(chapter, context).map((problem) => ({ ...problem, criterion })),
  );
