import fc from "fast-check";
import { expect, it } from "vitest";
import { answer, readAnswers } from "../../../packages/site/src/features/account/answers.fixture.ts";
import {
  createState,
  fingerprint,
  loadState,
  storeState,
} from "../../../packages/site/src/features/account/sync-state.ts";
import {
  createAccount,
  createBrowser,
  loseResponse,
  useTestClock,
} from "../../../packages/site/src/features/account/sync.fixture.ts";
import { upgradeStorage } from "../../../packages/site/src/features/account/upgrade-storage.ts";
import { importProgress } from "../../../packages/site/src/features/course/progress-file.ts";
import { getQuestionKey, parseAnswers } from "../../../packages/site/src/features/practice/saved-answers.ts";
import { createMemoryStorage, readAll } from "../../../packages/site/src/shared/memory-storage.fixture.ts";

useTestClock();

const oldKey = "fieldbook-question:a";
const day = fc.constantFrom("2027-01-01", "2027-01-02", undefined);
const oldAnswers = fc.record({
  first: fc.nat(3),
  latest: fc.nat(3),
  firstAt: fc.option(fc.nat(), { nil: undefined }),
  rightOn: day,
  wrongOn: day,
});

it("converts every answer with its days and time, exactly once, and leaves other keys alone", () => {
  const questions = fc.dictionary(fc.constantFrom("a", "a-b", "v2", "3cbce3674e78"), oldAnswers);
  const others = fc.dictionary(fc.constantFrom("fieldbook-exercise:a", "fieldbook-questions", "a"), fc.string());
  const property = fc.property(questions, others, (saved, bystanders) => {
    const entries = Object.entries(saved).flatMap(([id, { first, latest, firstAt, rightOn, wrongOn }]) => [
      [`fieldbook-question:${id}`, `${first} ${latest}`],
      [`fieldbook-question:${id}:right-on`, rightOn],
      [`fieldbook-question:${id}:wrong-on`, wrongOn],
      [`fieldbook-first-answer:${id}:${first}`, firstAt?.toString()],
      // Another browser's first answer, which lost a merge.
      [`fieldbook-first-answer:${id}:9`, "1"],
    ]);
    const stored = Object.fromEntries(entries.filter(([, value]) => value !== undefined)) as Record<string, string>;
    const storage = createMemoryStorage({ ...stored, ...bystanders });
    upgradeStorage(storage);
    const upgraded = readAll(storage);
    for (const [id, answers] of Object.entries(saved))
      expect(parseAnswers(upgraded[getQuestionKey(id)])).toEqual({ ...answers, firstAt: answers.firstAt ?? 0 });
    expect(upgraded).toMatchObject(bystanders);
    expect(storage).toHaveLength(Object.keys(saved).length + Object.keys(bystanders).length);
    expect([upgradeStorage(storage), readAll(storage)]).toEqual([false, upgraded]);
  });
  fc.assert(property, { seed: 1, numRuns: 200 });
});

it("keeps the first and the latest answer while another browser still saves the old format", async () => {
  const action = fc.constantFrom("answer", "old answer", "sync", "save", "lose the response");
  const steps = fc.array(fc.tuple(fc.nat(1), action), { maxLength: 14, size: "max" });
  const property = fc.asyncProperty(steps, async (actions) => {
    const account = createAccount();
    const browsers = [createBrowser(account), createBrowser(account)];
    const given: number[] = [];
    for (const [index, kind] of actions) {
      const browser = browsers[index]!;
      // Repeating an answer isn't an edit, so each one is different.
      const choice = given.length;
      if (kind.endsWith("answer")) given.push(choice);
      if (kind === "answer") answer(browser, choice);
      else if (kind === "old answer") {
        browser.tick();
        const first = account.items.get(oldKey)?.value?.split(" ")[0] ?? choice;
        const save = (key: string, value: string): void =>
          void account.items.set(key, { key, value, changedAt: Date.now(), lineage: `old:${given.length}` });
        if (!account.items.has(oldKey)) save(`fieldbook-first-answer:a:${choice}`, String(Date.now()));
        save(oldKey, `${first} ${choice}`);
      } else if (kind !== "lose the response") await browser.sync(account.exchange, kind === "sync");
      else
        await browser
          .sync(loseResponse(account.exchange), false)
          .catch((error: unknown) => expect(error).toEqual(new Error("Lost")));
    }
    for (const browser of [...browsers, ...browsers]) await browser.sync();
    const expected = given.length === 0 ? undefined : `${given[0]} ${given.at(-1)}`;
    for (const browser of browsers) expect([readAnswers(browser), browser.unsaved()]).toEqual([expected, []]);
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});

it("keeps the first answer if a tab that was open during the upgrade asks the question again", () => {
  const storage = createMemoryStorage({ [oldKey]: "0 0" });
  upgradeStorage(storage);
  storage.setItem(oldKey, "1 1");
  upgradeStorage(storage);
  expect(readAnswers({ storage })).toBe("0 1");
});

it("doesn't undo a reset when a tab that was open during the upgrade fetches the old answers again", async () => {
  const account = createAccount();
  const version = { changedAt: 7, lineage: "a:1" };
  account.items.set(oldKey, { key: oldKey, value: "0 1", ...version });
  const browser = createBrowser(account);
  await browser.sync();
  browser.edit(getQuestionKey("a"), null);
  const state = loadState(browser.storage);
  state.known[oldKey] = { ...version, fingerprint: fingerprint("0 1") };
  storeState(browser.storage, state);
  browser.storage.setItem(oldKey, "0 1");
  await browser.sync();
  expect([readAnswers(browser), browser.unsaved()]).toEqual([undefined, []]);
});

it("follows a reset that another browser made before its upgrade", async () => {
  const account = createAccount();
  account.items.set(oldKey, { key: oldKey, value: null, changedAt: 8, lineage: "b:1 a:1" });
  const known = { [oldKey]: { changedAt: 7, lineage: "a:1", fingerprint: fingerprint("0 1") } };
  const browser = createBrowser(account, { [oldKey]: "0 1" });
  storeState(browser.storage, { ...createState(), account: "ann", known });
  await browser.sync();
  expect([readAnswers(browser), browser.unsaved()]).toEqual([undefined, []]);
});

it("upgrades work that was parked in the old format when its author returns", async () => {
  const parked = { state: { ...createState(), account: "ann" }, items: [[oldKey, "0 1"]] };
  const account = createAccount();
  const [browser, other] = [
    createBrowser(account, { "fieldbook-unsaved:ann": JSON.stringify(parked) }),
    createBrowser(account),
  ];
  await browser.sync();
  await other.sync();
  expect(readAnswers(other)).toBe("0 1");
});

it("doesn't take parked work that only has a question's day for a reset", async () => {
  const dayKey = `${oldKey}:right-on`;
  const account = createAccount();
  account.items.set(oldKey, { key: oldKey, value: "1 1", changedAt: 7, lineage: "a:1" });
  account.items.set(dayKey, { key: dayKey, value: "2027-01-01", changedAt: 8, lineage: "a:1" });
  const known = { [dayKey]: { changedAt: 8, lineage: "a:1", fingerprint: fingerprint("2027-01-01") } };
  const parked = { state: { ...createState(), account: "ann", known }, items: [[dayKey, "2027-01-02"]] };
  const browser = createBrowser(account, { "fieldbook-unsaved:ann": JSON.stringify(parked) });
  const other = createBrowser(account);
  await browser.sync();
  await other.sync();
  expect([readAnswers(browser), readAnswers(other)]).toEqual(["1 1", "1 1"]);
});

it("keeps this browser's answers when an old file has others, and takes the days that it lacks", () => {
  const browser = createBrowser(createAccount());
  answer(browser, 1);
  const entries = { [oldKey]: "0 0", [`${oldKey}:wrong-on`]: "2027-01-01" };
  importProgress(browser.storage, JSON.stringify({ format: "fieldbook-progress", version: 1, entries }));
  const answers = parseAnswers(browser.storage.getItem(getQuestionKey("a")));
  expect(answers).toMatchObject({ first: 1, latest: 1, wrongOn: "2027-01-01" });
});
