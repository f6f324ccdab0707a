import { afterEach, expect, it, vi } from "vitest";
import { createMemoryStorage, readAll } from "./memory-storage.fixture.ts";
import { loadDraft, saveDraft } from "./tab-drafts.ts";

afterEach(() => void vi.unstubAllGlobals());

const name = "fieldbook-draft:/queues/:new";
const bystander = { [`fieldbook-unsaved:cy:${name}`]: "Cy's draft" };

function openTab(storage: Storage, account: string): { cookie: string } {
  const page = { cookie: `fieldbook-account=${account}`, documentElement: { dataset: { account } } };
  vi.stubGlobal("localStorage", storage).stubGlobal("sessionStorage", createMemoryStorage({}));
  vi.stubGlobal("document", page);
  return page;
}

it("keeps a draft for its author after the tab closes, until it's sent", () => {
  const storage = createMemoryStorage(bystander);
  openTab(storage, "ann");
  saveDraft(name, "Unsent");
  for (const [account, text] of [
    ["ann", "Unsent"],
    ["bob", null],
    ["ann", "Unsent"],
  ] as const) {
    openTab(storage, account);
    expect(loadDraft(name)).toBe(text);
  }
  saveDraft(name, "");
  expect(loadDraft(name)).toBeNull();
  expect(readAll(storage)).toEqual(bystander);
});

it("leaves nothing in the browser once its author has signed out", () => {
  const storage = createMemoryStorage(bystander);
  openTab(storage, "ann").cookie = "fieldbook-account=signed-out";
  saveDraft(name, "Unsent");
  expect(readAll(storage)).toEqual(bystander);
});

it("keeps a draft on a server without accounts too, but not for a team server's unknown user", () => {
  const storage = createMemoryStorage(bystander);
  openTab(storage, "");
  saveDraft(name, "Unsent");
  expect(readAll(storage)).toEqual(bystander);
  const openWithoutAccounts = (): void =>
    void Object.assign(openTab(storage, ""), { documentElement: { dataset: {} } });
  openWithoutAccounts();
  saveDraft(name, "Unsent");
  openWithoutAccounts();
  expect(loadDraft(name)).toBe("Unsent");
  saveDraft(name, "");
  expect(readAll(storage)).toEqual(bystander);
});
