import { afterEach, expect, it, vi } from "vitest";
import { createMemoryStorage, readAll } from "../../shared/memory-storage.fixture.ts";
import { shopExample } from "./examples.ts";
import { SavedDesign } from "./saved-design.ts";

afterEach(() => void vi.unstubAllGlobals());

it("only replaces the reader's design once they edit a link's, and then keeps it as another version", () => {
  const storage = createMemoryStorage({});
  vi.stubGlobal("localStorage", storage).stubGlobal("dispatchEvent", () => true);
  const saved = new SavedDesign();
  saved.save("mine", "my fault");
  const own = readAll(storage);
  saved.open({ text: "theirs", applied: { before: "theirs, unfixed", finding: "", cause: "", fix: "" } });
  for (const text of ["theirs", "theirs, unfixed", shopExample, ""]) saved.save(text, "another fault");
  expect(readAll(storage)).toEqual(own);
  saved.save("theirs, edited", undefined);
  expect(Object.values(readAll(storage))).toEqual(["theirs, edited", "mine"]);
});
