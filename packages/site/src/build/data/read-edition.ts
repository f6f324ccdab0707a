import { bookDir, evidenceDir } from "@fieldbook/book/dir";
import { assembleEdition, ContentError } from "@fieldbook/content";
import type { EditionBook, Override, PublishedIds } from "@fieldbook/content";
import { isOutdated } from "@fieldbook/content/browser";
import { completeValues, isCurrent, isProved } from "@fieldbook/lab";
import type { Claim, EngineIdentity, Evidence } from "@fieldbook/lab";
import { readEvidence } from "@fieldbook/lab/node";
import { join } from "node:path";

/** A claim's result with an edition's numbers. */
export interface EditionClaim {
  readonly claim: Claim;
  readonly override: Override;
  /** The evidence for the edition's numbers. */
  readonly evidence: Evidence;
  /** The evidence for the handbook's numbers, if there is any. */
  readonly handbook: Evidence | undefined;
  /** "no difference" means that the claim holds even without the mechanism. */
  readonly standing: "holds" | "does not hold" | "no difference" | "not run again";
}

/** Returns an edition's evidence directory. */
export const getEditionEvidenceDir = (editionDir: string): string => join(editionDir, "evidence");

/** Returns the claims that have edition-specific numbers, in the edition's order. */
export function listOverriddenClaims(
  book: EditionBook,
): readonly { readonly claim: Claim; readonly override: Override }[] {
  return book.overrides
    .filter(({ target, state }) => target === "claim" && state !== "base gone")
    .map((override) => ({ claim: book.claims.get(override.id)!, override }));
}

/** @throws ContentError */
export const readEditionBook = (dir: string, claims: readonly Claim[], published?: PublishedIds): EditionBook =>
  assembleEdition(dir, { bookDir, claims, published });

/**
 * Reads the results of claims with edition-specific numbers. A claim that doesn't hold is reported on its page, but a
 * claim with no evidence fails the build.
 *
 * @throws ContentError if a claim has no usable evidence
 */
export function readEditionClaims(
  book: EditionBook,
  claims: readonly Claim[],
  getIdentity: (experiment: string) => EngineIdentity,
): ReadonlyMap<string, EditionClaim> {
  const results = new Map<string, EditionClaim>();
  for (const { claim, override } of listOverriddenClaims(book)) {
    const engine = getIdentity(claim.experiment.id);
    const stored = book.edition.chain.flatMap((dir) =>
      [claim.id, ...(claim.formerly ?? [])].flatMap((id) => readEvidence(getEditionEvidenceDir(dir), id) ?? []),
    );
    const current = stored.findLast((candidate) => isCurrent(candidate, claim, engine));
    // A handbook or engine upgrade doesn't break the edition's build. The page says that the claim needs a rerun.
    const evidence =
      current ?? stored.findLast((candidate) => isOutdated(override) || hasSameNumbers(candidate, claim));
    if (evidence === undefined) {
      throw new ContentError(
        override.location,
        `The claim "${claim.id}" hasn't been verified with these numbers and the current engine.`,
        `Run: fieldbook edition verify ${book.edition.name}`,
      );
    }
    const status = current === undefined ? "not run again" : getStatus(evidence);
    if (override.action === "add" && !isProved(evidence)) {
      const problem = `The claim "${claim.id}" is ${status === "no difference" ? "meaningless: it also holds without its mechanism" : "false"}.`;
      throw new ContentError(
        override.location,
        problem,
        `Result: ${evidence.sides.claim.message}. Fix the claim's statement and expectation.`,
      );
    }
    const baseEvidence = readEvidence(evidenceDir, claim.id);
    const original = claims.find(({ id }) => id === claim.id);
    const hasBaseEvidence =
      baseEvidence !== undefined &&
      original !== undefined &&
      isCurrent(baseEvidence, original, engine) &&
      isProved(baseEvidence);
    results.set(claim.id, {
      claim,
      override,
      evidence,
      handbook: hasBaseEvidence ? baseEvidence : undefined,
      standing: status,
    });
  }
  return results;
}

/** Whether the evidence used the numbers that the claim sets. The experiment's defaults and parameters can change. */
const hasSameNumbers = ({ sides }: Evidence, claim: Claim): boolean =>
  ([claim, claim.control] as const).every((side, index) => {
    const { parameters } = index === 0 ? sides.claim : sides.control;
    return Object.entries(completeValues(claim, side)).every(
      ([name, value]) => !Object.hasOwn(side.parameters, name) || (parameters[name] ?? value) === value,
    );
  });

function getStatus(evidence: Evidence): EditionClaim["standing"] {
  if (isProved(evidence)) return "holds";
  return evidence.sides.claim.met ? "no difference" : "does not hold";
}
