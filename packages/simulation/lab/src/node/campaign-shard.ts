import { isDeepStrictEqual } from "node:util";
import type { SystemSettings } from "@fieldbook/engine";
import { renameFields } from "@fieldbook/kernel/internal";
import type { SystemTally } from "../systems/system-campaign.ts";
import { createEmptyTally, mergeSystemTallies } from "../systems/system-campaign.ts";
import { CampaignError } from "./campaign-error.ts";

/** Everything that determines a campaign's runs, except the seeds. */
export interface CampaignOrigin {
  /** The system's ID. */
  readonly system: string;
  readonly mutant?: string;
  /** Digest of the engine and the system; see `codeOf`. */
  readonly code: string;
  readonly settings: SystemSettings;
}

/** The file format for a campaign or one of its shards. */
export interface CampaignShard extends CampaignOrigin, SystemTally {
  /** Whether all requested seeds were run. */
  readonly complete: boolean;
}

/** A shard and its name for error messages. */
export interface NamedShard {
  readonly name: string;
  readonly shard: CampaignShard;
}

export function toCampaignShard(origin: CampaignOrigin, tally: SystemTally, complete: boolean): CampaignShard {
  const { system, mutant, code, settings } = origin;
  return { system, mutant, code, settings, complete, ...tally };
}

const isString = (value: unknown): boolean => typeof value === "string" && value !== "";
const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) >= 0;
const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);
const isListOf =
  (isItem: (item: unknown) => boolean) =>
  (value: unknown): boolean =>
    Array.isArray(value) && value.every(isItem);
const has =
  (fields: Readonly<Record<string, (value: unknown) => boolean>>) =>
  (value: unknown): boolean =>
    isRecord(value) && Object.entries(fields).every(([name, isValid]) => isValid(value[name]));
const isSum = (value: unknown): boolean => typeof value === "string" && /^\d+$/.test(value);
const isMark = has({ runs: isCount, reached: Number.isFinite, of: Number.isFinite });

const fields: Readonly<Record<string, (value: unknown) => boolean>> = {
  system: isString,
  code: isString,
  settings: isRecord,
  complete: (value) => typeof value === "boolean",
  firstSeed: (value) => isCount(value) && value !== 0,
  runs: isCount,
  events: isCount,
  violated: isCount,
  unknown: isCount,
  firstUnknown: (value) => value === undefined || has({ seed: isCount, message: isString })(value),
  violations: isListOf(
    has({ seed: isCount, property: isString, kind: (kind) => typeof kind === "string", message: isString }),
  ),
  endlessSeeds: isListOf(isCount),
  marks: (value) => isRecord(value) && Object.values(value).every(isMark),
  recovery: has({ count: isCount, mean: Number.isFinite, squares: Number.isFinite, sum: isSum, sumOfSquares: isSum }),
  longestRecovery: isCount,
  digest: isCount,
};

/** In older files, the `message` of a violation or of `firstUnknown` has another name. */
const upgradeViolation = (_key: string, value: unknown): unknown =>
  isRecord(value) && "seed" in value ? renameFields(value, { says: "message" }) : value;

/**
 * Parses the output of `campaign --json` or `--checkpoint`.
 *
 * @throws CampaignError that names the file and the invalid field.
 */
export function readShard(name: string, text: string): CampaignShard {
  const hint = "Use a file that `fieldbook campaign` wrote with --json or --checkpoint";
  let shard: unknown;
  try {
    shard = JSON.parse(text, upgradeViolation);
  } catch (error) {
    throw new CampaignError(`${name} isn't a campaign result: ${(error as Error).message}. ${hint}.`);
  }
  const invalid = Object.entries(fields).find(([field, isValid]) => !isRecord(shard) || !isValid(shard[field]));
  if (invalid === undefined) return shard as CampaignShard;
  const state = isRecord(shard) && shard[invalid[0]] !== undefined ? "is invalid" : "is missing";
  throw new CampaignError(
    `${name} isn't a campaign result: "${invalid[0]}" ${state}. ${hint}. Results from earlier versions can't be merged.`,
  );
}

type NamedOrigin = { readonly name: string; readonly shard: CampaignOrigin };

/** Explains why two shards can't belong to the same campaign, or returns undefined if they can. */
export function validateOrigin(first: NamedOrigin, second: NamedOrigin): string | undefined {
  const describeDifference = (aspect: string, a: unknown, b: unknown): string => {
    const format = (value: unknown): string => (value === undefined ? "not set" : JSON.stringify(value));
    return `${first.name} and ${second.name} differ in ${aspect}: ${format(a)} and ${format(b)}.`;
  };
  const a = first.shard;
  const b = second.shard;
  if (a.system !== b.system) return describeDifference("their system", a.system, b.system);
  const ours: Readonly<Record<string, unknown>> = { ...a.settings };
  const theirs: Readonly<Record<string, unknown>> = { ...b.settings };
  const setting = Object.keys({ ...ours, ...theirs }).find((key) => !isDeepStrictEqual(ours[key], theirs[key]));
  if (setting !== undefined) return describeDifference(`the setting "${setting}"`, ours[setting], theirs[setting]);
  if (a.code === b.code) return undefined;
  return `${describeDifference("the code they ran", a.code, b.code)} Run both with the same versions of Fieldbook and the system.`;
}

/**
 * Merges shards. The result is identical to a single campaign over all of their seeds.
 *
 * @param shards In any order.
 * @throws CampaignError if the shards overlap, leave a gap, are incomplete, or differ in code or settings.
 */
export function mergeShards(shards: readonly NamedShard[]): CampaignShard {
  const sorted = shards.toSorted((a, b) => a.shard.firstSeed - b.shard.firstSeed);
  const [first] = sorted;
  if (first === undefined) throw new CampaignError("No files to merge.");
  const unfinished = shards.find(({ shard }) => !shard.complete);
  if (unfinished !== undefined) {
    const { name, shard } = unfinished;
    const reached = String(shard.firstSeed + shard.runs);
    throw new CampaignError(`${name} is incomplete: its campaign ended before seed ${reached}. Finish it first.`);
  }
  const tally = sorted.reduce((before, next, position) => {
    const problem =
      position === 0 ? undefined : (validateOrigin(first, next) ?? validateAdjacent(sorted[position - 1]!, next));
    if (problem !== undefined) throw new CampaignError(problem);
    return mergeSystemTallies(before, next.shard);
  }, createEmptyTally(first.shard.firstSeed));
  return toCampaignShard(first.shard, tally, true);
}

function validateAdjacent(before: NamedShard, next: NamedShard): string | undefined {
  const expected = before.shard.firstSeed + before.shard.runs;
  const { firstSeed } = next.shard;
  if (firstSeed === expected) return undefined;
  if (firstSeed < expected) {
    const lastShared = Math.min(expected, firstSeed + next.shard.runs) - 1;
    return `${before.name} and ${next.name} overlap: both have seeds ${firstSeed} to ${lastShared}.`;
  }
  return `Seeds ${expected} to ${firstSeed - 1} are missing between ${before.name} and ${next.name}. Run \`campaign --from ${expected} --runs ${firstSeed - expected}\` with the same settings.`;
}
