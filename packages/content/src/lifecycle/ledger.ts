import { findListItemLines, suggestNames, textSchema } from "@fieldbook/input";
import * as v from "valibot";
import type { Chapter } from "../chapter.ts";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import { isKnownId } from "../parse/former-ids.ts";
import { rings } from "../parse/front-matter.ts";
import { dateSchema, keySchema, readYaml } from "../yaml-data.ts";

const ringList = rings.join(", ");
const ringValues = [...rings, "withdrawn"] as const;

const entrySchema = v.strictObject({
  /** The date of the decision. */
  date: dateSchema,
  /** The chapter ID. */
  practice: v.pipe(
    v.string("expected a chapter's part and file name"),
    v.regex(/^[a-z0-9-]+(?:\/[a-z0-9-]+)+$/, "expected a chapter's part and file name, such as operate/queues"),
  ),
  /** The previous ring. Absent in a chapter's first entry. */
  from: v.optional(v.picklist(ringValues, `expected one of ${ringList}`)),
  /** The new ring. It equals `from` for a confirmation, and is "withdrawn" if the chapter was removed. */
  to: v.picklist(ringValues, `expected one of ${ringList}, or "withdrawn" for a removed chapter`),
  /** The person who decided. */
  who: textSchema,
  /** The reason, in a sentence or two. Optional if there's a `review`. */
  why: v.optional(textSchema),
  /** The scope of the review by `who`. Setting this signs a review. */
  review: v.optional(textSchema),
  /** The basis for the decision. */
  evidence: v.optional(
    v.strictObject({
      claims: v.array(keySchema, "expected a list of claim IDs"),
      /** The digest of the chapter's evidence on that date. See `VerificationStatus`. */
      digest: v.optional(
        v.pipe(v.string("expected a digest"), v.regex(/^[0-9a-f]{12}$/, "expected 12 hexadecimal digits")),
      ),
    }),
  ),
});

/** A decision about a chapter's ring. */
export interface LedgerEntry extends Omit<v.InferOutput<typeof entrySchema>, "why"> {
  readonly why: string;
  /** The ledger's path, for error messages. */
  readonly path: string;
  /** The 1-based line in the ledger. */
  readonly line: number;
}

/** Decisions, oldest first. */
export type Ledger = readonly LedgerEntry[];

/**
 * Parses `ledger.yaml`, a list of decisions, oldest first. Each entry must start in the ring where the chapter's
 * previous entry ended.
 *
 * @param startsAnywhere Allows a chapter's first entry to start in any ring, because an edition continues from its base
 * @throws ContentError
 */
export function parseLedger(text: string, path: string, startsAnywhere = false): Ledger {
  const parsed = readYaml(text, v.array(entrySchema, "expected a list of entries"), { path, firstLine: 1 });
  const lines = findListItemLines(text);
  const entries = parsed.map((entry, index) => withReason(entry, { path, line: lines[index] ?? 1 }));
  const last = new Map<string, LedgerEntry>();
  for (const [index, entry] of entries.entries()) {
    const previous = entries[index - 1];
    if (previous !== undefined && entry.date < previous.date) {
      const problem = `The entry dated ${entry.date} comes after one dated ${previous.date}.`;
      throw new ContentError(
        { path, line: entry.line },
        problem,
        "Add new entries at the end, and don't change old ones.",
      );
    }
    if (last.has(entry.practice) || !startsAnywhere) checkFrom(entry, last.get(entry.practice));
    checkEvidence(entry);
    last.set(entry.practice, entry);
  }
  return entries;
}

function withReason(entry: v.InferOutput<typeof entrySchema>, location: SourceLocation): LedgerEntry {
  const why = entry.why ?? entry.review;
  if (why !== undefined) return { ...entry, why, ...location };
  throw new ContentError(
    location,
    "The entry gives no reason.",
    "Add why: with a reason, or review: describing what the reviewer checked.",
  );
}

function checkFrom(entry: LedgerEntry, previous: LedgerEntry | undefined): void {
  // A chapter with no entry is in "assess".
  if ((entry.from ?? "assess") === (previous?.to ?? "assess")) return;
  const location = { path: entry.path, line: entry.line };
  if (previous === undefined) {
    const problem = `This is the first entry for "${entry.practice}", but it has from: ${entry.from ?? ""}.`;
    throw new ContentError(location, problem, "Remove `from`, or add the missing entry before it.");
  }
  throw new ContentError(
    location,
    `"${entry.practice}" has been in "${previous.to}" since ${previous.date}, but this entry moves it from "${entry.from ?? "nowhere"}".`,
    `Use from: ${previous.to}, or add the missing entry in between.`,
  );
}

/** Requires evidence for a move to "ready for production", because readers rely on that ring. */
function checkEvidence({ to, evidence, practice, path, line }: LedgerEntry): void {
  if (to !== "ready for production" || evidence !== undefined) return;
  const hint = "Add evidence: with the claims that support the decision.";
  throw new ContentError({ path, line }, `"${practice}" is moving to "${to}" without evidence.`, hint);
}

/** Returns each chapter's latest entry. */
export const indexLatestEntries = (ledger: Ledger): ReadonlyMap<string, LedgerEntry> =>
  new Map(ledger.map((entry) => [entry.practice, entry]));

/**
 * Checks that the ledger and the chapters are consistent.
 *
 * @throws ContentError located in whichever file needs the fix
 */
export function checkLedger(ledger: Ledger, chapters: readonly Chapter[]): void {
  const byId = new Map(chapters.map((chapter) => [chapter.id, chapter]));
  for (const entry of indexLatestEntries(ledger).values()) checkEntry(entry, byId);
}

function checkEntry(entry: LedgerEntry, chapters: ReadonlyMap<string, Chapter>): void {
  const location = { path: entry.path, line: entry.line };
  const chapter = chapters.get(entry.practice);
  if (entry.to === "withdrawn") {
    if (chapter === undefined) return;
    const hint = "Remove the chapter from parts.yaml, or add an entry with from: withdrawn.";
    throw new ContentError(
      location,
      `"${entry.practice}" was withdrawn on ${entry.date}, but its chapter still exists.`,
      hint,
    );
  }
  if (chapter === undefined) {
    const hint = `${suggestNames(entry.practice, chapters.keys())} If the chapter was removed, add a final entry with to: withdrawn.`;
    throw new ContentError(location, `Unknown chapter "${entry.practice}".`, hint);
  }
  const unknown = entry.evidence?.claims.find((claim) => !isKnownId(chapter, claim));
  if (unknown !== undefined) {
    const hint = `${suggestNames(unknown, chapter.claims)} If the claim was removed, add an entry that confirms the ring without it.`;
    throw new ContentError(location, `The chapter "${chapter.id}" has no claim "${unknown}".`, hint);
  }
}
