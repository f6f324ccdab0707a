import fc from "fast-check";
import { expect, it } from "vitest";
import { resetProgress } from "../course/progress-file.ts";
import { formatAnswers, getQuestionKey } from "../practice/saved-answers.ts";
import { answer, readAnswers } from "./answers.fixture.ts";
import type { TestBrowser } from "./sync.fixture.ts";
import { createAccount, createBrowser, loseResponse, useTestClock } from "./sync.fixture.ts";
import { readItems } from "./work-items.ts";

useTestClock();

const hour = 3_600_000;

async function syncAll(browsers: readonly TestBrowser[]): Promise<readonly (string | undefined)[]> {
  for (const browser of [...browsers, ...browsers]) await browser.sync();
  expect(browsers.flatMap((browser) => browser.unsaved())).toEqual([]);
  return browsers.map((browser) => readAnswers(browser));
}

it.each(["first", "last"])("keeps the first answer if its browser asks again, and syncs %s", async (order) => {
  const account = createAccount();
  const a = createBrowser(account);
  const b = createBrowser(account);
  answer(a, 0);
  answer(b, 1);
  answer(a, 2);
  expect(await syncAll(order === "first" ? [a, b] : [b, a])).toEqual(["0 2", "0 2"]);
});

it("keeps the earlier time if two browsers give the same first answer, so that a third can't beat it", async () => {
  const account = createAccount();
  const a = createBrowser(account);
  const b = createBrowser(account);
  const c = createBrowser(account);
  answer(a, 0);
  answer(b, 1);
  answer(c, 0);
  const merged = await syncAll([a, c, b]);
  expect(merged.map((answers) => answers?.split(" ")[0])).toEqual(["0", "0", "0"]);
});

it("corrects a first answer's time for a wrong clock if the question already had a day", async () => {
  const account = createAccount();
  const a = createBrowser(account, {}, hour);
  const b = createBrowser(account);
  a.edit(getQuestionKey("a"), formatAnswers({ rightOn: "2027-01-01" }));
  await syncAll([a, b]);
  answer(a, 0);
  answer(b, 2);
  expect(await syncAll([a, b])).toEqual(["0 2", "0 2"]);
});

const step = fc.record({
  browser: fc.nat(1),
  action: fc.constantFrom("answer", "answer", "sync", "save", "lose the request", "lose the response"),
  choice: fc.nat(2),
});

it("keeps the first answer in any order of answers, syncs, and lost messages, with wrong clocks", async () => {
  const skews = fc.array(fc.constantFrom(0, hour, -hour), { minLength: 2, maxLength: 2 });
  const property = fc.asyncProperty(skews, fc.array(step, { maxLength: 14, size: "max" }), async (clocks, steps) => {
    const account = createAccount();
    const browsers = clocks.map((skew) => createBrowser(account, {}, skew));
    for (const { browser: index, action, choice } of steps) {
      const browser = browsers[index]!;
      if (action === "answer") answer(browser, choice);
      else if (action === "sync" || action === "save") await browser.sync(account.exchange, action === "sync");
      else {
        const send =
          action === "lose the response" ? loseResponse(account.exchange) : () => Promise.reject(new Error("Lost"));
        // With nothing to save, there's no request to lose.
        await browser.sync(send, false).catch((error: unknown) => expect(error).toEqual(new Error("Lost")));
      }
    }
    const first = steps.find(({ action }) => action === "answer")?.choice;
    const [inA, inB] = await syncAll(browsers);
    expect(inB).toBe(inA);
    expect(inA?.split(" ")[0]).toBe(first?.toString());
  });
  await fc.assert(property, { seed: 1, numRuns: 1_000 });
});

it("starts over after a reset", async () => {
  const account = createAccount();
  const a = createBrowser(account);
  const b = createBrowser(account);
  answer(a, 0);
  await syncAll([a, b]);
  resetProgress(a.storage);
  await syncAll([a, b]);
  expect([...readItems(b.storage)]).toEqual([]);
  answer(b, 1);
  answer(a, 0);
  expect(await syncAll([a, b])).toEqual(["1 0", "1 0"]);
});
