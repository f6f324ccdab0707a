import fc from "fast-check";
import { expect, it } from "vitest";
import { syncStateKey } from "../../shared/page-account.ts";
import { parseFields } from "../../shared/storage.ts";
import { code, createAccount, createBrowser, decisions, loseResponse, useTestClock } from "./sync.fixture.ts";
import { readItems } from "./work-items.ts";

useTestClock();

const review = "fieldbook-readiness-review";

/** Backs up the first value, saves the second from browser `a`, and restores the backup. */
async function restoreAfterEdit(key: string, backedUp: string, lost: string) {
  const account = createAccount();
  const [a, b, copy] = [createBrowser(account, { [key]: backedUp }), createBrowser(account), createBrowser(account)];
  for (const browser of [a, b]) await browser.sync();
  const backup = new Map(account.items);
  a.edit(key, lost);
  for (const browser of [a, copy]) await browser.sync();
  account.items = backup;
  return { account, a, b, copy };
}

it("keeps newer code when another browser edits the restored version first", async () => {
  const { a, b } = await restoreAfterEdit(code, "backup", "a day's work");
  for (const text of ["backup 1", "backup 12"]) {
    b.edit(code, text);
    await b.sync();
  }
  for (const browser of [a, b]) await browser.sync();
  expect(b.versions()).toEqual(["backup 12", "a day's work"]);
});

it("keeps newer code that its author's browser dropped for another user", async () => {
  const { a, copy } = await restoreAfterEdit(code, "backup", "a day's work");
  a.edit(review, '{"x":"unsaved"}');
  await a.sync(createAccount("bob").exchange);
  await a.sync();
  a.edit(code, "backup 1");
  for (const browser of [a, copy]) await browser.sync();
  expect(copy.versions()).toEqual(["backup 1", "a day's work"]);
});

it.each([
  [1, ["edited", "original"]],
  [2, ["edited"]],
])("compares a copy of version 2 by an unknown browser with an edit to version %i", async (changedAt, expected) => {
  const account = createAccount();
  const [a, b] = [createBrowser(account), createBrowser(account)];
  account.items.set(code, { key: code, value: "original", changedAt: 2, lineage: ":2" });
  await a.sync();
  if (changedAt === 1) account.items.set(code, { key: code, value: "backup", changedAt, lineage: ":1" });
  await b.sync();
  b.edit(code, "edited");
  for (const browser of [b, a]) await browser.sync();
  expect(a.versions()).toEqual(expected);
});

it("keeps newer code that its author's browser erased while a tab stored its state", async () => {
  const { a, copy } = await restoreAfterEdit(code, "backup", "a day's work");
  const state = a.storage.getItem(syncStateKey)!;
  a.storage.clear();
  a.storage.setItem(syncStateKey, state);
  await a.sync();
  a.edit(code, "backup 1");
  for (const browser of [a, copy]) await browser.sync();
  expect(copy.versions()).toEqual(["backup 1", "a day's work"]);
});

it("tracks the last 30 browsers, and keeps an earlier browser's copy as another version", async () => {
  const account = createAccount();
  const browsers = Array.from({ length: 40 }, () => createBrowser(account));
  for (const [index, browser] of browsers.entries()) {
    await browser.sync();
    browser.edit(code, String(index));
    await browser.sync();
  }
  expect(account.items.get(code)!.lineage.split(" ")).toHaveLength(30);
  for (const browser of browsers.slice(9)) await browser.sync();
  expect(browsers.at(-1)!.versions()).toEqual(["39", "9"]);
});

it("reports no conflict with the restored version, and leaves a cleared field empty", async () => {
  const { a, b } = await restoreAfterEdit(review, '{"x":"old","y":"old"}', '{"x":"new"}');
  for (const browser of [a, b]) await browser.sync();
  expect([...readItems(b.storage)]).toEqual([[review, '{"x":"new"}']]);
});

it("tells apart two versions with the same time", async () => {
  const choose = (notes: object): string => JSON.stringify({ "a.chosen-option": "x", ...notes });
  const { account, a, b } = await restoreAfterEdit(decisions, choose({}), choose({ "a.revisit-by": "2030" }));
  b.edit(decisions, choose({ "a.the-reason": "B" }));
  await b.sync();
  a.edit(decisions, choose({ "a.revisit-by": "2031" }));
  await a.sync(account.exchange, false);
  expect(a.decisions()).toMatchObject({ "a.the-reason": "B", "a.revisit-by": "2031" });
});

/** A storage key, and a field if it holds a form. */
const targets: readonly (readonly [string, string?])[] = [
  [code],
  ["fieldbook-card-moves:p"],
  [review, "x"],
  [review, "y"],
  [decisions, "a.the-reason"],
  [decisions, "a.revisit-by"],
];

it.each([0, 2, 4])("keeps all that nobody typed over, across offline edits and restores (%i)", async (first) => {
  const action = fc.constantFrom("edit", "save", "save", "solve", "sync", "sync", "lose", "restore");
  const steps = fc.array(fc.tuple(fc.nat(2), action, fc.nat(99)), { maxLength: 40, size: "max" });
  const property = fc.asyncProperty(steps, async (actions) => {
    const account = createAccount();
    const browsers = [0, 5e6, -5e6].map((skew) => createBrowser(account, {}, skew));
    const backups = [];
    const expected = new Set<unknown>();
    for (const [step, [index, kind, pick]] of actions.entries()) {
      const browser = browsers[index]!;
      const text = `<${step}>`;
      const write = (key: string, field?: string): void => {
        const stored = browser.storage.getItem(key);
        expected.add(text).delete(field === undefined ? stored : parseFields(stored)[field]);
        browser.edit(key, field === undefined ? text : JSON.stringify({ ...parseFields(stored), [field]: text }));
      };
      backups.push(new Map(account.items));
      if (kind === "restore") account.items = new Map(backups[pick % backups.length]);
      else if (kind === "sync") await browser.sync();
      else if (kind === "lose") await browser.sync(loseResponse(account.exchange), false).catch(() => undefined);
      else if (kind !== "solve") write(...targets[first + (pick % 2)]!);
      else if (pick % 2 === 0) write(`fieldbook-solved:${step}`);
      else write("fieldbook-checks", String(step));
      if (kind === "save") await browser.sync(account.exchange, false);
    }
    const fresh = createBrowser(account);
    for (const browser of [...browsers, ...browsers, fresh]) await browser.sync();
    const items = readItems(fresh.storage);
    for (const text of expected) expect([...items.values()].join()).toContain(text);
    for (const browser of browsers) expect([readItems(browser.storage), browser.unsaved()]).toEqual([items, []]);
  });
  await fc.assert(property, { seed: 1, numRuns: Number(process.env["FIELDBOOK_CASES"] ?? 100) });
});
