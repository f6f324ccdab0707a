import { keyedRandom, naturalLogarithm } from "@fieldbook/kernel";
import type { KeyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { flag, integer } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";
import { recordWithdrawals } from "./record-withdrawals.ts";

const exponential = (random: KeyedRandom, mean: number, stream: number, a: number, b = 0): number =>
  -naturalLogarithm(1 - random.unit(stream, a, b)) * mean;

/** Several nearly simultaneous requests each try to withdraw an account's whole balance. */
export const withdrawals: AnyExperiment = smallModel({
  id: "simultaneous-withdrawals",
  title: "Ten withdrawals from one account",
  summary:
    "An account holds 100, and ten requests each try to withdraw all of it. Each reads the balance, checks it, " +
    "and writes the new one. A message to or from the database takes a random time, 5 ms on average by default.",
  leavesOut: "There’s no per-customer rate limit, and no request fails.",
  parameters: {
    within: integer(
      "requests arrive within",
      { unit: "ms", min: 1, max: 1_000, default: 10 },
      "Each arrives at a random time.",
    ),
    conditional: flag("atomic conditional update", false, "The database checks and updates the balance in one step."),
    latency: integer(
      "database latency",
      { unit: "ms", min: 1, max: 100, default: 5 },
      "The average for one message, in either direction.",
    ),
  },
  metrics: { paid: { label: "paid out of 100", unit: "", digits: 0 } },
  chart: { metric: "paid", parameter: "within", at: [1, 10, 30, 100, 300, 1_000] },
  measure({ within, conditional, latency }, seed, record) {
    const random = keyedRandom(seed);
    const statements = Array.from({ length: 10 }, (_, request) => {
      const readAt = random.unit(1, request) * within + exponential(random, latency, 2, request);
      const writeAt = readAt + exponential(random, latency, 3, request) + exponential(random, latency, 4, request);
      return [
        { request, at: readAt, isWrite: false },
        { request, at: writeAt, isWrite: true },
      ];
    });
    const readBalances = new Map<number, number>();
    const paidAt = new Map<number, number>();
    let balance = 100;
    let paid = 0;
    for (const { request, at, isWrite } of statements.flat().toSorted((a, b) => a.at - b.at)) {
      if (!isWrite) readBalances.set(request, balance);
      // A conditional update reads, checks, and writes atomically. Otherwise, the check uses the balance from the
      // earlier read.
      const isPaid = isWrite !== conditional && readBalances.get(request)! >= 100;
      if (!isPaid) continue;
      balance = readBalances.get(request)! - 100;
      paid += 100;
      if (record) paidAt.set(request, at);
    }
    if (record) {
      const requests = statements.map(([read], request) => ({
        readAt: read!.at,
        balance: readBalances.get(request)!,
        paidAt: paidAt.get(request),
      }));
      recordWithdrawals(record, requests);
    }
    return { paid };
  },
});

/** Two transactions run the same query, and each inserts a row that would have changed the other's result. */
export const firstOrderDiscount: AnyExperiment = smallModel({
  id: "restarts-by-snapshot",
  title: "Two checkouts, one discount",
  summary:
    "Two people check out on the same new account. In a 20 ms transaction, each looks for earlier orders and " +
    "takes the first-order discount if there are none. The run covers 1,000 accounts.",
  leavesOut: "Every transaction takes the same amount of time, and the database is always available.",
  parameters: {
    within: integer(
      "both start within",
      { unit: "ms", min: 20, max: 1_000, default: 50 },
      "Each starts at a random time.",
    ),
    serializable: flag(
      "serializable",
      false,
      "If two transactions couldn’t have run one after the other, one is aborted and retried.",
    ),
  },
  metrics: { dark: { label: "accounts with two discounts", unit: "%", digits: 0 } },
  chart: { metric: "dark", parameter: "within", at: [20, 50, 100, 200, 500, 1_000] },
  measure({ within, serializable }, seed) {
    const random = keyedRandom(seed);
    const accounts = 1_000;
    const transactionMs = 20;
    let doubled = 0;
    for (let account = 0; account < accounts; account += 1) {
      const firstStart = random.unit(1, account) * within;
      const secondStart = random.unit(2, account) * within;
      const committed = Math.min(firstStart, secondStart) + transactionMs;
      let snapshot = Math.max(firstStart, secondStart);
      // Aborted at commit. The retry sees the first transaction's write.
      if (serializable && snapshot < committed) snapshot += transactionMs;
      if (snapshot < committed) doubled += 1;
    }
    return { dark: (100 * doubled) / accounts };
  },
});

/** Rows stay locked while the coordinator is down, blocking unrelated sales. */
export const lockedRows: AnyExperiment = smallModel({
  id: "rows-in-doubt",
  title: "Sales while the coordinator is down",
  summary:
    "There are ten products, and product k sells 1/k as often as the first. A prepaid purchase uses two-phase " +
    "commit to update the product’s stock row and a row in Billing, and waits 20 ms for the decision. The " +
    "coordinator crashes. Then 10 customers per second order by invoice, which only needs the stock row, and they " +
    "leave after waiting 10 s. A replicated coordinator detects the crash after a second and takes 3 s on " +
    "average to elect a successor that has all the decisions.",
  leavesOut: "No one resolves the open transactions by hand. Prepaid purchases aren’t counted, because they all fail.",
  parameters: {
    away: integer(
      "coordinator down for",
      { unit: "s", min: 1, max: 3_600, default: 600 },
      "After this time it announces the outcome.",
    ),
    replicated: flag(
      "replicated coordinator",
      false,
      "Another server takes over as soon as it’s elected, unless the first one comes back sooner.",
    ),
    payments: integer(
      "prepaid purchases per second",
      { min: 1, max: 1_000, default: 100 },
      "The rate before the crash.",
    ),
  },
  metrics: {
    left: { label: "invoice customers who left", unit: "", digits: 0 },
    share: { label: "invoice customers who can’t order", unit: "%", digits: 0 },
  },
  chart: { metric: "left", parameter: "away", at: [1, 10, 60, 300, 600, 1_200] },
  measure({ away: downSeconds, replicated, payments }, seed) {
    const random = keyedRandom(seed);
    const products = 10;
    const perSecond = 10;
    const customerTimeout = 10;
    const weights = Array.from({ length: products }, (_, product) => 1 / (product + 1));
    const totalWeight = weights.reduce((sum, weight) => sum + weight, 0);
    const pickProduct = (stream: number, customer: number): number => {
      let rest = random.unit(stream, customer) * totalWeight;
      const product = weights.findIndex((weight) => (rest -= weight) < 0);
      return product < 0 ? products - 1 : product;
    };
    const locked = new Set<number>();
    // Payments that started in the 20 ms before the crash have voted yes and don't know the outcome.
    for (let payment = 0, age = 0; ; payment += 1) {
      age += exponential(random, 1_000 / payments, 1, payment);
      if (age > 20) break;
      locked.add(pickProduct(2, payment));
    }
    const resolvedAfter = replicated ? Math.min(downSeconds, 1 + exponential(random, 3, 4, 0)) : downSeconds;
    // Customers who arrive later are served before they give up.
    const customers = Math.round(Math.max(0, resolvedAfter - customerTimeout) * perSecond);
    let blockedCustomers = 0;
    for (let customer = 0; customer < customers; customer += 1)
      if (locked.has(pickProduct(3, customer))) blockedCustomers += 1;
    return { left: blockedCustomers, share: customers === 0 ? 0 : (100 * blockedCustomers) / customers };
  },
});

/** Two purchases compete for the same stock, step by step. */
export const competingSagas: AnyExperiment = smallModel({
  id: "two-groups-one-trip",
  title: "Two purchases, one installer",
  summary:
    "A purchase needs access points (8 left), mounting kits (8 left), and an installer (with time to fit 4). An " +
    "order for five and an order for four start at nearly the same time, and call one service after another, " +
    "taking 10 ms each on average. A rejected order releases what it holds. The run covers 100 such races.",
  leavesOut: "No one retries, and every service responds.",
  parameters: {
    within: integer(
      "both start within",
      { unit: "ms", min: 1, max: 1_000, default: 50 },
      "Each starts at a random time.",
    ),
    scarceFirst: flag(
      "book the installer first",
      false,
      "The saga starts with the service that has the least capacity.",
    ),
  },
  metrics: { empty: { label: "races that both orders lose", unit: "%", digits: 0 } },
  chart: { metric: "empty", parameter: "within", at: [1, 20, 50, 100, 200, 500, 1_000] },
  measure({ within, scarceFirst }, seed) {
    const random = keyedRandom(seed);
    const races = 100;
    let empty = 0;
    for (let race = 0; race < races; race += 1) {
      const stock = scarceFirst ? [4, 8, 8] : [8, 8, 4];
      const orders = [5, 4].map((size, index) => ({ size, index, at: 0, step: 0, done: 0, isCompensating: false }));
      const wait = (order: (typeof orders)[number]): void => {
        order.at += exponential(random, 10, 1 + order.index, race, order.done);
        order.done += 1;
      };
      for (const order of orders) {
        order.at = random.unit(3, race, order.index) * within;
        wait(order);
      }
      for (;;) {
        const next = orders.filter(({ at }) => at < Infinity).toSorted((a, b) => a.at - b.at)[0];
        if (next === undefined) break;
        if (next.isCompensating) {
          next.step -= 1;
          stock[next.step]! += next.size;
        } else if (stock[next.step]! < next.size) {
          next.isCompensating = true;
        } else {
          stock[next.step]! -= next.size;
          next.step += 1;
        }
        if (next.step === (next.isCompensating ? 0 : stock.length)) next.at = Infinity;
        else wait(next);
      }
      if (orders.every(({ isCompensating }) => isCompensating)) empty += 1;
    }
    return { empty: (100 * empty) / races };
  },
});

/** A service that commits an order and then notifies the warehouse. */
export const commitThenPublish: AnyExperiment = smallModel({
  id: "save-then-tell",
  title: "Commit the order, then notify the warehouse",
  summary:
    "A shop commits 20 orders per second and sends each to the warehouse 5 ms later. The service crashes five " +
    "times a day for a year.",
  leavesOut: "Every message that’s sent arrives. No one reconciles orders with shipments.",
  parameters: {
    crashes: integer(
      "crashes per day",
      { min: 0, max: 50, default: 5 },
      "Includes deployments that kill the old version without a clean shutdown.",
    ),
    gap: integer(
      "delay between commit and send",
      { unit: "ms", min: 1, max: 100, default: 5 },
      "Marking the message as sent takes the same amount of time again.",
    ),
    outbox: flag(
      "outbox",
      false,
      "The message is committed in the same transaction as the order and resent until it’s marked as sent.",
    ),
  },
  metrics: {
    lost: { label: "orders never shipped", unit: "", digits: 0 },
    twice: { label: "messages sent twice", unit: "", digits: 0 },
  },
  chart: { metric: "lost", parameter: "gap", at: [1, 5, 10, 20, 50, 100] },
  measure({ crashes, gap, outbox }, seed) {
    const random = keyedRandom(seed);
    const perMillisecond = 20 / 1_000;
    let lost = 0;
    let duplicates = 0;
    for (let crash = 0; crash < crashes * 365; crash += 1) {
      // Walk back from the crash as far as it can affect an order.
      for (let order = 0, age = 0; ; order += 1) {
        age += exponential(random, 1 / perMillisecond, 1, crash, order);
        if (age > 2 * gap) break;
        const wasSent = age > gap;
        // The message hasn't been marked as sent, so it's still in the outbox and goes out after the restart.
        const deliveries = (wasSent ? 1 : 0) + (outbox ? 1 : 0);
        if (deliveries === 0) lost += 1;
        if (deliveries === 2) duplicates += 1;
      }
    }
    return { lost, twice: duplicates };
  },
});
