import type { AnyValues } from "@fieldbook/lab";
import { buildScript } from "@fieldbook/lab/internal";
import type { Recording, SceneEvent } from "@fieldbook/lab/internal";
import { expect } from "vitest";
import { claims } from "../../index.ts";

/** Checks that a metric can be recomputed from the recording alone, in the run that goes wrong and in every fix. */
export function expectRecount(
  claimId: string,
  metric: string,
  recount: (events: readonly SceneEvent[], values: AnyValues) => number,
): void {
  const claim = claims.find(({ id }) => id === claimId)!;
  const { experiment } = claim;
  const { why, fixes } = buildScript(claim, claim.scene!, experiment.record!);
  for (const { values, seed, label } of [why, ...fixes]) {
    const measured = experiment.run(values, seed).metrics[metric]!;
    expect(recount(experiment.record!(values, seed).events, values), label).toBeCloseTo(measured, 6);
  }
}

/** Returns the recordings of the run that goes wrong and the fixes, for a recount that can't be exact. */
export function listRecordings(claimId: string): (Recording & { readonly result: string | undefined })[] {
  const claim = claims.find(({ id }) => id === claimId)!;
  const { why, fixes } = buildScript(claim, claim.scene!, claim.experiment.record!);
  return [why, ...fixes].map(({ values, seed, result }) => ({ ...claim.experiment.record!(values, seed), result }));
}
