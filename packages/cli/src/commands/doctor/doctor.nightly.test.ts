import { claims } from "@fieldbook/book";
import { bookDir } from "@fieldbook/book/dir";
import { assembleBook } from "@fieldbook/content";
import { mkdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";
import { findUnusedClaims } from "./doctor-claims.ts";
import { readDisputes } from "./doctor-disputes.ts";

const { dir, writeTempFile } = useTempDir();

const runDoctor = (...args: string[]) => runFieldbook("doctor", ...args);

const disputesJson = JSON.stringify({
  disputes: [
    { claim: "perfect-store", reproduced: true },
    { claim: null, system: "raft" },
  ],
});

/** An edition with two reviewed chapters, one of them ready for production. */
const reviewed = join(dir, "reviewed");
mkdirSync(reviewed);
writeFileSync(join(reviewed, "edition.yaml"), "title: Ours\nowner: Platform\nbase: fieldbook\n");
writeFileSync(
  join(reviewed, "ledger.yaml"),
  `- date: 2026-12-22
  practice: operate/ducks-in-a-row
  from: trial
  to: ready for production
  who: Ann
  review: The arithmetic.
  evidence: { claims: [perfect-store] }
- { date: 2026-12-22, practice: operate/queues, from: trial, to: trial, who: Ben, review: The formulas. }
`,
);

/** An edition that changes a claim and hasn't verified it. */
const unverified = join(dir, "unverified");
mkdirSync(unverified);
writeFileSync(
  join(unverified, "edition.yaml"),
  `title: Ours
owner: Platform
base: fieldbook
claims:
  - { claim: a-leader-must-have-the-log, why: Our faults are milder., parameters: { strength: 90 } }
`,
);

describe("fieldbook doctor", () => {
  it("reports claims without evidence, even in a chapter in the assess ring", async () => {
    await runFieldbook("edition", "pin", unverified);
    const { code, out } = await runDoctor("--edition", unverified, "--today", "2026-12-22");
    expect([code, out]).toEqual([
      0,
      expect.stringMatching(/The claim "a-leader-must-have-the-log" isn't verified .* \(assess\)\n {4}Run: /),
    ]);
  });

  it("reports claims that no chapter shows", () => {
    const book = assembleBook(bookDir, claims);
    const chapters = book.parts.flatMap((part) => part.chapters);
    expect(findUnusedClaims(book, chapters, claims)).toEqual([]);
    const withoutClaim = chapters.map((chapter) => ({
      ...chapter,
      claims: chapter.claims.filter((id) => id !== "perfect-store"),
    }));
    expect(
      findUnusedClaims({ ...book, parts: [{ ...book.parts[0]!, chapters: withoutClaim }] }, chapters, claims),
    ).toMatchObject([
      {
        chapter: "operate/ducks-in-a-row",
        location: { path: "book/operate/claims/ducks-in-a-row.claims.ts" },
        problem: 'No chapter shows the claim "perfect-store".',
      },
    ]);
  });

  it("reports how many chapters have no human review", async () => {
    const { code, out } = await runDoctor("--today", "2026-12-22");
    expect(code).toBe(0);
    expect(out).not.toContain("expired on");
    expect(out).toMatch(/Not reviewed by a person yet: \d+\./);
    expect(out).toContain("Disputes weren't checked");
    expect(out).not.toContain("placeholder text");
  });

  it("fails with a location once a production-ready chapter's review expires", async () => {
    const { code, out } = await runDoctor("--edition", reviewed, "--today", "2027-06-21");
    expect(code).toBe(1);
    expect(out).toContain("✕ reviewed/ledger.yaml:1: The review by Ann expired on 2027-06-20, 1 day ago. (ready");
    expect(out).toContain("– reviewed/ledger.yaml:8: The review by Ben expired on 2027-06-20, 1 day ago. (trial");
  });

  it("lists reviews due in the next 30 days", async () => {
    expect((await runDoctor("--edition", reviewed, "--today", "2027-06-01")).out).toContain(
      "– book/operate/queues.md: the next review is due by 2027-06-20.",
    );
  });

  it("reports what chapters are missing for another ring", async () => {
    const toReady = ["--ring", "ready for production"];
    const complete = await runDoctor("--edition", reviewed, "--today", "2026-12-22", "operate/queues", ...toReady);
    expect(complete.out).not.toContain("No person has reviewed the chapter");
    expect(complete.out).toContain('1 chapter checked for "ready for production": ');
    const unreviewed = await runDoctor("--today", "2026-12-22", "operate/queues", ...toReady);
    expect(unreviewed.code).toBe(1);
    expect(unreviewed.out).toContain("✕ book/operate/queues.md:1: No person has reviewed the chapter yet.");
    const unknownRing = await runDoctor("operate/caching", "--ring", "best");
    expect([unknownRing.code, unknownRing.err]).toEqual([
      2,
      expect.stringContaining('Unknown ring "best". Choose one of: ready'),
    ]);
    expect((await runDoctor("operate/nowhere")).err).toContain('Unknown chapter "operate/nowhere". Available: ');
  });

  it("checks an edition against its own rings, pages, numbers, and sources", async () => {
    const edition = fileURLToPath(new URL("../../../../../editions/beacon-wireless", import.meta.url));
    const now = await runDoctor("--today", "2026-11-24", "--edition", edition);
    expect([now.code, now.out]).toEqual([0, expect.stringMatching(/^\d+ chapters, 0 of them ready for production/m)]);
    const late = await runDoctor("--today", "2029-01-01", "--edition", edition);
    expect(late.out).toContain("beacon-wireless/pages/operate/two-regions.md:");
    const fleet = await runDoctor("--edition", edition, "operate/fleet", "--ring", "ready for production");
    expect(fleet.out).toMatch(
      /The claim "short-queue-brings-the-fleet-back" is false: expected "holds", found violated/,
    );
  });

  it("fails on disputed claims, in text and JSON", async () => {
    const file = writeTempFile("disputes.json", disputesJson);
    const { code, out } = await runDoctor("--edition", reviewed, "--today", "2026-12-22", "--disputes", file, "--json");
    expect(code).toBe(1);
    const { findings } = JSON.parse(out) as { findings: { criterion: string; chapter: string; fails: boolean }[] };
    expect(findings.filter(({ criterion }) => criterion === "not-disputed")).toMatchObject([
      { chapter: "operate/ducks-in-a-row", fails: true },
    ]);
  });

  it.each([
    ["--today", "2026-02-30", "--today takes a date"],
    ["--disputes", "nowhere.json", "Can't read nowhere.json: no such file."],
    ["--disputes", writeTempFile("broken.json", "{"), "not valid JSON"],
    ["--disputes", writeTempFile("other.json", "{}"), 'expected an object with a "disputes" list'],
    ["--disputes", writeTempFile("odd.json", '[{"claim":3}]'), '"disputes.0.claim" must be a claim ID'],
  ])("rejects %s %s", async (option, value, message) => {
    const { code, err } = await runDoctor(option, value);
    expect(code).toBe(2);
    expect(err).toContain(message);
  });
});

it("queries the server when given a URL", async () => {
  const server = createServer((request, response) => {
    response.statusCode = request.url === "/api/v1/disputes" ? 200 : 404;
    response.end(disputesJson);
  }).listen(0, "127.0.0.1");
  await new Promise((resolve) => server.once("listening", resolve));
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  try {
    expect(await readDisputes(url)).toEqual(new Set(["perfect-store"]));
    await expect(readDisputes(`${url}/elsewhere`)).rejects.toThrow("returned 404");
  } finally {
    server.close();
  }
});

describe("fieldbook doctor --due", () => {
  async function listDue(today: string, ...args: string[]) {
    const { out } = await runDoctor("--due", "--json", "--today", today, ...args);
    return (JSON.parse(out) as { due: { kind: string; id: string; title: string }[] }).due;
  }

  it("eventually lists every chapter, price, and unchecked source, but no checked paper", async () => {
    const due = await listDue("2999-01-01");
    const ids = due.map(({ id }) => id);
    for (const { id, published, sources } of assembleBook(bookDir, claims).parts.flatMap((part) => part.chapters)) {
      expect(published, `Add ${id} to book/published.yaml`).toBeDefined();
      expect(ids).toEqual(
        expect.arrayContaining([id, ...sources.flatMap(({ key, checked }) => (checked === undefined ? key : []))]),
      );
    }
    const titles = due.map(({ title }) => title).join("\n");
    expect(titles).toContain("Recorded AWS prices");
    expect(titles).not.toContain("Time, Clocks, and the Ordering of Events");
  });

  it("stays short and exits with 0 when everything is overdue", async () => {
    const { code, out } = await runDoctor("--due", "--today", "2999-01-01");
    expect(code).toBe(0);
    expect(out.split("\n").length).toBeLessThan(165);
    expect(out).toContain("fieldbook docs reference/doctor");
    expect(out).toMatch(/Reviews: \d+ overdue, and 0 due[^]*And \d+ more[^]*Answer: .*\? \/.*#/);
  });

  it("leaves the handbook's own chores out of an edition's reports", async () => {
    const due = await listDue("2999-01-01", "--edition", reviewed);
    expect(due.map(({ id }) => id)).toEqual(["operate/ducks-in-a-row", "operate/queues"]);
    const { out } = await runDoctor("--edition", reviewed, "--today", "2999-01-01");
    expect(out).not.toContain("The first review was due");
  });

  it("gives 30 days' notice from the last review, for the named chapters only", async () => {
    const listReviews = async (today: string) =>
      (await listDue(today, "operate/queues", "--edition", reviewed)).filter(({ kind }) => kind === "review");
    expect(await listReviews("2027-05-20")).toEqual([]);
    expect(await listReviews("2027-05-21")).toMatchObject([{ id: "operate/queues", due: "2027-06-20" }]);
  });

  it("isn't needed to see an overdue first review, which doesn't fail", async () => {
    const { code, out } = await runDoctor("operate/queues", "--today", "2999-01-01");
    expect([code, out]).toEqual([0, expect.stringContaining("The first review was due by 2027-05-22.")]);
  });

  it("rejects a check that it would skip", async () => {
    expect((await runDoctor("--due", "--ring", "trial")).code).toBe(2);
  });
});
