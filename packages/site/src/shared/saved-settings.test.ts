import { afterEach, expect, it, vi } from "vitest";
import { createMemoryStorage } from "./memory-storage.fixture.ts";
import { SavedSettings } from "./saved-settings.ts";

afterEach(() => void vi.unstubAllGlobals());

it("shows a link's settings instead of the stored ones, for that widget and that visit only", () => {
  vi.stubGlobal("localStorage", createMemoryStorage({})).stubGlobal("dispatchEvent", () => true);
  const page = "https://example.org/lesson/";
  const open = (query: string, id: string): SavedSettings => {
    vi.stubGlobal("location", new URL(page + query));
    return new SavedSettings("scene", id);
  };
  for (const id of ["a", "b"]) open("", id).save(`${page}?scene=${id}&set.load=1`);
  const link = "?scene=a&set.load=9";
  expect([open(link, "a").load(), open(link, "b").load(), open("", "a").load()]).toEqual([
    page + link,
    `${page}?scene=b&set.load=1`,
    `${page}?scene=a&set.load=1`,
  ]);
});
