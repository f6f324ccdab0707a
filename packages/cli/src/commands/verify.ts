import { evidenceDir } from "@fieldbook/book/dir";
import type { Dispute } from "@fieldbook/content/discussion";
import { controlProblem, count, findClaim, isCurrent, isProved, systems } from "@fieldbook/lab";
import type { Claim, Evidence, SideEvidence } from "@fieldbook/lab";
import {
  CampaignPool,
  engineIdentity,
  EvidenceError,
  experimentIdentities,
  proveClaim,
  readEvidence,
  writeEvidence,
} from "@fieldbook/lab/node";
import type { StoredEvidence } from "@fieldbook/lab/node";
import { withFigure } from "@fieldbook/site/static";
import type { Command } from "commander";
import { loadClaims, loadCurrentClaims } from "../load-claims.ts";
import type { Environment, ExitCode, ExitStatus } from "../command-line.ts";
import { assertClone, assertServerNode } from "../requirements.ts";
import type { Terminal } from "../terminal.ts";
import { createProgressLine, isUserError, UserError } from "../terminal.ts";
import { createUnknownNameError } from "../unknown-name.ts";
import { withStore } from "./data/data-store.ts";

interface VerifyOptions {
  readonly write?: true;
  readonly changed?: true;
  readonly json?: true;
  readonly threads?: string;
}

const serverDataHelp = `
If server data exists (FIELDBOOK_DATA, FIELDBOOK_DATABASE_URL, or the default directory), this also replays the counterexamples
that readers have posted against these claims. If a counterexample reproduces, its claim is false.`;

/**
 * Replays the counterexamples from open disputes against these claims.
 *
 * @returns Undefined if there's no server data.
 * @throws UserError if the server data can't be read.
 */
export async function replayDisputes(
  claims: readonly string[],
  environment: Environment,
): Promise<readonly Dispute[] | undefined> {
  const { readSettings, replayDisputed } = await import("@fieldbook/server");
  const { assertTeamStore, findStore, hasSqliteFile } = await import("@fieldbook/server/startup");
  const settings = readSettings(environment);
  if (hasSqliteFile(settings.dataDir)) assertServerNode("Reading server data");
  // A team's data may be missing because of a setting, which has to be reported.
  await assertTeamStore(settings);
  if ((await findStore(settings)) === undefined) return undefined;
  return withStore(environment, async (store) => replayDisputed(store, engineIdentity(), claims));
}

/** Formats the current result of each disputed run. */
function describeDisputes(disputes: readonly Dispute[]): string {
  const lines = disputes.map(({ claim, threadId, reproduced, message }) => {
    const mark = reproduced ? "✕ disputed" : "? no longer reproduced, still open";
    return `${mark}  ${claim ?? ""}\n    thread ${threadId}: ${message}\n`;
  });
  const reproducedCount = disputes.filter(({ reproduced }) => reproduced).length;
  return `${lines.join("")}Readers' counterexamples: ${count(disputes.length)} replayed, ${count(reproducedCount)} reproduced.\n`;
}

/** `fieldbook verify [CLAIM...]`: runs each claim and its control in full. */
export function addVerify(
  program: Command,
  terminal: Terminal,
  exitStatus: ExitStatus,
  environment: Environment = process.env,
): void {
  program
    .command("verify")
    .argument("[claim...]", "claim IDs (default: all)")
    .option("--write", "update the evidence shown on the stock handbook's pages")
    .option(
      "--changed",
      "only verify claims whose evidence is out of date because the claim, experiment, or engine changed",
    )
    .option("--threads <number>", "number of worker threads (default: one per core)")
    .option("--json", "print the evidence as a JSON array")
    .addHelpText("after", serverDataHelp)
    .action(async (requestedIds: readonly string[], options: VerifyOptions) => {
      if (options.write === true) assertClone("verify --write", "run `fieldbook edition verify DIR`");
      // Loaded here so that an invalid claim can't break other commands.
      const claims = await (options.write === true ? loadClaims() : loadCurrentClaims(environment));
      const selected = chooseClaims(claims, requestedIds);
      const pending = options.changed === true ? selectOutdated(selected) : selected;
      if (options.write === true) for (const claim of selected) if (!pending.includes(claim)) regenerateFigure(claim);
      if (pending.length === 0) {
        const unchanged = "Nothing to verify: every claim's evidence is up to date.\n";
        terminal.out(options.json === true ? "[]\n" : unchanged);
        return;
      }
      const ids = pending.map(({ id }) => id);
      const disputes = await replayDisputes(ids, environment).catch((error: unknown) => {
        if (!isUserError(error)) throw error;
        throw new UserError(
          `No verdict, because readers' counterexamples can't be replayed. ${error.message}\nTo verify the claims without them, set FIELDBOOK_DATA to an empty directory, and unset FIELDBOOK_DATABASE_URL.`,
        );
      });
      exitStatus.code = await verifyClaims(pending, options, terminal, disputes);
    });
}

/**
 * Verifies the claims and prints the results. Returns 1 if any claim is false.
 *
 * @param disputes The replayed disputes, or undefined if there's no server data.
 */
export async function verifyClaims(
  selected: readonly Claim[],
  options: VerifyOptions,
  terminal: Terminal,
  disputes?: readonly Dispute[],
): Promise<ExitCode> {
  const proofs = await proveAll(selected, options, terminal);
  const proved = proofs.filter(isProved).length;
  if (options.json === true) {
    const withDisputes = proofs.map((proof) =>
      disputes === undefined ? proof : { ...proof, disputes: disputes.filter(({ claim }) => claim === proof.claim) },
    );
    terminal.out(`${JSON.stringify(withDisputes, null, 2)}\n`);
  } else {
    const runs = proofs.reduce((sum, { sides }) => sum + sides.claim.runs + sides.control.runs, 0);
    terminal.out(`\n${proved} of ${proofs.length} claims verified in ${count(runs)} runs.\n`);
    if (disputes !== undefined && disputes.length > 0) terminal.out(describeDisputes(disputes));
    if (selected.length === 1) terminal.out(formatCounterexampleHint(selected[0]!));
  }
  const isContradicted = disputes?.some(({ reproduced }) => reproduced) ?? false;
  return proved === proofs.length && !isContradicted ? 0 : 1;
}

/** For a claim about a mutant, suggests the command that prints a minimal counterexample. */
function formatCounterexampleHint({ experiment, parameters }: Claim): string {
  const system = systems.find(({ id }) => id === experiment.system);
  const bug = system?.mutants.find(({ id }) => id === parameters["mistake"]);
  if (system === undefined || bug === undefined) return "";
  return `To see a minimal counterexample: fieldbook shrink ${system.id} --mutant ${bug.id}\n`;
}

/** @throws UserError that suggests similar claim IDs. */
function chooseClaims(all: readonly Claim[], ids: readonly string[]): readonly Claim[] {
  if (ids.length === 0) return all;
  return ids.map((id) => {
    const match = findClaim(all, id);
    if (match !== undefined) return match;
    const claimIds = all.map((claim) => claim.id);
    throw createUnknownNameError(`Unknown claim "${id}".`, id, claimIds, "fieldbook list");
  });
}

/** Selects the claims that lack up-to-date, passing evidence. */
function selectOutdated(claims: readonly Claim[]): readonly Claim[] {
  const getIdentity = experimentIdentities();
  return claims.filter((claim) => {
    const evidence = tryReadEvidence(evidenceDir, claim.id);
    return (
      evidence === undefined || !isCurrent(evidence, claim, getIdentity(claim.experiment.id)) || !isProved(evidence)
    );
  });
}

/**
 * Verifies the claims sequentially.
 *
 * @param onResult Handles each result, replacing the default behavior of `verify`.
 */
export async function proveAll(
  selected: readonly Claim[],
  options: VerifyOptions,
  terminal: Terminal,
  onResult?: (claim: Claim, evidence: Evidence) => void,
): Promise<Evidence[]> {
  const getIdentity = experimentIdentities();
  const date = new Date().toISOString().slice(0, 10);
  const pool = new CampaignPool(options.threads === undefined ? undefined : parseThreads(options.threads));
  const progress = createProgressLine(terminal);
  const proofs: Evidence[] = [];
  try {
    for (const claim of selected) {
      const evidence = await proveClaim(claim, pool, {
        engine: getIdentity(claim.experiment.id),
        date,
        onProgress: (done, total) => progress.show(`${claim.id}: ${count(done)} of ${count(total)} runs`),
      });
      progress.clear();
      proofs.push(evidence);
      if (onResult !== undefined) {
        onResult(claim, evidence);
        continue;
      }
      if (options.json !== true) terminal.out(describeProof(claim, evidence));
      if (options.write === true) storeEvidence(evidenceDir, claim, evidence);
    }
  } finally {
    await pool.close();
  }
  return proofs;
}

/** Regenerates the figure for unchanged evidence if it's missing or the claim now specifies a different one. */
function regenerateFigure(claim: Claim): void {
  const stored = tryReadEvidence(evidenceDir, claim.id)!;
  const regenerated = withFigure(claim, stored);
  if (regenerated !== stored) writeEvidence(evidenceDir, regenerated);
}

/** Returns undefined for a truncated or hand-edited file too, so that new evidence replaces it. */
export function tryReadEvidence(dir: string, claim: string): StoredEvidence | undefined {
  try {
    return readEvidence(dir, claim);
  } catch (error) {
    if (error instanceof EvidenceError) return undefined;
    throw error;
  }
}

/** Leaves the file and its date alone if the evidence hasn't changed. */
export function storeEvidence(dir: string, claim: Claim, evidence: Evidence): void {
  const old = tryReadEvidence(dir, claim.id);
  const isSame =
    old !== undefined &&
    isCurrent(old, claim, evidence.engine) &&
    JSON.stringify(old.sides) === JSON.stringify(evidence.sides);
  const stored = withFigure(claim, isSame ? old : evidence);
  if (stored !== old) writeEvidence(dir, stored);
}

function parseThreads(text: string): number {
  const threads = Number(text);
  if (Number.isInteger(threads) && threads >= 1 && threads <= 256) return threads;
  throw new UserError(`--threads takes an integer from 1 to 256; got "${text}".`);
}

function describeProof(claim: Claim, evidence: Evidence): string {
  const formatSide = (name: string, result: SideEvidence): string =>
    `    ${name}: expected "${result.expect.kind}", found ${result.message}${result.met ? "" : "  ← not as expected"}\n`;
  const mark = isProved(evidence) ? "✓ verified" : "✕ FALSE   ";
  const problem = controlProblem(evidence.sides.claim.expect, evidence.sides.control.expect);
  const sides = `${formatSide("claim  ", evidence.sides.claim)}${formatSide("control", evidence.sides.control)}`;
  return `${mark}  ${claim.id}\n${sides}${problem === undefined ? "" : `    ${problem}\n`}`;
}
