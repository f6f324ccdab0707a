import { bookDir, evidenceDir } from "@fieldbook/book/dir";
import {
  assembleBook,
  criteria,
  entryCriteria,
  suggestNames,
  isReviewedHere,
  listUndatedPages,
  reviewStatus,
  rings,
  shortfallsOf,
  undefinedTerms,
} from "@fieldbook/content";
import type { Book, Chapter, Ring, UnmetCriterion, CriteriaContext } from "@fieldbook/content";
import type { Claim, Evidence } from "@fieldbook/lab";
import { isCurrent, isProved } from "@fieldbook/lab";
import { experimentIdentities } from "@fieldbook/lab/node";
import {
  getEditionEvidenceDir,
  listOverriddenClaims,
  readEditionBook,
  useShippedResults,
} from "@fieldbook/site/static";
import type { Command } from "commander";
import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { loadClaims } from "../../load-claims.ts";
import { readTextFile } from "../../files.ts";
import { editionDefault, findEditionDir } from "../../find-edition.ts";
import type { Environment, ExitStatus } from "../../command-line.ts";
import { withPlaceKey } from "../../json-keys.ts";
import type { Terminal } from "../../terminal.ts";
import { UserError } from "../../terminal.ts";
import { readDisputes } from "./doctor-disputes.ts";
import { formatDueReport, formatUndatedPages, isDueSoon, listDueTasks } from "./doctor-due.ts";
import { findUnusedClaims } from "./doctor-claims.ts";
import type { ChapterProblem } from "./doctor-finding.ts";
import { checkPlaceholders } from "./doctor-placeholders.ts";
import { tryReadEvidence } from "../verify.ts";

interface DoctorOptions {
  readonly disputes?: string;
  readonly edition?: string;
  readonly ring?: string;
  readonly today?: string;
  readonly due?: true;
  readonly json?: true;
}

/** `fieldbook doctor`: checks each chapter against its ring's requirements. */
export function addDoctor(
  program: Command,
  terminal: Terminal,
  exitStatus: ExitStatus,
  environment: Environment,
): void {
  program
    .command("doctor")
    .argument("[chapter...]", "chapter IDs, such as operate/queues (default: all)")
    .option("--edition <dir>", `the edition to check (default: ${editionDefault})`)
    .option("--ring <ring>", "check the chapters against this ring's requirements instead of their own")
    .option("--disputes <source>", "the server's URL, or a file with its response to /api/v1/disputes")
    .option("--due", "only list the reviews, source checks, and runbook tests that are due within 30 days")
    .option("--today <date>", "override today's date (YYYY-MM-DD)")
    .option("--json", "print the findings as JSON")
    .action(async (names: readonly string[], options: DoctorOptions) => {
      const today = parseDate(options.today);
      const targetRing = parseRing(options.ring);
      if (options.due === true && (options.ring ?? options.disputes) !== undefined)
        throw new UserError("--due doesn't check rings or disputes. Run it without --ring and --disputes.");
      const disputed = options.disputes === undefined ? new Set<string>() : await readDisputes(options.disputes);
      useShippedResults();
      const claims = await loadClaims();
      const { book, ...evidence } = readBookOrEdition(findEditionDir(options.edition, environment), claims);
      const context: CriteriaContext = { today, disputed, ...evidence };
      const allChapters = book.parts.flatMap((part) => part.chapters);
      if (options.due === true) {
        const pages = chooseChapters([...allChapters, ...(book.pages ?? [])], names);
        const due = listDueTasks(book, claims, today, pages);
        const undated = listUndatedPages(book).flatMap((page) => (pages.includes(page) ? [page.id] : []));
        const report = { today, due, ...(undated.length > 0 && { undated }) };
        terminal.out(
          options.json === true
            ? `${JSON.stringify(report, null, 2)}\n`
            : formatDueReport(due, today) + formatUndatedPages(undated),
        );
        return;
      }
      const chapters = chooseChapters(allChapters, names);
      const placeholders = checkPlaceholders(
        chapters,
        ({ ring }) => targetRing !== undefined || ring === "ready for production",
      );
      const findings =
        targetRing === undefined
          ? [
              ...placeholders,
              ...findUnusedClaims(book, chapters, claims),
              ...checkChapters(book, chapters, context),
              ...checkBook(book, chapters, today),
            ]
          : [...placeholders, ...findUnmetCriteria(targetRing, chapters, context)];
      if (findings.some(({ fails }) => fails)) exitStatus.code = 1;
      if (options.json === true) {
        const checkedDisputes = options.disputes !== undefined;
        const report = { today, disputesAsked: checkedDisputes, findings: findings.map(withPlaceKey) };
        terminal.out(`${JSON.stringify(report, null, 2)}\n`);
      } else
        terminal.out(
          formatReport(book, chapters, findings, {
            today,
            targetRing,
            checkedDisputes: options.disputes !== undefined,
          }),
        );
    });
}

/** @throws UserError that suggests a similar chapter ID. */
function chooseChapters(all: readonly Chapter[], names: readonly string[]): readonly Chapter[] {
  if (names.length === 0) return all;
  return names.map((name) => {
    const chapter = all.find(({ id }) => id === name);
    if (chapter !== undefined) return chapter;
    const ids = all.map(({ id }) => id);
    throw new UserError(`Unknown chapter "${name}". ${suggestNames(name, ids)}`);
  });
}

const toProblem = (chapter: Chapter, unmet: UnmetCriterion, fails: boolean): ChapterProblem => ({
  ...unmet,
  chapter: chapter.id,
  ring: chapter.ring,
  fails,
});

/** Lists the problems to fix before the chapters can move to this ring. */
const findUnmetCriteria = (
  ring: Ring,
  chapters: readonly Chapter[],
  context: CriteriaContext,
): readonly ChapterProblem[] =>
  chapters.flatMap((chapter) => shortfallsOf(chapter, context, ring).map((unmet) => toProblem(chapter, unmet, true)));

/** Anything that expires is reported in every ring, even if the ring doesn't require it. So is a late first review. */
function listExpiringCriteria(
  book: Book,
  chapter: Chapter,
  today: string,
): readonly ("claims-proved" | "review-in-date" | "sources-checked")[] {
  if (!isReviewedHere(chapter, book)) return ["claims-proved"];
  return chapter.review === undefined && reviewStatus(chapter, today).overdueDays === 0
    ? ["claims-proved", "sources-checked"]
    : ["claims-proved", "review-in-date", "sources-checked"];
}

/** Lists every unmet requirement, in book order. */
const checkChapters = (book: Book, chapters: readonly Chapter[], context: CriteriaContext): readonly ChapterProblem[] =>
  chapters.flatMap((chapter) => {
    const expired = listExpiringCriteria(book, chapter, context.today)
      .filter((criterion) => !entryCriteria[chapter.ring].includes(criterion))
      .flatMap((criterion) => criteria[criterion].find(chapter, context).map((unmet) => ({ ...unmet, criterion })));
    return [...shortfallsOf(chapter, context), ...expired].map((unmet) =>
      toProblem(chapter, unmet, chapter.ring === "ready for production"),
    );
  });

/** Finds problems outside the ring requirements. */
function checkBook(book: Book, chapters: readonly Chapter[], today: string): readonly ChapterProblem[] {
  const selectedIds = new Set(chapters.map(({ id }) => id));
  const isSelected = ({ chapter }: ChapterProblem): boolean => chapter === "" || selectedIds.has(chapter);
  const isWholeBook = chapters.length === book.parts.flatMap((part) => part.chapters).length;
  // An edition may omit the pages that use one of the handbook's terms.
  const glossaryProblems = isWholeBook && !("edition" in book) ? checkGlossary(book) : [];
  return [...checkLedger(book, today).filter(isSelected), ...checkTerms(book).filter(isSelected), ...glossaryProblems];
}

/** Finds decisions dated in the future. */
const checkLedger = ({ ledger, parts }: Book, today: string): readonly ChapterProblem[] => {
  const ringOf = new Map(parts.flatMap((part) => part.chapters).map(({ id, ring }) => [id, ring]));
  return ledger
    .filter(({ date }) => date > today)
    .map(({ date, path, line, practice }) => ({
      criterion: "ledger",
      location: { path, line },
      problem: `The decision about "${practice}" is dated ${date}, but today is ${today}.`,
      hint: "Enter the date the decision was made.",
      chapter: practice,
      ring: ringOf.get(practice) ?? "withdrawn",
      fails: ringOf.get(practice) === "ready for production",
    }));
};

/** Finds terms used before they're defined. These don't affect correctness, so they never fail a ring. */
const checkTerms = (book: Book): readonly ChapterProblem[] =>
  undefinedTerms(book).map(({ chapter, location, term }) => ({
    criterion: "terms",
    location,
    problem: `"${term.term}" is used here before it's explained.`,
    hint: `Link its first use to the glossary: :term[${term.term}]{key="${term.key}"}`,
    chapter: chapter.id,
    ring: chapter.ring,
    fails: false,
  }));

/** Finds unused glossary terms. */
function checkGlossary({ parts, glossary }: Book): readonly ChapterProblem[] {
  const used = new Set(parts.flatMap((part) => part.chapters).flatMap((chapter) => chapter.terms));
  const lines = readTextFile(join(bookDir, "glossary.yaml")).split("\n");
  return [...glossary.values()]
    .filter(({ key }) => !used.has(key))
    .map(({ key, term }) => ({
      criterion: "terms",
      location: { path: "book/glossary.yaml", line: lines.findIndex((line) => line.startsWith(`${key}:`)) + 1 },
      problem: `No chapter links to the term "${term}".`,
      hint: `Use it, :term[${term}]{key="${key}"}, or remove it.`,
      chapter: "",
      ring: "glossary",
      fails: false,
    }));
}

/** @throws UserError if the date is invalid. */
function parseDate(text: string | undefined): string {
  if (text === undefined) return new Date().toISOString().slice(0, 10);
  const time = Date.parse(`${text}T00:00:00Z`);
  if (/^\d{4}-\d{2}-\d{2}$/.test(text) && new Date(time || 0).toISOString().slice(0, 10) === text) return text;
  throw new UserError(`--today takes a date such as 2026-11-23; got "${text}".`);
}

/** @throws UserError */
function parseRing(text: string | undefined): Ring | undefined {
  const match = rings.find((ring) => ring === text);
  if (text === undefined || match !== undefined) return match;
  throw new UserError(`Unknown ring "${text}". Choose one of: ${rings.join(", ")}.`);
}

type EvidenceState = Pick<CriteriaContext, "proofs" | "refuted" | "claims" | "placeOfSource">;

/** Loads the handbook or an edition, with the current evidence for its claims. */
function readBookOrEdition(
  edition: string | undefined,
  claims: readonly Claim[],
): EvidenceState & { readonly book: Book & { readonly pages?: readonly Chapter[] } } {
  const getIdentity = experimentIdentities();
  const proofs = new Map<string, Evidence>();
  const refuted = new Map<string, Evidence>();
  const loadEvidence = (claim: Claim, dir: string): void => {
    const evidence = tryReadEvidence(dir, claim.id);
    if (evidence === undefined || !isCurrent(evidence, claim, getIdentity(claim.experiment.id))) return;
    (isProved(evidence) ? proofs : refuted).set(claim.id, evidence);
  };
  const handbook = new Map(claims.map((claim) => [claim.id, claim]));
  if (edition === undefined) {
    for (const claim of claims) loadEvidence(claim, evidenceDir);
    return {
      book: assembleBook(bookDir, claims),
      proofs,
      refuted,
      claims: handbook,
      placeOfSource: createSourceLocator([bookSources]),
    };
  }
  const book = readEditionBook(edition, claims);
  const overridden = new Set(listOverriddenClaims(book).map(({ claim }) => claim.id));
  for (const claim of claims) if (!overridden.has(claim.id)) loadEvidence(claim, evidenceDir);
  for (const { claim } of listOverriddenClaims(book))
    for (const dir of book.edition.chain) loadEvidence(claim, getEditionEvidenceDir(dir));
  const sources = book.edition.chain.map(
    (dir) => [join(dir, "sources.yaml"), `${basename(dir)}/sources.yaml`] as const,
  );
  // The build checks an edition's numbers against its own evidence. The handbook's numbers don't change.
  const unchangedClaims = new Map([...handbook].filter(([id]) => !overridden.has(id)));
  return {
    book,
    proofs,
    refuted,
    claims: unchangedClaims,
    placeOfSource: createSourceLocator([...sources.toReversed(), bookSources]),
  };
}

const bookSources = [join(bookDir, "sources.yaml"), "book/sources.yaml"] as const;

/** Locates a source in the first file that defines it. */
function createSourceLocator(
  files: readonly (readonly [file: string, path: string])[],
): CriteriaContext["placeOfSource"] {
  const sourceFiles = files
    .filter(([file]) => existsSync(file))
    .map(([file, path]) => ({ path, lines: readTextFile(file).split("\n") }));
  return (key) => {
    for (const { path, lines } of sourceFiles) {
      const line = lines.findIndex((text) => text.startsWith(`${key}:`)) + 1;
      if (line > 0) return { path, line };
    }
    return { path: "book/sources.yaml", line: 1 };
  };
}

interface ReportOptions {
  readonly today: string;
  /** The value of `--ring`. */
  readonly targetRing: Ring | undefined;
  readonly checkedDisputes: boolean;
}

function formatReport(
  book: Book,
  chapters: readonly Chapter[],
  findings: readonly ChapterProblem[],
  { today, targetRing, checkedDisputes }: ReportOptions,
): string {
  const lines = findings.map(
    ({ fails, location, ring, problem, hint }) =>
      `${fails ? "✕" : "–"} ${location.path}:${location.line}: ${problem} (${ring})\n    ${hint}\n`,
  );
  const disputes = checkedDisputes
    ? ""
    : "Disputes weren't checked. A dispute is a reader's run that contradicts a claim. To check them, pass --disputes with your server's URL or a file.\n";
  const chapterCount = chapters.length === 1 ? "1 chapter" : `${chapters.length} chapters`;
  const failing = new Set(findings.filter(({ fails }) => fails).map(({ chapter }) => chapter)).size;
  if (targetRing !== undefined) {
    const end = failing === 0 ? "nothing is missing" : "the items above are missing";
    return `${lines.join("")}${chapterCount} checked for "${targetRing}": ${end}.\n${disputes}`;
  }
  const dueSoon = chapters
    .filter((chapter) => isReviewedHere(chapter, book))
    .map((chapter) => ({ chapter, status: reviewStatus(chapter, today) }))
    .filter(({ status: { due, overdueDays } }) => due !== undefined && overdueDays === 0 && isDueSoon(due, today))
    .map(({ chapter, status }) => `– ${chapter.path}: the next review is due by ${status.due ?? ""}.\n`);
  const ready = chapters.filter(({ ring }) => ring === "ready for production").length;
  const unreviewed = chapters.filter(({ review }) => review === undefined).length;
  const readiness =
    failing === 0
      ? "all of those meet that ring's requirements"
      : `${failing} of those don't meet that ring's requirements`;
  const summary = `${chapterCount}, ${ready} of them ready for production${ready === 0 ? "" : `; ${readiness}`}.\n`;
  const reviews = unreviewed === 0 ? "" : `Not reviewed by a person yet: ${unreviewed}.\n`;
  return [...lines, ...dueSoon, summary, reviews, disputes].join("");
}
