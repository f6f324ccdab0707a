import { UserError } from "@fieldbook/kernel";

/** Thrown when a run is rejected, with the run's error message. */
export class CampaignError extends UserError {
  override readonly name = "CampaignError";
}

export class WorkerDiedError extends CampaignError {}

/** Thrown when a run hangs and its thread is terminated. */
export class HungRunError extends WorkerDiedError {
  readonly seed: number;
  readonly reason: string;

  constructor(seed: number, reason: string) {
    super(`Seed ${seed}: ${reason}`);
    this.seed = seed;
    this.reason = reason;
  }
}
