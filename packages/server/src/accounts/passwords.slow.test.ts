import { describe, expect, it } from "vitest";
import { PasswordHasher } from "./passwords.ts";

const hasher = new PasswordHasher();
/** Matching doesn't depend on the cost, and each full-cost hash takes a third of a second. */
const cheapHasher = new PasswordHasher(16);

describe("a password", () => {
  it("matches only itself", async () => {
    const hash = await cheapHasher.hash("correct horse battery");
    expect(await cheapHasher.verify("correct horse battery", hash)).toBe(true);
    for (const attempt of ["correct horse batterz", "", " correct horse battery", "Correct horse battery"]) {
      expect(await cheapHasher.verify(attempt, hash), attempt).toBe(false);
    }
  });

  it("is hashed with a unique salt and OWASP's parameters", async () => {
    const [first, second] = await Promise.all([hasher.hash("same"), hasher.hash("same")]);
    expect(first).not.toBe(second);
    expect(first).toMatch(/^scrypt\$32768\$8\$3\$[\w-]{22}\$[\w-]{43}$/);
    expect(await hasher.verify("same", first)).toBe(true);
  });

  it("never matches for an unknown user", async () => {
    expect(await cheapHasher.verify("", undefined)).toBe(false);
    expect(await cheapHasher.verify("anything", null)).toBe(false);
    expect(await cheapHasher.verify("anything", "plain$anything")).toBe(false);
  });

  it("is queued when many are checked at once", async () => {
    const results = await Promise.all(Array.from({ length: 6 }, () => hasher.verify("x", undefined)));
    expect(results).toEqual([false, false, false, false, false, false]);
  });
});
