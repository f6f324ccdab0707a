import { computeImpact, getAttempt, getImpactName, isHardMode, serializeMoves } from "@fieldbook/drills";
import type { Debrief, Move } from "@fieldbook/drills";
import { storeItem } from "../../shared/storage.ts";
import { serializeChallenge } from "./challenge.ts";
import { getPlayedKey, getResultKey } from "./drill-data.ts";
import type { DrillData, DrillResult } from "./drill-data.ts";
import { formatCount } from "./format.ts";
import { listFailureRates } from "./thumbnail.ts";

export function storeResult(
  { id, drill }: DrillData,
  moves: readonly Move[],
  { actual, headline, won }: Debrief,
): void {
  const impact = computeImpact(actual);
  const result: DrillResult = {
    headline,
    won,
    impact: `${formatCount(impact)} ${getImpactName(drill)}`,
    failureRates: listFailureRates(actual.customers),
    moves: serializeMoves(moves),
    challenge: serializeChallenge({ impact, attempt: getAttempt(moves), hard: isHardMode(moves) }),
  };
  storeItem(getResultKey(id), JSON.stringify(result));
  storeItem(getPlayedKey(id), String(impact));
}
