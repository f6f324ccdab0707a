import { bookDir } from "@fieldbook/book/dir";
import { parseCourse } from "@fieldbook/content";
import { readFileSync } from "node:fs";
import { afterEach, describe, expect, it, vi } from "vitest";
import { answer, readAnswers } from "../../../packages/site/src/features/account/answers.fixture.ts";
import { readConflicts } from "../../../packages/site/src/features/account/conflicts.ts";
import {
  code,
  createAccount,
  createBrowser,
  useTestClock,
} from "../../../packages/site/src/features/account/sync.fixture.ts";
import { upgradeStorage } from "../../../packages/site/src/features/account/upgrade-storage.ts";
import { readItems } from "../../../packages/site/src/features/account/work-items.ts";
import {
  exportProgress,
  importProgress,
  resetProgress,
} from "../../../packages/site/src/features/course/progress-file.ts";
import { isDone } from "../../../packages/site/src/features/course/progress.ts";
import { decisionsKey, parseEntries } from "../../../packages/site/src/features/decision/entry-keys.ts";
import { getStanding } from "../../../packages/site/src/features/practice/saved-answers.ts";
import { createMemoryStorage, readAll } from "../../../packages/site/src/shared/memory-storage.fixture.ts";
import { readRecordedWork, releases } from "./recorded-work.ts";

useTestClock();
afterEach(() => void vi.unstubAllGlobals());

const questions = ["right", "wrong", "corrected", "relearned", "offline"];

/** Returns the work as the site's features see it. */
function view(storage: Storage) {
  vi.stubGlobal("localStorage", storage);
  const decisions = parseEntries(storage.getItem(decisionsKey));
  const signed = new URLSearchParams(decisions["what-saved-means.signed-numbers"]);
  return {
    isDone: isDone("chapter:physics/replication"),
    code: storage.getItem(code),
    servers: decisions["servers"],
    signer: decisions["what-saved-means.decided-by"],
    signedCost:
      signed.get("signature-id") === decisions["what-saved-means.signature-id"] &&
      signed.get("what-saved-means.databaseCost"),
    answers: questions.flatMap((id) => {
      const standing = getStanding({ id, accept: [1, 1] });
      return standing === "new" ? [] : `${id}: ${readAnswers({ storage }, id)} ${standing}`;
    }),
    conflicts: [...readConflicts(storage).values()],
  };
}

describe.each(releases)("work from %s", (release) => {
  const { account: items, synced, offline, exported } = readRecordedWork(release);
  const hasQuestions = !["0.4.0", "0.5.0"].includes(release);
  const relearned = `relearned: 2 1 ${release === "0.10.0" ? "known" : "corrected"}`;
  const listAnswers = (wrong: string, ...more: string[]): string[] =>
    hasQuestions ? ["right: 1 1 known", `wrong: ${wrong} wrong`, "corrected: 0 1 corrected", relearned, ...more] : [];
  const common = { isDone: true, signer: "Ann", signedCost: "3000", conflicts: [] };
  const asSynced = { ...common, code: "// saved", servers: undefined, answers: listAnswers("0 0") };
  const asEdited = {
    ...common,
    code: "// edited offline",
    servers: "7",
    answers: listAnswers("0 2", "offline: 1 1 known"),
  };

  const openAccount = () =>
    Object.assign(createAccount(), {
      keepsNumbers: true,
      // The server fills in a missing lineage when it reads a row.
      items: new Map(items.map((item) => [item.key, { lineage: `:${item.changedAt}`, ...item }])),
    });

  it("opens in the browser, where a second upgrade and other keys change nothing", () => {
    const bystanders = { "fieldbook-questionnaire:right": "0 0", "another-app": "1 1" };
    const storage = createMemoryStorage({ ...offline, ...bystanders });
    upgradeStorage(storage);
    const upgraded = readAll(storage);
    expect(view(storage)).toEqual(asEdited);
    expect(upgraded).toMatchObject({ ...bystanders, "fieldbook-colours": "dark" });
    expect(Object.keys(upgraded).filter((key) => /^fieldbook-(?:question:(?!v2:)|first-answer:)/.test(key))).toEqual(
      [],
    );
    expect([upgradeStorage(storage), readAll(storage)]).toEqual([false, upgraded]);
  });

  it("opens from a progress file, and from a new export of that", () => {
    const [first, second] = [createMemoryStorage(), createMemoryStorage()];
    expect(importProgress(first, JSON.stringify(exported))).toEqual([]);
    importProgress(second, exportProgress(first));
    // 0.4.0 didn't export decisions.
    const expected = release === "0.4.0" ? { isDone: true, code: asEdited.code } : asEdited;
    expect([view(first), view(second)]).toMatchObject([expected, expected]);
  });

  it("reaches the account's other browsers, with the edits that weren't saved", async () => {
    const account = openAccount();
    const [edited, stale, fresh] = [offline, synced, {}].map((stored) => createBrowser(account, stored));
    const browsers = release === "0.4.0" ? [edited!, fresh!] : [stale!, edited!, fresh!];
    for (const browser of [...browsers, ...browsers]) await browser.sync();
    for (const browser of browsers) expect([view(browser.storage), browser.unsaved()]).toEqual([asEdited, []]);
  });

  if (release === "0.4.0") return;

  it("opens from the account in a new browser, and is only converted once", async () => {
    const account = openAccount();
    const browser = createBrowser(account);
    await browser.sync();
    const converted = new Map(account.items);
    await createBrowser(account, synced).sync();
    expect([view(browser.storage), account.items]).toEqual([asSynced, converted]);
  });

  it("opens from an account that's too full for the converted answers", async () => {
    const account = openAccount();
    const browser = createBrowser(account);
    await browser.sync(async (update) => ({
      ...(await account.exchange()),
      rejected: update?.changes.map(({ key }) => key) ?? [],
    }));
    expect([view(browser.storage), browser.unsaved()]).toEqual([asSynced, []]);
  });

  it("waits for its author while someone else uses the browser", async () => {
    const [account, bob] = [openAccount(), createAccount("bob")];
    const browser = createBrowser(account, offline);
    await browser.sync(bob.exchange);
    expect([bob.items.size, readItems(browser.storage).size]).toEqual([0, 0]);
    await browser.sync();
    expect(view(browser.storage)).toEqual(asEdited);
  });

  if (!hasQuestions) return;

  it("doesn't bring back answers that another browser reset after its upgrade", async () => {
    const account = openAccount();
    const [early, late] = [createBrowser(account, synced), createBrowser(account, synced)];
    await early.sync();
    resetProgress(early.storage);
    await early.sync();
    answer(early, 2, "right");
    for (const browser of [early, late, early]) await browser.sync();
    for (const { storage } of [early, late]) expect(view(storage).answers).toEqual(["right: 2 2 wrong"]);
    const kept = [...account.items.values()].filter(({ key, value }) => /question|answer/.test(key) && value !== null);
    expect(kept.map(({ key }) => key)).toEqual(["fieldbook-question:v2:right"]);
  });

  it("keeps newer answers after the server is restored from a backup that has the old ones", async () => {
    const account = openAccount();
    const [browser, fresh] = [createBrowser(account, synced), createBrowser(account)];
    await browser.sync();
    answer(browser, 1, "wrong");
    await browser.sync();
    account.items = openAccount().items;
    for (const other of [fresh, browser, fresh]) await other.sync();
    expect([browser, fresh].map((other) => readAnswers(other, "wrong"))).toEqual(["0 1", "0 1"]);
  });

  it("loses nothing if the tab is closed at any point of the upgrade", async () => {
    const storage = createMemoryStorage(offline);
    const interrupted: Record<string, string>[] = [];
    for (const method of ["setItem", "removeItem"] as const) {
      const write = storage[method].bind(storage);
      storage[method] = (key: string, value?: string) => {
        write(key, value!);
        interrupted.push(readAll(storage));
      };
    }
    upgradeStorage(storage);
    expect(interrupted.length).toBeGreaterThan(questions.length);
    for (const stored of interrupted) {
      const account = openAccount();
      const [browser, fresh] = [createBrowser(account, stored), createBrowser(account)];
      for (const other of [browser, fresh]) await other.sync();
      expect([view(browser.storage), view(fresh.storage)]).toEqual([asEdited, asEdited]);
    }
  });

  it("stays as it is if storage is too full to convert it", () => {
    const storage = createMemoryStorage(offline);
    const setItem = storage.setItem.bind(storage);
    storage.setItem = (key, value) => {
      if (key === "fieldbook-question:v2:relearned") throw new Error("Full");
      setItem(key, value);
    };
    expect(() => upgradeStorage(storage)).toThrow("Full");
    expect(readAll(storage)).toEqual(offline);
  });
});

it.each(["in the browser", "in a file"])("opens all 93 finished steps of the first course %s", (source) => {
  const file = readFileSync(new URL("testdata/finished-course.json", import.meta.url), "utf8");
  const { entries } = JSON.parse(file) as { entries: Record<string, string> };
  const storage = createMemoryStorage(source === "in a file" ? {} : entries);
  vi.stubGlobal("localStorage", storage);
  if (source === "in a file") importProgress(storage, file);
  else upgradeStorage(storage);
  const { units, appendix } = parseCourse(readFileSync(`${bookDir}/course.yaml`, "utf8"), "course.yaml");
  const everyStep = [...units.flatMap((unit) => unit.steps), ...appendix];
  expect(everyStep.filter(({ key }) => isDone(key))).toHaveLength(93);
  expect(JSON.parse(exportProgress(storage))).toHaveProperty("entries", entries);
});
