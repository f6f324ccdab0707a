import type { Claim, ClaimSide } from "../claim.ts";
import type { EngineIdentity, Evidence, SideEvidence } from "../evidence.ts";
import { completeValues, sideEvidence } from "../evidence.ts";
import { judge, wantedProperties } from "../judge.ts";
import type { CampaignPool } from "./campaign-pool.ts";

export interface ProofOptions {
  readonly engine: EngineIdentity;
  /** The verification date, as YYYY-MM-DD. */
  readonly date: string;
  /** Called after each chunk with the completed and total runs across both sides. */
  readonly onProgress?: (done: number, total: number) => void;
}

/** Runs a claim's campaigns. */
export type CampaignRunner = Pick<CampaignPool, "run">;

/** Runs both sides of a claim in full and returns the evidence, whether it proves the claim or not. */
export async function proveClaim(claim: Claim, pool: CampaignRunner, options: ProofOptions): Promise<Evidence> {
  const total = claim.expect.seeds + claim.control.expect.seeds;
  const onProgress = options.onProgress ?? (() => {});
  const claimSide = await proveSide(claim, claim, pool, (done) => onProgress(done, total));
  const control = await proveSide(claim, claim.control, pool, (done) => onProgress(claim.expect.seeds + done, total));
  return {
    claim: claim.id,
    description: claim.description,
    engine: options.engine,
    date: options.date,
    sides: { claim: claimSide, control },
  };
}

async function proveSide(
  claim: Claim,
  side: ClaimSide,
  pool: CampaignRunner,
  onProgress: (done: number) => void,
): Promise<SideEvidence> {
  const { experiment } = claim;
  const { expect } = side;
  const values = completeValues(claim, side);
  const wanted = wantedProperties(expect);
  const tally = await pool.run({ experiment: experiment.id, values, wanted, seeds: expect.seeds }, onProgress);
  return sideEvidence(claim, side, tally, judge(experiment, expect, tally));
}
