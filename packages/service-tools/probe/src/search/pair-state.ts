// Builds a state in which two of the file's requests can both run.
//
// Take "order A, pay A, order B, pay B." Before the first payment, order B doesn't exist. Before the second, A is
// already paid. So the payments overlap after "order A, order B": the file up to the second one, without the first.
import { listReferences } from "../requests/references.ts";
import { isSuccess } from "../responses.ts";
import type { Step } from "../types.ts";
import type { Subject } from "./case.ts";
import type { Service } from "./service.ts";

/** Whether every response that a request refers to comes from one of the earlier requests. */
export const canFollow = (step: Step, earlier: readonly Step[]): boolean =>
  listReferences(step).every((name) => earlier.some((other) => other.name === name));

/** Appends each candidate whose references resolve, unless `isUsable` rejects the longer list. */
async function extend(
  start: readonly Step[],
  candidates: readonly Step[],
  isUsable = async (_earlier: readonly Step[]) => true,
): Promise<Step[]> {
  const earlier = [...start];
  for (const step of candidates)
    if (canFollow(step, earlier) && (await isUsable([...earlier, step]))) earlier.push(step);
  return earlier;
}

/**
 * Returns the requests to send before `first` and the subject overlap, or `undefined` if no new state would help.
 *
 * @param hasOverlapped Whether they already overlap in the subject's own state, where `first` is a repeat.
 */
export async function findPairState(
  { service, step: second }: Subject,
  first: Step,
  hasOverlapped: boolean,
): Promise<Step[] | undefined> {
  const position = service.earlier.indexOf(first);
  const before = service.earlier.slice(0, position);
  const between = service.earlier.slice(position + 1).filter(({ role, name }) => role !== "read" || name);
  // The first request has already tried its own state, but only with rivals that change lasting data.
  const isWorthTrying = (earlier: readonly Step[]): boolean =>
    canFollow(second, earlier) && (earlier.length > before.length || service.normalizer.expiringKeys === "data");
  const all = await extend(before, between);
  if (!isWorthTrying(all)) return undefined;

  const listChangedTables = async (state: Service): Promise<string[] | undefined> => {
    const { value: run } = await state.attempt(state.createScript([first]));
    return run && isSuccess(run.responses[0]!) ? service.normalizer.listTouchedTables(run.effect) : undefined;
  };
  const usual = (await listChangedTables(service.startingAfter(before))) ?? [];
  const doesItsWork = async (state: Service): Promise<boolean> => {
    const tables = await listChangedTables(state);
    return tables !== undefined && usual.every((table) => tables.includes(table));
  };
  if (hasOverlapped && (await doesItsWork(service))) return undefined;
  if (all.length === before.length || (await doesItsWork(service.startingAfter(all)))) return all;
  // A request in between needs the first one ("ship A"), or rules it out ("cancel A").
  const some = await extend(before, between, (earlier) => doesItsWork(service.startingAfter(earlier)));
  return isWorthTrying(some) ? some : undefined;
}
