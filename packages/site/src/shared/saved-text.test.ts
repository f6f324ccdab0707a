import { afterEach, expect, it, vi } from "vitest";
import { createMemoryStorage, readAll } from "./memory-storage.fixture.ts";
import { SavedText } from "./saved-text.ts";

afterEach(() => void vi.unstubAllGlobals());

function open() {
  const storage = createMemoryStorage({ text: "mine", bystander: "kept" });
  vi.stubGlobal("localStorage", storage).stubGlobal("dispatchEvent", () => true);
  const saved = new SavedText("text", "other:");
  saved.load();
  /** Returns the text, the bystander, and then the other versions. */
  const read = () => Object.values(readAll(storage));
  return { storage, saved, read };
}

it("replaces the reader's text with their edits", () => {
  const { saved, read } = open();
  saved.save("edited");
  expect(read()).toEqual(["edited", "kept"]);
});

it("keeps the reader's text when they edit a borrowed one, and swaps back without a duplicate", () => {
  const { saved, read } = open();
  saved.borrow();
  expect(read()).toEqual(["mine", "kept"]);
  for (const text of ["theirs 1", "theirs 2"]) saved.save(text);
  expect(read()).toEqual(["theirs 2", "kept", "mine"]);
  saved.borrow();
  saved.save("mine");
  expect(read()).toEqual(["mine", "kept", "theirs 2"]);
});

it("keeps another tab's edit that the editor hasn't shown", () => {
  const { storage, saved, read } = open();
  storage.setItem("text", "other tab");
  saved.save("edited");
  expect(read()).toEqual(["edited", "kept", "other tab"]);
});

it("changes nothing if the reader's text can't be kept", () => {
  const { storage, saved, read } = open();
  const setItem = storage.setItem.bind(storage);
  storage.setItem = (key, value) => {
    if (key !== "text") throw new DOMException("Full", "QuotaExceededError");
    setItem(key, value);
  };
  saved.borrow();
  expect([saved.save("theirs"), saved.startOver()]).toEqual([false, false]);
  expect(read()).toEqual(["mine", "kept"]);
});
