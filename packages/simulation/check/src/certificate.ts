import type { History } from "./history.ts";
import { illegal } from "./model.ts";
import type { SequentialModel } from "./model.ts";
import { valueKey } from "./value.ts";
import type { ValueKey } from "./value.ts";

export type OrderKind = "real-time" | "process";

/** @throws Error if the order is invalid, which means there's a bug in the search. */
export function assertOrder<State>(
  history: History,
  model: SequentialModel<State>,
  order: readonly number[],
  orderKind: OrderKind,
): void {
  const flaw = findOrderFlaw(history, model, order, orderKind);
  if (flaw !== undefined) throw new Error(`Internal error: the checker found an invalid order: ${flaw}.`);
}

/**
 * Verifies an order against its history, independently of the search that found it. Takes O(n) model steps.
 *
 * @returns A description of the flaw, or undefined if the order proves that the history holds.
 */
export function findOrderFlaw<State>(
  history: History,
  model: SequentialModel<State>,
  order: readonly number[],
  orderKind: OrderKind,
): string | undefined {
  return (
    findMembershipFlaw(history, order) ??
    (orderKind === "real-time" ? findRealTimeFlaw(history, order) : findProcessOrderFlaw(history, order)) ??
    findResultFlaw(history, model, order)
  );
}

function findMembershipFlaw(history: History, order: readonly number[]): string | undefined {
  const placed = new Uint8Array(history.length);
  for (const index of order) {
    const operation = history[index];
    if (operation === undefined) return `there's no operation ${index}`;
    if (placed[index] === 1) return `operation ${index} appears twice`;
    if (operation.outcome === "fail") return `operation ${index} failed, so it can't have taken effect`;
    placed[index] = 1;
  }
  for (let index = 0; index < history.length; index += 1) {
    if (history[index]!.outcome === "ok" && placed[index] === 0) return `operation ${index} is missing`;
  }
  return undefined;
}

function findRealTimeFlaw(history: History, order: readonly number[]): string | undefined {
  let latestCall = -Infinity;
  for (const index of order) {
    const { called, returned, outcome } = history[index]!;
    if (outcome === "ok" && returned < latestCall) {
      return `operation ${index} is ordered after an operation that was called after it returned`;
    }
    if (called > latestCall) latestCall = called;
  }
  return undefined;
}

function findProcessOrderFlaw(history: History, order: readonly number[]): string | undefined {
  const latest = new Map<number, number>();
  for (const index of order) {
    const { process, called, outcome } = history[index]!;
    const previous = latest.get(process) ?? -Infinity;
    if (called < previous && outcome === "ok")
      return `operation ${index} comes after a later operation by the same process`;
    // An open operation may take effect after its process's later operations.
    if (outcome === "ok") latest.set(process, called);
  }
  const earliestCall = new Map<number, number>();
  for (let position = order.length - 1; position >= 0; position -= 1) {
    const { process, called, outcome } = history[order[position]!]!;
    if (outcome === "open" && called > (earliestCall.get(process) ?? Infinity)) {
      return `operation ${order[position]} took effect before an earlier operation by the same process`;
    }
    if (outcome === "ok") earliestCall.set(process, Math.min(called, earliestCall.get(process) ?? Infinity));
  }
  return undefined;
}

function findResultFlaw<State>(
  history: History,
  model: SequentialModel<State>,
  order: readonly number[],
): string | undefined {
  const states = new Map<ValueKey, State>();
  for (const index of order) {
    const operation = history[index]!;
    const call = operation.outcome === "open" ? { ...operation, output: undefined } : operation;
    const partition = model.partition === undefined ? null : valueKey(model.partition(call));
    const state = states.has(partition) ? (states.get(partition) as State) : model.initial;
    const next = model.step(state, call);
    if (next === illegal) return `the result of operation ${index} isn't legal at its position`;
    states.set(partition, next);
  }
  return undefined;
}
