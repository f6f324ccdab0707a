import { describe, expect, it } from "vitest";
import { frozen } from "./frozen.ts";
import { hashPlain } from "./hash.ts";
import { copyPlain } from "./plain.ts";

const makeEntry = (): { term: number; command: { keys: string[]; from: { key: number } } } => ({
  term: 3,
  command: { keys: ["a", "b"], from: { key: 1 } },
});

describe("frozen data", () => {
  it("can't be changed at any depth", () => {
    const data = frozen(makeEntry());
    expect(() => (data.term = 4)).toThrow(TypeError);
    expect(() => data.command.keys.push("c")).toThrow(TypeError);
    expect(() => (data.command.from.key = 2)).toThrow(TypeError);
    expect(data).toEqual(makeEntry());
  });

  it("hashes the same as equal unfrozen data, on its own or nested", () => {
    expect(hashPlain(frozen(makeEntry()))).toBe(hashPlain(makeEntry()));
    expect(hashPlain([frozen(makeEntry()), { entry: frozen(makeEntry()) }])).toBe(
      hashPlain([makeEntry(), { entry: makeEntry() }]),
    );
    expect(hashPlain(frozen([]))).toBe(hashPlain([]));
    expect(hashPlain(frozen({ term: 4 }))).not.toBe(hashPlain(frozen({ term: 5 })));
  });

  it("is shared by copies, in arrays and in objects", () => {
    const shared = frozen(makeEntry());
    const copy = copyPlain({ log: [shared], last: shared, unfrozen: makeEntry() }, "The state");
    expect(copy.log[0]).toBe(shared);
    expect(copy.last).toBe(shared);
    copy.unfrozen.term = 9;
    expect(copy.unfrozen).toEqual({ ...makeEntry(), term: 9 });
  });

  it("spreads into a mutable copy with its own hash", () => {
    const changed = { ...frozen(makeEntry()), term: 4 };
    expect(hashPlain(changed)).toBe(hashPlain({ ...makeEntry(), term: 4 }));
    expect(copyPlain(changed, "An entry")).not.toBe(changed);
  });

  it("can contain frozen data and be frozen twice", () => {
    const inner = frozen(makeEntry());
    const outer = frozen({ inner });
    expect(outer.inner).toBe(inner);
    expect(frozen(outer)).toBe(outer);
    expect(hashPlain(outer)).toBe(hashPlain({ inner: makeEntry() }));
  });

  it("can't contain a Map or Set, because freezing doesn't make those immutable", () => {
    expect(() => frozen({ keys: new Set([1]) })).toThrow(/A Map or Set can't be frozen/);
    expect(() => frozen({ at: new Date(0) })).toThrow(/class instances; got a Date/);
  });
});
