import fc from "fast-check";
import { expect, it } from "vitest";
import { listKeys } from "../../shared/storage.ts";
import { switchAccount } from "./switch-account.ts";
import { code, createAccount, createBrowser, decisions, loseResponse, useTestClock } from "./sync.fixture.ts";
import { readItems } from "./work-items.ts";

useTestClock();

it("merges what two browsers already have, without replacing dated work", async () => {
  const account = createAccount();
  const [first, second] = [
    createBrowser(account, { "fieldbook-step:a": "open", "fieldbook-checks": '{"x":"1"}' }),
    createBrowser(account, {
      [code]: "old",
      "fieldbook-step:a": "done",
      "fieldbook-checks": '{"y":"2"}',
      "fieldbook-colours": "dark",
    }),
  ];
  first.edit(code, "new");
  for (const browser of [first, second, first]) await browser.sync();
  expect(first.versions()).toEqual(["new", "old"]);
  expect(readItems(second.storage)).toEqual(readItems(first.storage));
  expect(
    ["fieldbook-step:a", "fieldbook-checks", "fieldbook-colours"].map((key) => first.storage.getItem(key)),
  ).toEqual(["done", '{"x":"1","y":"2"}', null]);
});

it.each([0, 1])("keeps the newer edit, although the other clock is a day ahead (order %i)", async (order) => {
  const account = createAccount();
  const browsers = [createBrowser(account, {}, 86_400_000), createBrowser(account)];
  for (const browser of browsers) await browser.sync();
  browsers[0]!.edit(code, "older");
  browsers[1]!.edit(code, "newer");
  for (const index of [order, 1 - order, order]) await browsers[index]!.sync();
  for (const browser of browsers) expect(browser.versions()).toEqual(["newer", "older"]);
});

it("doesn't mistake its own edit for a conflict after a lost response, and passes on a deletion", async () => {
  const account = createAccount();
  const [first, second] = [createBrowser(account), createBrowser(account)];
  await first.sync();
  first.edit(code, "1");
  await expect(first.sync(loseResponse(account.exchange), false)).rejects.toThrow("Lost");
  first.edit(code, "12");
  for (const browser of [first, second]) await browser.sync();
  expect(second.versions()).toEqual(["12"]);
  second.edit(code, null);
  for (const browser of [second, first]) await browser.sync();
  expect(first.versions()).toEqual([null]);
});

it("sends a decision's choice as a whole, and its numbers only with consent", async () => {
  const account = createAccount();
  const sign = (option: string, name: string, date: string) => ({
    "a.chosen-option": option,
    "a.decided-by": name,
    "a.decided-on": date,
  });
  const first = createBrowser(account, {
    [decisions]: JSON.stringify({ ...sign("x", "Ann", "2027-01-01"), "a.the-reason": "Old" }),
  });
  const second = createBrowser(account, {
    [decisions]: JSON.stringify({ ...sign("y", "Bo", "2027-02-01"), serverCost: "424242", "a.cost": "424242" }),
    "fieldbook-numbers:/a/": '{"cost":424242}',
  });
  for (const browser of [first, second, first]) await browser.sync();
  expect(first.decisions()).toMatchObject(sign("y", "Bo", "2027-02-01"));
  expect(first.decisions()).not.toHaveProperty(["a.the-reason"]);
  expect(account.received).not.toContain("424242");
  expect(second.unsaved()).toHaveLength(4);
  account.keepsNumbers = true;
  for (const browser of [second, first]) await browser.sync();
  expect(first.decisions()).toMatchObject({ serverCost: "424242", "a.cost": "424242" });
  expect(second.unsaved()).toEqual([]);
});

const board = { "a.chosen-option": "y", "a.decided-by": "Board", "a.signature-id": "2", "a.the-reason": "Contract" };
const nora = { "a.chosen-option": "x", "a.decided-by": "Nora", "a.signature-id": "1", "a.the-reason": "Cheap" };
const revisit = { "a.revisit-by": "2030-01-01" };

it.each([
  ["a new choice", nora, board, revisit, { ...board, ...revisit }],
  ["a first choice", {}, board, revisit, { ...board, ...revisit }],
  ["a new reason", { ...board, "a.the-reason": "Old" }, board, revisit, { ...board, ...revisit }],
  ["names and reasons with their option", {}, { ...nora, ...revisit }, board, board],
])("keeps %s when a stale tab edits the same decision", async (_, base, edited, staleEdit, expected) => {
  for (const order of [0, 1]) {
    const account = createAccount();
    const browsers = [createBrowser(account, { [decisions]: JSON.stringify(base) }), createBrowser(account)];
    for (const browser of browsers) await browser.sync();
    browsers[0]!.edit(decisions, JSON.stringify(edited));
    browsers[1]!.edit(decisions, JSON.stringify({ ...base, ...staleEdit }));
    for (const index of [order, 1 - order]) await browsers[index]!.sync(account.exchange, false);
    await browsers[order]!.sync();
    for (const browser of browsers) expect(browser.decisions()).toEqual(expected);
  }
});

it("puts newer work back after the server is restored from a backup", async () => {
  const account = createAccount();
  const [writer, stale, current] = [createBrowser(account), createBrowser(account), createBrowser(account)];
  const backups = [];
  for (const [text, reader] of [
    ["1", stale],
    ["2", stale],
    ["3", current],
  ] as const) {
    writer.edit(code, text);
    for (const browser of [writer, reader]) await browser.sync();
    backups.push(new Map(account.items));
  }
  account.items = backups[0]!;
  for (const browser of [current, stale]) await browser.sync();
  expect([account.items.get(code)?.value, stale.versions()[0]]).toEqual(["3", "3"]);
});

it("keeps one user's work out of the next user's account, and returns what wasn't saved", async () => {
  const [ann, bob] = [createAccount(), createAccount("bob")];
  const browser = createBrowser(ann, { "fieldbook-step:a": "done" });
  await browser.sync();
  browser.edit(code, "Ann's");
  await browser.sync(bob.exchange, false);
  expect([bob.items.size, readItems(browser.storage).size]).toEqual([0, 0]);
  await browser.sync();
  expect([...ann.items.values()].map(({ value }) => value)).toEqual(["done", "Ann's"]);
});

it("leaves the next user no trace of work that the server has", async () => {
  const browser = createBrowser(createAccount());
  browser.edit(code, "Uploaded");
  await browser.sync();
  browser.edit("fieldbook-card-moves:p", "Unsent");
  switchAccount(browser.storage, "bob");
  const stored = listKeys(browser.storage)
    .map((key) => key + browser.storage.getItem(key))
    .join();
  expect(stored).toContain("Unsent");
  expect(stored).not.toMatch(/Uploaded|pay-once/);
});

it("deletes nothing if a tab stores its state just after a sign-out", async () => {
  const account = createAccount();
  const browser = createBrowser(account, { [code]: "mine" });
  await browser.sync();
  const cleared = createBrowser(account, { "fieldbook-sync": browser.storage.getItem("fieldbook-sync")! });
  await cleared.sync();
  expect(cleared.versions()).toEqual(["mine"]);
});

it("sends large work in batches, and reports an item that can't fit in one", async () => {
  const account = createAccount();
  const stored = Object.fromEntries([200_000, 200_001, 400_000].map((length) => [code + length, "x".repeat(length)]));
  const browser = createBrowser(account, stored);
  expect([...(await browser.sync())]).toEqual([`${code}400000`]);
  expect(browser.unsaved()).toEqual([`${code}400000`]);
});

it("converges on the last edit, whatever the order of edits, syncs, and lost responses", async () => {
  const steps = fc.array(fc.tuple(fc.nat(2), fc.constantFrom("edit", "sync", "push", "lose")), {
    maxLength: 30,
    size: "max",
  });
  const property = fc.asyncProperty(steps, async (actions) => {
    const account = createAccount();
    const browsers = [0, 5e6, -5e6].map((clockSkew) => createBrowser(account, {}, clockSkew));
    let last: string | null = null;
    for (const [step, [index, action]] of actions.entries()) {
      const browser = browsers[index]!;
      if (action === "edit") browser.edit(code, (last = String(step)));
      else if (action === "lose") await browser.sync(loseResponse(account.exchange), false).catch(() => undefined);
      else await browser.sync(account.exchange, action === "sync");
    }
    for (const browser of [...browsers, ...browsers]) await browser.sync();
    for (const browser of browsers) {
      expect([browser.versions()[0], browser.unsaved()]).toEqual([last, []]);
      expect(readItems(browser.storage)).toEqual(readItems(browsers[0]!.storage));
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 200 });
});

it("ignores a response that another tab overtook", async () => {
  const account = createAccount();
  const browser = createBrowser(account, { [code]: "old" });
  await browser.sync();
  let isFirst = true;
  await browser.sync(async (update) => {
    const response = await account.exchange(update);
    if (!isFirst) return response;
    isFirst = false;
    browser.edit(code, "from the other tab");
    await browser.sync();
    return response;
  });
  expect([browser.versions(), account.items.size]).toEqual([["from the other tab"], 1]);
});

it("loses nothing if there's no room to set the previous user's work aside", async () => {
  const browser = createBrowser(createAccount());
  await browser.sync();
  browser.edit(code, "Ann's");
  const setItem = browser.storage.setItem.bind(browser.storage);
  browser.storage.setItem = (key, value) => {
    if (key.startsWith("fieldbook-unsaved:")) throw new Error("Full");
    setItem(key, value);
  };
  expect(() => switchAccount(browser.storage, "bob")).toThrow("Full");
  expect([browser.versions(), switchAccount(browser.storage, "ann")]).toEqual([["Ann's"], false]);
});

it("returns a user's unsaved work only once", async () => {
  const browser = createBrowser(createAccount());
  const lendToBob = async (): Promise<void> => {
    await browser.sync(createAccount("bob").exchange);
    await browser.sync();
  };
  await browser.sync();
  browser.edit(code, "old");
  await lendToBob();
  browser.edit(code, "new");
  await browser.sync();
  await lendToBob();
  expect(browser.versions()).toEqual(["new"]);
});

it("doesn't mistake a restored form for an edit", async () => {
  const review = "fieldbook-readiness-review";
  const account = createAccount();
  const browser = createBrowser(account, { [review]: '{"x":"old"}' });
  await browser.sync();
  const backup = new Map(account.items);
  const newer = '{"x":"new","y":"added"}';
  browser.edit(review, newer);
  await browser.sync();
  account.items = backup;
  await browser.sync();
  expect([browser.storage.getItem(review), account.items.get(review)?.value]).toEqual([newer, newer]);
});

it("syncs the check mark of a page with a space in its name", async () => {
  const key = "fieldbook-step:page:runbooks/Fail Over";
  const account = createAccount();
  const [first, second] = [createBrowser(account), createBrowser(account)];
  first.edit(key, "done");
  for (const browser of [first, second, second]) await browser.sync();
  expect([...readItems(second.storage)]).toEqual([[key, "done"]]);
  expect(account.items.get(key)?.value).toBe("done");
});

it.each(["2027-01-02", "undated"])("keeps a pass's later day when another browser adds %s afterward", async (day) => {
  const key = "fieldbook-pass:redis-full:no-ttl";
  const account = createAccount();
  const [first, second] = [createBrowser(account), createBrowser(account)];
  first.edit(key, "2027-01-05");
  second.edit(key, day);
  for (const browser of [first, second, first]) await browser.sync();
  expect([first, second].map(({ storage }) => storage.getItem(key))).toEqual(["2027-01-05", "2027-01-05"]);
});
