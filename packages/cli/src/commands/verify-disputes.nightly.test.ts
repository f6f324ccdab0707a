import { claims } from "@fieldbook/book";
import { openFieldbookStore } from "@fieldbook/server";
import { disputeWithRun } from "@fieldbook/server/testing";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { runProgram } from "../index.ts";
import { runFieldbookWith, useTempDir } from "../fieldbook.fixture.ts";
import { replayDisputes, verifyClaims } from "./verify.ts";

const { dir: scratch, writeTempFile } = useTempDir();

const claim = claims.find(({ id }) => id === "a-freeze-bounds-the-overrun")!;

it("replays disputes only for the claims being verified", async () => {
  const store = await openFieldbookStore({ dataDir: scratch });
  // These disputes claim a contradiction that the current engine doesn't reproduce.
  const threadId = await disputeWithRun(store, { claim: claim.id, side: "claim", values: {}, seed: 3 });
  await disputeWithRun(store, { claim: "abd-is-linearizable", side: "claim", values: {}, seed: 3 });
  await store.close();
  let out = "";
  const terminal = { out: (text: string) => void (out += text), err: () => {}, interactive: false };
  const args = ["verify", claim.id, "--json", "--threads", "1"];
  expect(await runProgram(args, terminal, { FIELDBOOK_DATA: scratch })).toBe(0);
  const [proof] = JSON.parse(out) as { disputes: readonly { message: string }[] }[];
  expect(proof?.disputes).toMatchObject([{ claim: claim.id, threadId, reproduced: false }]);
  expect(proof?.disputes[0]?.message).toContain("In the run with seed 3");
});

it("skips disputes if there's no server data, and doesn't create any", async () => {
  const missingDir = join(scratch, "nowhere");
  expect(await replayDisputes([claim.id], { FIELDBOOK_DATA: missingDir })).toBeUndefined();
  expect(existsSync(missingDir)).toBe(false);
});

it("has no verdict if the server's data exists but can't be read", async () => {
  const dataDir = dirname(
    writeTempFile("damaged/fieldbook.sqlite", "This isn't a database, but it's long enough to be read."),
  );
  const { code, err } = await runFieldbookWith({ FIELDBOOK_DATA: dataDir }, "verify", claim.id, "--threads", "1");
  expect([code, err]).toEqual([2, expect.stringMatching(/No verdict.*set FIELDBOOK_DATA to an empty directory/s)]);
});

it("ignores another application's database", async () => {
  const settings = { FIELDBOOK_DATA: join(scratch, "nowhere"), DATABASE_URL: "postgres:///shop?host=/no/such/socket" };
  expect(await replayDisputes([claim.id], settings)).toBeUndefined();
});

it("fails a claim if a reader's counterexample still reproduces", async () => {
  const common = { claim: claim.id, system: null, since: 0, engine: "0".repeat(12) };
  const disputes = [
    { ...common, threadId: "one", reproduced: true, message: "Usage exceeded the limit." },
    { ...common, threadId: "two", reproduced: false, message: "Usage stayed within the limit." },
  ];
  let out = "";
  const terminal = { out: (text: string) => void (out += text), err: () => {}, interactive: false };
  expect(await verifyClaims([claim], { threads: "1" }, terminal, disputes)).toBe(1);
  expect(out).toContain(`✕ disputed  ${claim.id}\n    thread one: Usage exceeded the limit.`);
  expect(out).toContain(
    `? no longer reproduced, still open  ${claim.id}\n    thread two: Usage stayed within the limit.`,
  );
  expect(out).toContain("Readers' counterexamples: 2 replayed, 1 reproduced.");
});
