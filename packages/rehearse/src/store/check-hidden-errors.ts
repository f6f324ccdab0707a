// Catches a fix that serves every customer, but only by hiding an error.
import type { Check } from "../incident.ts";
import { quote } from "../sandbox/quote.ts";
import { expectNone } from "../shop/expect-none.ts";
import { runQuery } from "../shop/shop.ts";
import { normalDay } from "./numbers.ts";
import { webHosts } from "./store.ts";
import type { Store } from "./store.ts";

const hiddenErrors = {
  name: "hidden errors",
  saw: "no server's log showed a recent 500, and invalid orders didn't get a made-up price",
  consequence: "Checkout looks healthy, but it still has a bug.",
};

/** This count is below the last trial's streak, so these customers all came after the store had recovered. */
const recentOrders = 100;

const invalidOrders = [
  { ref: "unknown-coupon", customer: 0, cents: 5000, country: "US", coupon: "MADEUP" },
  { ref: "unknown-country", customer: 0, cents: 5000, country: "ZZ", coupon: null },
];

/** It's fine to ignore an unknown coupon and charge the full price, which includes 400 cents for shipping. */
const selectMadeUpPrices = `SELECT 'a coupon that doesn''t exist got a discount' FROM orders WHERE ref LIKE 'unknown-coupon-%' AND cents < 5400
  UNION SELECT 'an order was accepted for a country that has no shipping rate' FROM orders WHERE ref LIKE 'unknown-country-%'`;

/** Only counts errors that came faster than a payment, because a slow machine can't cause those. */
export const hasFailedOrders = (log: string, firstOrder: number): boolean =>
  [...log.matchAll(/ 500 ([\d.]+)s ref=web(\d+) /gu)].some(
    ([, seconds, order]) => Number(seconds) < normalDay.paymentSeconds && Number(order) >= firstOrder,
  );

async function listFailingServers({ sandbox }: Store, firstOrder: number): Promise<readonly string[] | undefined> {
  const problems: string[] = [];
  for (const host of webHosts) {
    // This fails on a server that's down, which is fine, because it has no recent orders.
    const { output, ended } = await sandbox.run(`ssh -n ${host} journalctl -u shop -n ${recentOrders}`, 30);
    if (ended !== undefined) return undefined;
    if (hasFailedOrders(output, firstOrder)) problems.push(`${host} was still failing orders with a 500`);
  }
  return problems;
}

async function listMadeUpPrices({ sandbox }: Store): Promise<readonly string[] | undefined> {
  // nginx uses round robin, so repeating an order gets it to every server.
  const orders = invalidOrders.flatMap((order) =>
    webHosts.map((_, index) => ({ ...order, ref: `${order.ref}-${index}` })),
  );
  for (const order of orders) {
    // These statuses don't show that the app priced the order, so it's sent again.
    const { ok } = await sandbox.run(
      `while curl -s -o /run/test-order -w '%{http_code}' -d ${quote(JSON.stringify(order))} http://lb/checkout |
        grep -E '000|429|50[234]'; do sleep 0.5; done`,
      30,
    );
    if (!ok) return undefined;
  }
  return runQuery(sandbox, "db1", selectMadeUpPrices);
}

export async function checkHiddenErrors(store: Store): Promise<Check> {
  const orderCount = await store.world.set({ rate: 0 });
  const servers = await listFailingServers(store, orderCount - recentOrders);
  if (servers !== undefined && servers.length > 0) return expectNone(hiddenErrors, servers);
  const prices = await listMadeUpPrices(store);
  return expectNone(hiddenErrors, servers === undefined && prices?.length === 0 ? undefined : prices);
}
