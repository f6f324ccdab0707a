// Chooses the requests that a request is overlapped with.
import type { Target } from "../backend.ts";
import { differ } from "../data/effects.ts";
import type { View } from "../data/normalizer.ts";
import { isSuccess, parseBody } from "../responses.ts";
import type { Subject } from "./case.ts";
import { listChangedCopies, listHeaderCopies } from "./changed-copies.ts";
import type { ChangedCopy } from "./changed-copies.ts";
import { listFieldCopies } from "./field-copies.ts";
import { canFollow } from "./pair-state.ts";
import { listPeerCopies } from "./peer-copies.ts";
import type { Rival } from "./race-cases.ts";

export const describeCopy = ({ step, once }: Subject): Rival => ({
  target: step,
  kind: "copy",
  name: "the second request",
  alone: once,
  isOptional: false,
});

/** Keeps a few copies of each kind that the service accepts, and that leave other data than the earlier ones do. */
export async function findChangedCopies({ service, step, once }: Subject): Promise<Rival[]> {
  const { normalizer, earlier } = service;
  const rivals: Rival[] = [];
  const seen = [[], normalizer.apply(once.effect)];
  const take = async (copies: readonly ChangedCopy[], count: number): Promise<void> => {
    const limit = rivals.length + count;
    for (const { step: target, value, isApplied } of copies) {
      if (rivals.length === limit) return;
      const alone = await service.attemptGuess(service.createScript([target]));
      if (alone === undefined || !isSuccess(alone.responses[0]!) || isApplied?.(alone.effect) === false) continue;
      const changes = normalizer.apply(alone.effect);
      if (seen.some((other) => differ(changes, other).length === 0)) continue;
      seen.push(changes);
      rivals.push({ target, alone, kind: "changed", name: `a copy with ${value}`, isOptional: true });
    }
  };
  // A peer goes first, because it may leave the same data as a changed ID does, but it also has other credentials.
  await take(listPeerCopies(step, earlier, once.effect.existing ?? []), 2);
  await take(listChangedCopies(step), 3);
  await take(listHeaderCopies(step), 2);
  const keyColumns = once.effect.removed.flatMap(([table]) => normalizer.hints.keyColumns.get(table) ?? []);
  const bodies = [
    ...earlier.map(({ body }) => parseBody(body)),
    ...(once.otherResponses ?? []).map(({ body }) => body),
  ];
  await take(listFieldCopies(step, once, [...new Set(keyColumns)], bodies), 1);
  return rivals;
}

/**
 * Returns a request as a rival, if it works in the state that the earlier requests left.
 *
 * @param isNext Whether it directly follows the probed request. If they share a table, the pair has to get a verdict.
 * @param mustChange The view of the data in which it has to change something.
 */
export async function findRival(
  { service, step, once }: Subject,
  target: Target,
  isNext: boolean,
  mustChange: View | "nothing",
): Promise<Rival | undefined> {
  if (!canFollow(target, service.earlier)) return undefined;
  const alone = await service.run([target]);
  const [own, tables] = [once, alone].map(({ effect }) => service.normalizer.listChangedTables(effect));
  const hasEffect = mustChange === "nothing" || service.normalizer.apply(alone.effect, mustChange).length > 0;
  if (!isSuccess(alone.responses[0]!) || !hasEffect) return undefined;
  const isCopy = (["method", "path", "body", "headers"] as const).every(
    (key) => JSON.stringify(target[key]) === JSON.stringify(step[key]),
  );
  const name = target.route === step.route ? "the second request" : target.route;
  return {
    target,
    alone,
    kind: isCopy ? "copy" : "other",
    name: target.instance ? `${name}, on another worker,` : name,
    isOptional: !(isNext && tables!.some((table) => own!.includes(table))),
  };
}
