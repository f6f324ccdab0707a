import { mergeShards, validateOrigin } from "../campaign-shard.ts";
import type { CampaignOrigin, CampaignShard } from "../campaign-shard.ts";

/** @deprecated Use `CampaignShard`. */
export type { CampaignShard as CampaignPart } from "../campaign-shard.ts";

/** @deprecated Use `isFromUserCode`. */
export { isFromUserCode as arisesInOwnFile } from "../error-location.ts";

/** @deprecated Use `listProvedClaims`. */
export { listProvedClaims as claimsProvedIn } from "../evidence-file.ts";

/** @deprecated Use `computeModuleDigest`. */
export { computeModuleDigest as digestOfModule } from "../code-digest.ts";

/** @deprecated Use `loadCustomExperiment`. */
export { loadCustomExperiment as loadOwnExperiment } from "../custom-experiment.ts";

/** @deprecated Use `maxHungRuns`. */
export { maxHungRuns as mostEndless } from "../skip-hung-runs.ts";

/** @deprecated Use `toCampaignShard`. */
export { toCampaignShard as partOf } from "../campaign-shard.ts";

/** @deprecated Use `readShard`. */
export { readShard as readPart } from "../campaign-shard.ts";

/** @deprecated Use `NamedShard`. */
export interface NamedPart<Part = CampaignShard> {
  readonly name: string;
  readonly part: Part;
}

const toShard = <Part>({ name, part }: NamedPart<Part>) => ({ name, shard: part });

/** @deprecated Use `mergeShards`. */
export const mergeParts = (parts: readonly NamedPart[]): CampaignShard => mergeShards(parts.map(toShard));

/** @deprecated Use `validateOrigin`. */
export const originProblem = (
  first: NamedPart<CampaignOrigin>,
  second: NamedPart<CampaignOrigin>,
): string | undefined => validateOrigin(toShard(first), toShard(second));
