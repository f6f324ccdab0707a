import { bookDir } from "@fieldbook/book/dir";
import { assembleBook, numberProblem } from "@fieldbook/content";
import { chunksOf, mergeTallies, runChunk } from "@fieldbook/lab";
import type { Claim } from "@fieldbook/lab";
import { engineIdentity, experimentIdentities, proveClaim, writeEvidence } from "@fieldbook/lab/node";
import type { StoredEvidence } from "@fieldbook/lab/node";
import { withFigure } from "@fieldbook/site/static";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { writeFile } from "../../files.ts";
import { UserError } from "../../terminal.ts";

/** The files to write, keyed by path relative to the book. */
export type Draft = ReadonlyMap<string, string>;

/** Runs the project's formatter if it's installed. Unsupported file types are left alone. */
const formatter = fileURLToPath(new URL("../../../../../node_modules/.bin/oxfmt", import.meta.url));

/**
 * Writes all of a draft's files or none of them. The draft is first validated in a copy of the book, where its claim is
 * verified.
 *
 * @param claim The ID of the draft's claim, if it has one.
 * @param dir The book's directory.
 * @throws UserError if the draft would make the book invalid.
 */
export async function writeValidated(
  draft: Draft,
  claim: string | undefined,
  today: string,
  dir: string = bookDir,
): Promise<void> {
  // Put the copy next to the book so that its code resolves the same packages.
  const cache = join(dirname(dir), ".cache");
  mkdirSync(cache, { recursive: true });
  const scratch = mkdtempSync(join(cache, "draft-"));
  try {
    const book = join(scratch, basename(dir));
    cpSync(dir, book, { recursive: true, filter: (path) => basename(path) !== "node_modules" });
    writeDraft(book, draft);
    const verified = await validateBook(book, claim, today);
    writeDraft(dir, draft);
    if (existsSync(formatter))
      spawnSync(
        formatter,
        [...draft.keys()].map((file) => join(dir, file)),
      );
    if (verified === undefined) return;
    // A new experiment can only be hashed once it's in its final location.
    const engine = experimentIdentities()(verified.claim.experiment.id);
    writeEvidence(join(dir, "evidence"), { ...verified.evidence, engine });
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

interface VerifiedClaim {
  readonly claim: Claim;
  readonly evidence: StoredEvidence;
}

async function validateBook(book: string, id: string | undefined, today: string): Promise<VerifiedClaim | undefined> {
  try {
    const { claims } = (await import(pathToFileURL(join(book, "index.ts")).href)) as {
      readonly claims: readonly Claim[];
    };
    const assembled = assembleBook(book, claims);
    if (id === undefined) return undefined;
    const claim = claims.find((candidate) => candidate.id === id)!;
    const evidence = withFigure(claim, await verifyDraftClaim(claim, today));
    const numbers = assembled.parts.flatMap(({ chapters }) => chapters.flatMap((chapter) => chapter.numbers));
    const mismatch = numbers.find(
      (number) => number.claim === id && numberProblem(number, claim, evidence) !== undefined,
    );
    if (mismatch !== undefined) throw new Error(`the number "${mismatch.text}" doesn't match what "${id}" measures`);
    return { claim, evidence };
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new UserError(`Nothing was written, because the book would no longer pass its checks. ${reason}`);
  }
}

/** Runs without worker threads, which can only load experiments from the real book. */
const verifyDraftClaim = (claim: Claim, date: string): Promise<StoredEvidence> =>
  proveClaim(
    claim,
    {
      run: ({ values, wanted: properties, seeds }) =>
        Promise.resolve(
          chunksOf(seeds)
            .map(({ firstSeed, count }) => runChunk(claim.experiment, values, firstSeed, count, properties))
            .reduce(mergeTallies),
        ),
    },
    { engine: engineIdentity(), date },
  );

/** A new part has no `claims` or `scenarios` directory yet. */
function writeDraft(book: string, draft: Draft): void {
  for (const [file, text] of draft) {
    mkdirSync(dirname(join(book, file)), { recursive: true });
    writeFile(join(book, file), text, true);
  }
}
