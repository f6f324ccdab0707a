import { afterEach, expect, it, vi } from "vitest";
import { createMemoryStorage } from "../../shared/memory-storage.fixture.ts";
import { loadDraft, saveDraft } from "../../shared/tab-drafts.ts";
import { restoreForms } from "./unsent-forms.ts";

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const [reply, bystander] = ["fieldbook-draft:/threads/a/:body", "fieldbook-draft:/threads/b/:body"];

it.each([
  ["the redirect to the new post", "/threads/a/", 1, null],
  ["a failed request", "", 0, "Unsent"],
  ["the redirect from signing in again", "/sign-in/?to=%2Fthreads%2Fa%2F", 1, "Unsent"],
])("decides whether to keep a submitted reply after %s", (_, from, redirectCount, kept) => {
  const referrer = from && `https://example.org${from}`;
  vi.stubGlobal("document", { referrer, documentElement: { dataset: {} }, querySelectorAll: () => [] });
  vi.stubGlobal("location", { pathname: "/threads/a/" });
  vi.stubGlobal("localStorage", createMemoryStorage());
  vi.stubGlobal("sessionStorage", createMemoryStorage({ "fieldbook-tab-submitted": reply }));
  vi.spyOn(performance, "getEntriesByType").mockReturnValue([{ redirectCount } as PerformanceNavigationTiming]);
  for (const name of [reply, bystander]) saveDraft(name, "Unsent");
  restoreForms();
  expect([loadDraft(reply), loadDraft(bystander)]).toEqual([kept, "Unsent"]);
});
