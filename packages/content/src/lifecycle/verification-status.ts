import type { EngineIdentity, Evidence } from "@fieldbook/lab";
import { createHash } from "node:crypto";
import type { Chapter } from "../chapter.ts";

/** Evidence by claim ID. Includes only evidence from the current engine that matches the current claim. */
export type Proofs = ReadonlyMap<string, Evidence>;

/** Whether a chapter's claims still hold. It's always reported separately from human review. */
export interface VerificationStatus {
  readonly claims: number;
  /** The number of claims proved by the current engine. */
  readonly proved: number;
  /** The number of proved claims whose control fails, as it should, without the mechanism. */
  readonly controls: number;
  /** The engine's version. */
  readonly engine: string;
  /** A 12-digit hex digest of the evidence for all proved claims, if there are any. */
  readonly digest?: string;
  /** The date of the oldest proof, if there is one. */
  readonly date?: string;
}

/** @param engine The engine version that produced the proofs. */
export function verificationStatus(
  chapter: Pick<Chapter, "claims" | "retiredClaimCount">,
  proofs: Proofs,
  engine: EngineIdentity,
): VerificationStatus {
  const chapterProofs = chapter.claims.flatMap((id) => proofs.get(id) ?? []);
  const [oldest] = chapterProofs.map(({ date }) => date).toSorted();
  return {
    claims: chapter.claims.length + (chapter.retiredClaimCount ?? 0),
    proved: chapterProofs.length,
    controls: chapterProofs.filter(({ sides }) => sides.control.met).length,
    engine: engine.version,
    digest: oldest && computeDigest(chapterProofs),
    date: oldest,
  };
}

/** Changes when a claim, its engine, or any of its runs changes. Independent of the order of claims in the chapter. */
function computeDigest(proofs: readonly Evidence[]): string {
  const lines = proofs.map(
    ({ claim, description, engine, sides }) =>
      `${claim} ${engine.digest} ${sides.claim.digest} ${sides.control.digest} ${description}`,
  );
  return createHash("sha256").update(lines.toSorted().join("\n")).digest("hex").slice(0, 12);
}
