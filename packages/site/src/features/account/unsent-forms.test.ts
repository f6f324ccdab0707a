import { afterEach, expect, it, vi } from "vitest";
import { createMemoryStorage } from "../../shared/memory-storage.fixture.ts";
import { loadDraft, saveDraft } from "../../shared/tab-drafts.ts";
import { restoreForms } from "./unsent-forms.ts";

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const [reply, bystander] = ["fieldbook-draft:/threads/a/:body", "fieldbook-draft:/threads/b/:body"];

function submitReply(): void {
  vi.stubGlobal("location", { pathname: "/threads/a/" });
  vi.stubGlobal("document", { documentElement: { dataset: {} } });
  vi.stubGlobal("localStorage", createMemoryStorage());
  vi.stubGlobal("sessionStorage", createMemoryStorage({ "fieldbook-tab-submitted": reply }));
  for (const name of [reply, bystander]) saveDraft(name, "Unsent");
}

/** Loads the tab's next page, and returns both drafts. */
function loadPage(
  from: string,
  redirectCount: number,
  dataset = {},
  links: EventTarget[] = [],
): readonly (string | null)[] {
  const referrer = from && `https://example.org${from}`;
  vi.stubGlobal("document", { referrer, documentElement: { dataset }, links, querySelectorAll: () => [] });
  vi.spyOn(performance, "getEntriesByType").mockReturnValue([{ redirectCount } as PerformanceNavigationTiming]);
  restoreForms();
  return [loadDraft(reply), loadDraft(bystander)];
}

it.each([
  ["the redirect to the new post", "/threads/a/", 1, null],
  ["a failed request", "", 0, "Unsent"],
  ["the redirect from signing in again", "/sign-in/?to=%2Fthreads%2Fa%2F", 1, "Unsent"],
])("decides whether to keep a submitted reply after %s", (_, from, redirectCount, kept) => {
  submitReply();
  expect(loadPage(from, redirectCount)).toEqual([kept, "Unsent"]);
});

it("keeps a reply through the server's error page, until it's sent again from there", () => {
  submitReply();
  expect(loadPage("/threads/a/", 0, { posted: "" })).toEqual(["Unsent", "Unsent"]);
  expect(loadPage("/threads/a/posts", 1)).toEqual([null, "Unsent"]);
});

it("keeps a reply if its author leaves the error page by a link that redirects", () => {
  submitReply();
  const link = new EventTarget();
  loadPage("/threads/a/", 0, { posted: "" }, [link]);
  link.dispatchEvent(new Event("click"));
  expect(loadPage("/threads/a/posts", 1)).toEqual(["Unsent", "Unsent"]);
});
