import { UserError } from "@fieldbook/kernel";
import { writeFileAtomically } from "@fieldbook/processes/atomic-write";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { EngineIdentity, Evidence } from "../evidence.ts";
import { splitSelfContained, upgradeResult } from "./older-evidence.ts";

/** Evidence with optional cached figure data, so that the build doesn't have to run the claim. */
export interface StoredEvidence extends Evidence {
  readonly figure?: {
    /** A cache key for the figure's inputs. */
    readonly key: string;
    /** Opaque data that only the site reads. */
    readonly shown: unknown;
  };
}

/** Thrown for an unreadable evidence file. The message names the file and the fix. */
export class EvidenceError extends UserError {
  override readonly name = "EvidenceError";
}

/** The contents of a claim's file, which stay the same as long as the result does. */
interface StoredResult extends Pick<Evidence, "claim" | "description" | "sides"> {
  readonly figure?: unknown;
}

/** The code version and date of the last verification. */
interface Proof extends EngineIdentity {
  readonly date: string;
  /** The figure's cache key. */
  readonly figure?: string;
  /**
   * A checksum of the result, which detects mismatched files after an edit or merge. It isn't a signature: anyone can
   * recompute it, and only rerunning the claim exposes a forgery.
   */
  readonly seal: string;
}

/** One proof per line for all claims in a directory, so that an engine change only touches this file. */
const proofsFile = "_proofs.json";

/** Returns the IDs of the claims that have evidence in a directory. */
export const listProvedClaims = (dir: string): readonly string[] => Object.keys(readProofs(dir));

const computeHash = (sealed: unknown): string => createHash("sha256").update(JSON.stringify(sealed)).digest("hex");

/**
 * Reads a claim's stored evidence. Returns undefined if there's none yet.
 *
 * @throws EvidenceError if the file was edited by hand
 */
export const readEvidence = (dir: string, claimId: string): StoredEvidence | undefined => openEvidence(dir)(claimId);

/** Like `readEvidence`, for many claims. It only reads the directory's proofs once. */
export function openEvidence(dir: string): (claimId: string) => StoredEvidence | undefined {
  let proofs: ReturnType<typeof readProofs> | undefined;
  return (claimId) => readWithProofs(dir, claimId, () => (proofs ??= readProofs(dir)));
}

function readWithProofs(
  dir: string,
  claimId: string,
  getProofs: () => ReturnType<typeof readProofs>,
): StoredEvidence | undefined {
  const path = join(dir, `${claimId}.json`);
  const hint = `Recreate it: npx --no-install fieldbook verify ${claimId} --write`;
  const data = readJson(path, hint);
  if (data === undefined) return undefined;
  const parts = splitSelfContained(data) ?? { result: data, proof: getProofs()[claimId], sealed: data };
  const result = upgradeResult(parts.result);
  if (!isStoredResult(result)) throw new EvidenceError(`${path} is incomplete. ${hint}`);
  if (parts.proof === undefined) throw new EvidenceError(`${path} has no line in ${proofsFile}. ${hint}`);
  const { version, digest, date, figure: key, seal } = parts.proof;
  if (!computeHash(parts.sealed).startsWith(seal)) {
    throw new EvidenceError(`${path} was edited after it was written. ${hint}`);
  }
  const { claim, description, sides, figure } = result;
  const evidence = { claim, description, engine: { version, digest }, date, sides };
  return key === undefined ? evidence : { ...evidence, figure: { key, shown: figure } };
}

/** @throws EvidenceError if it isn't JSON. */
function readJson(path: string, hint: string): unknown {
  if (!existsSync(path)) return undefined;
  try {
    return JSON.parse(readFileSync(path, "utf8"));
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new EvidenceError(`${path} isn't JSON (${reason}). ${hint}`);
  }
}

function isStoredResult(data: unknown): data is StoredResult {
  if (typeof data !== "object" || data === null) return false;
  const { claim, description, sides } = data as Record<string, unknown>;
  const sideRecord = sides as Record<string, unknown> | undefined;
  return (
    typeof claim === "string" &&
    typeof description === "string" &&
    ["claim", "control"].every((side) => typeof sideRecord?.[side] === "object")
  );
}

const readProofs = (dir: string): Readonly<Record<string, Proof>> =>
  (readJson(join(dir, proofsFile), "Recreate it: npx --no-install fieldbook verify --write") ?? {}) as Record<
    string,
    Proof
  >;

/** Also removes the proofs of claims whose files are gone. */
export function writeEvidence(dir: string, { claim, description, engine, date, sides, figure }: StoredEvidence): void {
  mkdirSync(dir, { recursive: true });
  const result: StoredResult = { claim, description, sides, ...(figure && { figure: figure.shown }) };
  // Keep the figure's numbers on one line.
  const text = JSON.stringify({ claim, description, sides }, null, 2);
  const figureJson = figure === undefined ? "" : `,\n  "figure": ${JSON.stringify(figure.shown)}`;
  writeFileAtomically(join(dir, `${claim}.json`), `${text.slice(0, -2)}${figureJson}\n}\n`);

  const proof: Proof = {
    ...engine,
    date,
    ...(figure && { figure: figure.key }),
    seal: computeHash(result).slice(0, 12),
  };
  const lines = Object.entries({ ...readProofs(dir), [claim]: proof })
    .filter(([id]) => existsSync(join(dir, `${id}.json`)))
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([id, entry]) => `  ${JSON.stringify(id)}: ${JSON.stringify(entry)}`);
  writeFileAtomically(join(dir, proofsFile), `{\n${lines.join(",\n")}\n}\n`);
}
