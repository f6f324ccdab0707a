/** Runs 0.10.0's own code beside today's, on the same storage and account, as a tab that's open during an upgrade does. */
import { canMergeWork } from "@fieldbook/content/browser";
import fc from "fast-check";
import { afterEach, expect, it, vi } from "vitest";
import { switchAccount } from "../../../packages/site/src/features/account/switch-account.ts";
import { loadState } from "../../../packages/site/src/features/account/sync-state.ts";
import { recordEdit, syncWork } from "../../../packages/site/src/features/account/sync-work.ts";
import type { Exchange } from "../../../packages/site/src/features/account/sync-work.ts";
import {
  createAccount,
  createBrowser,
  passDay,
  useTestClock,
} from "../../../packages/site/src/features/account/sync.fixture.ts";
import { upgradeStorage } from "../../../packages/site/src/features/account/upgrade-storage.ts";
import {
  getQuestionKey,
  parseAnswers,
  saveAnswer,
} from "../../../packages/site/src/features/practice/saved-answers.ts";
import type { StoredEvent } from "../../../packages/site/src/shared/storage.ts";

useTestClock();
afterEach(() => void vi.unstubAllGlobals());

const newTab = { recordEdit, saveAnswer, switchAccount, syncWork };
const oldTab = (await import(new URL("testdata/0.10.0-tab.mjs", import.meta.url).href)) as typeof newTab;

const rightAnswer = 1;
const syncs = ["sync", "save", "lose the response", "delay the response"] as const;
/** A number is that answer, and "miss" is a wrong one that hasn't been given before. */
const actions = [0, rightAnswer, "miss", ...syncs, "load a page", "lend the browser", "wait a day"] as const;
type Step = readonly [browser: number, age: "old" | "new", action: (typeof actions)[number]];

class NoResponseError extends Error {}

/** Makes `new Date()` follow the test's clock, as `Date.now()` does. */
class TestDate extends Date {
  constructor(time = Date.now()) {
    super(time);
  }
}

function answer(tab: typeof newTab, storage: Storage, choice: number): void {
  vi.stubGlobal("Date", TestDate);
  vi.stubGlobal("localStorage", storage);
  vi.stubGlobal("dispatchEvent", (event: StoredEvent) => tab.recordEdit(storage, event.detail, event.previous));
  tab.saveAnswer({ id: "a", accept: [rightAnswer, rightAnswer] }, choice);
  vi.unstubAllGlobals();
}

/** Plays the steps, lets both browsers sync with today's code, and checks that they have everything that was answered. */
async function expectNoLoss(steps: readonly Step[]): Promise<void> {
  const account = createAccount();
  const browsers = [createBrowser(account), createBrowser(account)];
  const upgraded = new Set<Storage>();
  const given: { choice: number; day: string }[] = [];
  /** Each delivers its response, and waits for that sync to finish. */
  const delayed: (() => Promise<unknown>)[] = [];

  async function sync(storage: Storage, [, age, action]: Step): Promise<void> {
    const delay = Promise.withResolvers<void>();
    const exchange: Exchange = async (update) => {
      const saved = await account.exchange(update);
      if (action === "delay the response") await delay.promise;
      const isRejected = !canMergeWork(age === "old" ? undefined : "2", saved.items);
      // A page drops its response if someone else has signed in.
      if (isRejected || action === "lose the response" || loadState(storage).account !== "ann")
        throw new NoResponseError();
      // A browser only knows the server's clock to within the delay, which would reorder answers that are seconds apart.
      return { ...saved, now: Date.now() };
    };
    const finished = (age === "old" ? oldTab : newTab)
      .syncWork(storage, { exchange, readsFirst: action === "sync", onChange: () => undefined })
      .catch((error: unknown) => expect(error).toBeInstanceOf(NoResponseError));
    const deliver = async (): Promise<void> => {
      delay.resolve();
      await finished;
    };
    if (action === "delay the response") delayed.push(deliver);
    else await deliver();
  }

  for (const step of steps) {
    const [index, age, action] = step;
    const { storage, tick } = browsers[index]!;
    const tab = age === "old" ? oldTab : newTab;
    tick();
    if (age === "new" && (action === "load a page" || !upgraded.has(storage))) {
      upgradeStorage(storage);
      upgraded.add(storage);
    }
    tab.switchAccount(storage, action === "lend the browser" ? "bob" : "ann");
    if (action === "wait a day") {
      for (const deliver of delayed.splice(0)) await deliver();
      passDay();
    } else if (action === "miss" || typeof action === "number") {
      const choice = action === "miss" ? 2 + given.length : action;
      answer(tab, storage, choice);
      given.push({ choice, day: new TestDate().toLocaleDateString("en-CA") });
    } else if (syncs.some((kind) => kind === action)) await sync(storage, step);
  }
  for (const deliver of delayed) await deliver();
  for (const browser of [...browsers, ...browsers]) await browser.sync();

  const last = given.at(-1)?.choice;
  // Repeating a saved answer isn't an edit, so another browser's unsaved answer can end up as the latest.
  const isRepeat = given.slice(0, -1).some(({ choice }) => choice === last);
  for (const { storage, unsaved } of browsers) {
    const { first, latest, rightOn, wrongOn } = parseAnswers(storage.getItem(getQuestionKey("a"))) ?? {};
    expect({ first, latest, rightOn, wrongOn, unsaved: unsaved() }).toEqual({
      first: given[0]?.choice,
      latest: isRepeat ? latest : last,
      rightOn: given.findLast(({ choice }) => choice === rightAnswer)?.day,
      wrongOn: given.findLast(({ choice }) => choice !== rightAnswer)?.day,
      unsaved: [],
    });
  }
}

const listSteps = (...ages: readonly Step[1][]) =>
  fc.array(fc.tuple(fc.nat(1), fc.constantFrom(...ages), fc.constantFrom(...actions)), { maxLength: 14, size: "max" });

it("loses no answer or day, whatever old and new tabs do in two browsers", async () => {
  const property = fc.asyncProperty(listSteps("old"), listSteps("old", "new"), (before, after) =>
    expectNoLoss([...before, ...after]),
  );
  await fc.assert(property, { seed: 1, numRuns: 300 });
});

it.each<[string, readonly Step[]]>([
  [
    "a first answer that an old tab would overwrite with another browser's record",
    [
      [0, "new", 1],
      [0, "new", "sync"],
      [1, "new", "miss"],
      [1, "old", "save"],
    ],
  ],
  [
    "a day that an old tab parked without its answers",
    [
      [0, "old", 1],
      [0, "old", "sync"],
      [0, "old", "wait a day"],
      [0, "old", 1],
      [0, "old", "lend the browser"],
    ],
  ],
  [
    "a parked day if the reader answers again before the next sync",
    [
      [0, "old", 1],
      [0, "old", "sync"],
      [0, "old", "wait a day"],
      [0, "old", 1],
      [0, "old", "lend the browser"],
      [0, "new", "miss"],
    ],
  ],
  [
    "the latest answer if its day reached another browser first",
    [
      [1, "old", 0],
      [1, "old", "save"],
      [0, "old", 1],
      [0, "old", "lose the response"],
      [1, "old", "sync"],
      [0, "old", "sync"],
    ],
  ],
  [
    "the latest answer if an old tab only changed a day",
    [
      [0, "old", 1],
      [0, "old", "delay the response"],
      [0, "new", "wait a day"],
      [0, "old", 1],
      [0, "new", "miss"],
    ],
  ],
])("keeps %s", (_, steps) => expectNoLoss(steps));
