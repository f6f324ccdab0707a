// The tests that search.mjs times. They have no assertions, so that a service's bugs don't end the search early.
import { fakePayments, fakeStorage } from "../../docs/examples/sim/fakes.mjs";

const shop = new URL("../../docs/examples/sim/fixed.mjs", import.meta.url);
const schema = new URL("../../docs/examples/sim/schema.sql", import.meta.url);
const DATABASE_URL = "postgres://app:secret@db:5432/app";
const secret = "x".repeat(40);

const post = (url, options) =>
  fetch(url, { method: "POST", ...options }).then((response) => response.text().then(() => response), String);

const postToAuth = (path) =>
  post(`http://auth:3000/api/auth/${path}/email`, {
    headers: { "content-type": "application/json", origin: "http://auth:3000" },
    body: JSON.stringify({ name: "Ada", email: "ada@example.com", password: "correct horse" }),
  });

/** Each has the two halves of a test, and any options for `postgres()`. `warmUp` only runs with --warm. */
export const cases = {
  checkout: {
    isShop: true,
    start: (sim) => sim.host("shop", shop, { env: { PORT: 80, PAYMENTS_URL: "http://payments" } }),
    async test(sim) {
      await sim.host("payments", () => fakePayments([]).listen(80));
      await post("http://shop/checkout");
      await sim.settle();
    },
  },
  stock: {
    isShop: true,
    postgres: { schema },
    start: (sim) => sim.host("shop", shop, { env: { PORT: 80, DATABASE_URL } }),
    async test(sim, db) {
      await Promise.all([post("http://shop/reserve"), sim.sleep(500).then(() => post("http://shop/reserve"))]);
      await sim.settle();
      await db.query("select stock from products");
    },
  },
  lease: {
    isShop: true,
    postgres: { schema },
    async start(sim) {
      const env = { PORT: 80, DATABASE_URL, STORAGE_URL: "http://storage" };
      for (const name of ["shop1", "shop2"]) await sim.host(name, shop, { env });
    },
    async test(sim) {
      await sim.host("storage", () => fakeStorage({ items: [] }).listen(80));
      const second = sim.sleep(6000).then(() => post("http://shop2/publish?item=jam"));
      await Promise.all([post("http://shop1/publish?item=tea"), second]);
      await sim.settle();
    },
  },
  "better-auth": {
    postgres: { migrate: "node migrate.mjs" },
    start: (sim) => sim.host("auth", "server.mjs", { env: { DATABASE_URL, BETTER_AUTH_SECRET: secret } }),
    warmUp: () => postToAuth("sign-in"),
    async test(sim) {
      const first = await postToAuth("sign-up");
      await sim.settle();
      if (!first.ok) await postToAuth("sign-up");
      await postToAuth("sign-in");
    },
  },
};
