import type { History, Value } from "../history.ts";
import { illegal } from "../model.ts";
import type { Call, NamedModel, RefutedOrder } from "../model.ts";
import { showValue, valueKey } from "../value.ts";
import type { Contradiction } from "../verdict.ts";
import { roundSum } from "./amount.ts";
import { ModelError, createUnknownOperationError } from "./register.ts";
import { RunningSums } from "./running-sums.ts";

const operations = { transfer: "value", read: "nothing" } as const;

/**
 * The nonzero balances, sorted by account. Until a read reveals the balances, the amounts are the net changes from
 * transfers.
 */
type State = readonly [isKnown: boolean, ...accounts: (readonly [account: string, amount: number])[]];

const asState = (state: Value): State => state as unknown as State;

function makeState(isKnown: boolean, amounts: ReadonlyMap<string, number>): Value {
  const accounts = [...amounts].filter(([, amount]) => amount !== 0);
  return [isKnown, ...accounts.sort(([a], [b]) => (a < b ? -1 : 1))];
}

/** Parses a map or list of balances. Returns undefined for anything else. */
function parseBalances(value: Value): ReadonlyMap<string, number> | undefined {
  if (value === null || typeof value !== "object") return undefined;
  const entries = value[0] === "#map" ? (value.slice(1) as readonly (readonly Value[])[]) : [...value.entries()];
  const balances = new Map<string, number>();
  for (const [account = null, amount] of entries) {
    if (typeof amount !== "number") return undefined;
    balances.set(String(account), roundSum(amount));
  }
  return balances;
}

interface Transfer {
  readonly from: string;
  readonly to: string;
  readonly amount: number;
}

function parseTransfer(input: Value): Transfer | undefined {
  if (input === null || typeof input !== "object" || input[0] !== "#map") return undefined;
  const entries = input.slice(1) as readonly (readonly Value[])[];
  const fields = new Map(entries.map(([name = null, value = null]) => [String(name).replace(/^:/, ""), value]));
  const amount = fields.get("amount");
  if (!fields.has("from") || !fields.has("to") || typeof amount !== "number") return undefined;
  return { from: String(fields.get("from")), to: String(fields.get("to")), amount };
}

function stepTransfer(state: Value, call: Call): Value | typeof illegal {
  const transfer = parseTransfer(call.input);
  if (transfer === undefined) throw new ModelError(describeBadTransfer(call.input));
  const { from, to, amount } = transfer;
  const [isKnown, ...accounts] = asState(state);
  const amounts = new Map(accounts);
  amounts.set(from, roundSum((amounts.get(from) ?? 0) - amount));
  if (isKnown && amounts.get(from)! < 0) return illegal;
  amounts.set(to, roundSum((amounts.get(to) ?? 0) + amount));
  return makeState(isKnown, amounts);
}

const describeBadTransfer = (input: Value): string =>
  `a transfer takes {"from": account, "to": account, "amount": number}; its value is ${showValue(input)}`;

/** Bank accounts with transfers. The total never changes, and no balance may be negative. */
export const bank: NamedModel<Value> = {
  name: "bank",
  title: "Bank",
  describe:
    "Account balances, initially those in the first read: transfer {from, to, amount} moves money, " +
    "and read returns all balances. No balance may be negative.",
  operations,
  keyed: false,
  initial: [false],
  step(state, call) {
    if (call.f === "transfer") return stepTransfer(state, call);
    if (call.f !== "read") throw createUnknownOperationError("bank", call, operations);
    const balances = parseBalances(call.output ?? null);
    if (balances === undefined) return call.output === undefined ? state : illegal;
    if ([...balances.values()].some((amount) => amount < 0)) return illegal;
    const observed = makeState(true, balances);
    return !asState(state)[0] || valueKey(observed) === valueKey(state) ? observed : illegal;
  },
  stateKey: valueKey,
  partition: (call) => call.key ?? null,
  refute,
  inputProblem: (f, input) =>
    f === "transfer" && parseTransfer(input) === undefined ? describeBadTransfer(input) : undefined,
  startingWith(initial) {
    const balances = parseBalances(initial);
    if (balances === undefined) {
      throw new ModelError('The initial state of a bank is a map of balances, such as {"a": 10, "b": 10}.');
    }
    return { ...bank, initial: makeState(true, balances), readOnly: (call) => call.f === "read" };
  },
};

/** Finds a read with a different total, a negative balance, or a balance that the transfers can't explain. */
function refute(
  this: NamedModel<Value>,
  history: History,
  indexes: readonly number[],
  ordering: RefutedOrder,
): Contradiction | undefined {
  const [isKnown, ...accounts] = asState(this.initial);
  const sumAmounts = (amounts: readonly number[]): number => roundSum(amounts.reduce((sum, amount) => sum + amount, 0));
  let total = isKnown ? sumAmounts(accounts.map(([, amount]) => amount)) : undefined;
  let first: number | undefined;
  for (const index of indexes) {
    const { f, output, outcome } = history[index]!;
    const balances = f === "read" && outcome === "ok" ? parseBalances(output ?? null) : undefined;
    if (balances === undefined) continue;
    const overdrawn = [...balances].find(([, amount]) => amount < 0);
    if (overdrawn !== undefined) {
      const message = `Account ${overdrawn[0]} had a negative balance: ${overdrawn[1]}.`;
      return { operations: [index], says: message };
    }
    const sum = sumAmounts([...balances.values()]);
    total ??= sum;
    if (sum !== total) {
      const message = `The total balance was ${total}, but a later read added up to ${sum}. Transfers can't change the total.`;
      return { operations: first === undefined ? [index] : [first, index], says: message };
    }
    first ??= index;
  }
  return first === undefined || ordering === "process" ? undefined : findWrongBalance(history, indexes, first);
}

/** The maximum number of transfers to show with the reads that they contradict. */
const maxListedTransfers = 4;

/** Finds a balance that no combination of transfers since the first read could produce. */
function findWrongBalance(history: History, indexes: readonly number[], first: number): Contradiction | undefined {
  const start = history[first]!;
  const reads = indexes.filter((index) => {
    const { f, outcome, output, called } = history[index]!;
    return f === "read" && outcome === "ok" && output !== undefined && called > start.returned;
  });
  const transfers = indexes.flatMap((index) => {
    const { f, input, outcome, returned } = history[index]!;
    const transfer =
      f === "transfer" && outcome !== "fail" && returned >= start.called ? parseTransfer(input) : undefined;
    return transfer === undefined ? [] : [{ ...transfer, index }];
  });
  for (const [account, balance] of parseBalances(start.output ?? null) ?? []) {
    const changes = transfers.flatMap(({ index, from, to, amount }) => {
      const change = (to === account ? amount : 0) - (from === account ? amount : 0);
      return change === 0 ? [] : [{ index, amount: change }];
    });
    const buildRunningSums = (time: "called" | "returned", subset: typeof changes): RunningSums =>
      new RunningSums(subset.map(({ index, amount }) => ({ at: history[index]![time], amount })));
    const possible = buildRunningSums("called", changes);
    const certain = buildRunningSums(
      "returned",
      changes.filter(({ index }) => history[index]!.called > start.returned),
    );
    for (const index of reads) {
      const { called, returned, output } = history[index]!;
      const observed = parseBalances(output ?? null)?.get(account) ?? 0;
      const finished = certain.sumUntil(called, false);
      const started = possible.sumUntil(returned, true);
      const min = roundSum(balance + finished.up + started.down);
      const max = roundSum(balance + started.up + finished.down);
      if (observed >= min && observed <= max) continue;
      const range = min === max ? String(min) : `between ${min} and ${max}`;
      const between = changes
        .filter((change) => history[change.index]!.called <= returned)
        .map((change) => change.index);
      const involved = [first, index, ...(between.length > maxListedTransfers ? [] : between)];
      return {
        operations: involved.sort((a, b) => a - b),
        says: `Account ${account} was read as ${observed}, but given the transfers since the first read, its balance must have been ${range}.`,
      };
    }
  }
  return undefined;
}
