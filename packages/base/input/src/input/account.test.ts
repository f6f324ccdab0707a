import { expect, it } from "vitest";
import { accountFor, formatAccount, Ledger, omitted, omitUsed, used } from "./account.ts";

it("doesn't close until every item is accounted for", () => {
  const ledger = new Ledger("tag", ["v1", "be\nta"]);
  ledger.keep(["v1", "be\nta"], (tag) => tag === "v1", omitted("pre-release"));
  expect(() => ledger.close()).toThrow("didn't account for tag 1");
  ledger.record("v1", used());
  expect(formatAccount(ledger.close(String))).toBe("2 tags: 1 used, 1 pre-release (be ta).");
});

it("lets a later stage overrule an earlier one", () => {
  const ledger = new Ledger("tag", ["v1"]);
  ledger.record("v1", used());
  ledger.record("v1", omitted("too old"));
  expect(formatAccount(ledger.close(String))).toContain("1 too old");
});

it("can't omit more than was used", () => {
  const account = accountFor("row", [1, 2, 3], () => used());
  expect(formatAccount(omitUsed(account, { old: 2, new: 0 }))).toBe("3 rows: 1 used, 2 old.");
  expect(() => omitUsed(account, { old: 4 })).toThrow("don't add up");
});
