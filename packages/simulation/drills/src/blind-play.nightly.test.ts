import { formatPercent } from "@fieldbook/kernel/internal";
import { keyedRandom } from "@fieldbook/kernel";
import { expect, it } from "vitest";
import { listVariants } from "./attempts.ts";
import { bookDrills } from "./book.fixture.ts";
import type { Drill, Move, Outcomes } from "./index.ts";
import { listPaletteVerbs, computeProgress, pickVariant } from "./index.ts";
import { wins } from "./outcomes.ts";
import { createPlanRunner } from "./sweep.ts";

const attempts = Number(process.env["BLIND_ATTEMPTS"] ?? 8);

/** Picks a verb, a target, and an amount at random, `count` times or until the handoff. */
function generateBlindMoves(drill: Drill, attempt: number, count: number): readonly Move[] {
  const random = keyedRandom(attempt);
  const actions = Array.from({ length: count }, (_, step): Move => {
    const pick = <Item>(items: readonly Item[], level: number): Item =>
      items[random.below(items.length, level, drill.order!, step, count)]!;
    const { targets } = pick(listPaletteVerbs(pickVariant(drill, attempt)), 1);
    return { kind: "act", id: pick(pick(targets, 2).options, 3).action.id };
  });
  return [{ kind: "acknowledge", attempt }, ...actions];
}

/** Returns whether each attempt won, and whether waiting would have won it too. */
function playBlind(drill: Drill, outcomes: Outcomes, count: number): readonly { isWin: boolean; waits: boolean }[] {
  const runners = new Map(listVariants(drill).map((variant) => [variant, createPlanRunner(variant)]));
  return Array.from({ length: attempts }, (_, attempt) => {
    const variant = pickVariant(drill, attempt);
    const { steps } = computeProgress(drill, generateBlindMoves(drill, attempt, count));
    return { isWin: wins(runners.get(variant)!(steps), pickVariant(outcomes, attempt)), waits: variant.waits };
  });
}

const computeWinRate = (results: readonly { isWin: boolean }[]): number =>
  results.filter(({ isWin }) => isWin).length / results.length;

/** A smaller sample can't tell one drill's win rate from noise, so it only checks the total. */
const attemptsPerDrill = 100;

it.each([1, 3, 20])(
  "a script that picks %i actions without looking wins at most 20% of attempts",
  (count) => {
    const resultsByDrill = bookDrills.map(
      ([id, drill, { outcomes }]) => [id, playBlind(drill, outcomes, count)] as const,
    );
    const overall = computeWinRate(resultsByDrill.flatMap(([, results]) => results));
    const rates = resultsByDrill.flatMap(([id, results]) => {
      const needAction = results.filter(({ waits }) => !waits);
      return needAction.length === 0 ? [] : [[id, computeWinRate(needAction)] as const];
    });
    const report = [["overall", overall] as const, ...rates]
      .map(([id, rate]) => `${id} ${formatPercent(rate)}`)
      .join(", ");
    if ("BLIND_ATTEMPTS" in process.env) process.stdout.write(`${count} actions: ${report}\n`);
    expect(overall, report).toBeLessThanOrEqual(0.2);
    if (attempts >= attemptsPerDrill) expect(rates.filter(([, rate]) => rate > 0.2)).toEqual([]);
  },
  1_800_000,
);
