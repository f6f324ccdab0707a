import { expect, it } from "vitest";
import { describeRestore } from "./describe-restore.ts";

const ada = { email: "ada@example.org", isBlocked: false, lostPassword: false, lostLink: false, lostAddress: false };
const report = {
  journalTime: Date.UTC(2026, 11, 23, 3),
  erasures: { people: 0, threads: 0, posts: 0 },
  users: [ada],
  unmatchedBlocks: [],
  revokedTokens: 2,
  clearedConsents: 0,
  endedShares: 0,
  owners: [ada.email],
};

it("prints the journal's date, the revoked tokens, and the owners", () => {
  expect(describeRestore(report)).toEqual([
    expect.stringContaining("last updated on 2026-12-23 at 03:00 UTC"),
    expect.stringContaining("2 API tokens"),
    "Owners: ada@example.org.",
  ]);
});

it.for([{ lostPassword: true }, { lostLink: true }])("tells an owner with %j how to get back in", (change) => {
  const lines = describeRestore({ ...report, users: [{ ...ada, ...change }] });
  expect(lines.at(-1)).toContain("fieldbook data owner-link --email ada@example.org");
});

it("says how to appoint an owner if the last one was erased", () => {
  const lines = describeRestore({ ...report, users: [], owners: [], erasures: { people: 1, threads: 0, posts: 0 } });
  expect(lines.at(-1)).toContain("No owner is left");
});
