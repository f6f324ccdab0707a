import { describe, expect, it } from "vitest";
import { VersionedCache } from "./versioned-cache.ts";

describe("a versioned cache", () => {
  it("evicts the least recently used entry when full, and counts a replaced entry once", () => {
    const cache = new VersionedCache<string>(3_000);
    for (const key of ["a", "b", "a", "a"]) cache.set(key, 1, key, 1_000);
    expect(cache.get("b", 1)).toBe("b");
    cache.set("c", 1, "c", 1_000);
    expect(["a", "b", "c"].map((key) => cache.get(key, 1))).toEqual([undefined, "b", "c"]);
  });

  it("drops the old value of an entry that has grown too large, and keeps the others", () => {
    const cache = new VersionedCache<string>(3_000);
    for (const key of ["a", "b"]) cache.set(key, 1, key, 0);
    cache.set("a", 1, "large", 3_000);
    expect(["a", "b"].map((key) => cache.get(key, 1))).toEqual([undefined, "b"]);
  });

  it("misses if the version differs", () => {
    const cache = new VersionedCache<string>(3_000);
    cache.set("a", "old", "a", 1);
    expect(cache.get("a", "new")).toBeUndefined();
    expect(cache.get("a", "old")).toBe("a");
  });
});
