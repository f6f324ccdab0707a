import { expect, it } from "vitest";
import { runFieldbookWith, useTempDir } from "../../fieldbook.fixture.ts";
import { formatSetup } from "./incident-list.ts";

const { dir, writeTempFile } = useTempDir();
const runFieldbook = (...args: string[]) => runFieldbookWith({ XDG_STATE_HOME: dir }, ...args);

it("lists the incidents", async () => {
  const { code, out } = await runFieldbook("rehearse", "--json");
  const { incidents } = JSON.parse(out) as { incidents: readonly { name: string }[] };
  expect(code).toBe(0);
  expect(incidents.map(({ name }) => name).join(" ")).toBe(
    "failover deleted-data disk-full blocked-table connections certificate etcd-quorum redis-full lost-disk checkout",
  );
});

it("lists them from easiest to hardest in 80 columns, with progress and what to play next", async () => {
  writeTempFile("fieldbook/rehearsals.json", '{ "blocked-table": ["prepared"] }');
  const { out } = await runFieldbook("rehearse");
  expect(out).toMatch(/^blocked-table +A migration .*\n +easy, 1 of 7 passed\n/u);
  expect(out.match(/\w+(?=, \d of)/gu)?.join("")).toMatch(/^(?:easy)+(?:medium)+(?:hard)+$/u);
  expect(out).toMatch(/^Next: +fieldbook rehearse (?:--container )?connections$/mu);
  expect(out.split("\n").filter((line) => line.length > 80)).toEqual([]);
});

it("prints a lost link again, with or without days", async () => {
  const reprint = () => runFieldbook("rehearse", "--link", "https://example.org/tracks/a/?x#passed:old");
  writeTempFile("fieldbook/rehearsals.json", "{}");
  expect(await reprint()).toMatchObject({ code: 2, err: expect.stringContaining("No passes are saved") as unknown });
  const passedOn = { "redis-full": { "no-ttl": "2027-01-05" }, failover: { unlisted: "2027-01-05" } };
  const saved = { "blocked-table": ["prepared", "retired"], "redis-full": ["no-ttl"], passedOn };
  writeTempFile("fieldbook/rehearsals.json", JSON.stringify(saved));
  expect((await reprint()).out.split("\n")[1]).toBe(
    "https://example.org/tracks/a/#passed:blocked-table%3Aprepared=undated&redis-full%3Ano-ttl=2027-01-05",
  );
});

it.each(["linux", "darwin", "win32"] as const)("says what a rehearsal needs on %s", (platform) => {
  const text = formatSetup({ platform, missing: ["curl"], obstacle: "A rehearsal needs Linux." }).join("\n");
  expect(text.includes("apt-get install --no-install-recommends curl")).toBe(platform === "linux");
  expect(/Only programs in \/usr.*start\sservices/su.test(text)).toBe(platform === "linux");
  expect(text.includes("needs Linux")).toBe(platform !== "linux");
});

const runbook = writeTempFile("ours.md", "~~~sh\nls\n~~~");
const utf16 = Buffer.from("\uFEFF# Look\r\n\r\n```sql\r\nSELECT 1\r\n```\r\n", "utf16le");

it.each([
  [["failovr"], 'Unknown incident "failovr". Did you mean "failover"?'],
  [["failover"], "There's no terminal here. Add --detach"],
  [["forgotten-job", "--runbook"], "The handbook has no runbook for your incident"],
  [["--runbook", "failover"], "Name the incident first"],
  [["failover", "--runbook", "--seed", "-1"], "--seed takes an integer from 0"],
  [["failover", "--runbook", "--detach"], "cannot be used with"],
  [["failover", "--runbook", `${dir}/missing.md`], "missing.md: no such file"],
  [
    ["failover", "--runbook", writeTempFile("notepad.md", utf16)],
    "notepad.md:3: This block is untested, because a rehearsal can't run sql",
  ],
  [["failover", "--link", "https://example.org/", "--runbook"], "cannot be used with"],
  [["failover", "--link", "example.org/tracks/a/"], "--link needs the URL of a track's page"],
  [["forgotten-job", "--link", "https://example.org/"], "--link only works with a stock incident"],
  [["--traffic"], "Name the incident first"],
  [["redis-full", "--runbook", "--traffic"], "--traffic is only for the PostgreSQL incidents"],
  [["--debrief", `${dir}/new.html`], "Name the incident first"],
  [["failover", "--runbook", "--debrief", `${dir}/new.html`], "A debrief covers one run"],
  [["failover", "--runbook", runbook, "--seed", "0", "--debrief", runbook], "isn't a debrief"],
  [["failover", "--debrief", dir], "isn't a debrief"],
  [["failover", "--debrief", `${runbook}/new.html`], "Can't write"],
  [["--in", "0123", "exit", "--debrief", `${dir}/missing/new.html`], "No such directory"],
  [["--in", "0123", "ls", "--debrief", `${dir}/new.html`], "The debrief comes with the grade"],
  [["--container", "failover"], "There's no terminal here, so add --runbook."],
  [["--container", "failover", "--detach"], "fieldbook docs reference/rehearse"],
  [["--container", "--in", "0123", "ls"], "fieldbook docs reference/rehearse"],
  [["--container", "failover", "--runbook", `${dir}/missing.md`], "missing.md: no such file"],
  [["--container", "failover", "--runbook", "--seed", "0", "--debrief", runbook], "isn't a debrief"],
  [["--in", "0123", "ls"], 'No rehearsal has the ID "0123"'],
])("has no verdict for %j", async (args, message) => {
  const { code, out, err } = await runFieldbook("rehearse", "--json", ...args);
  expect([code, err]).toEqual([2, expect.stringContaining(message)]);
  expect(JSON.parse(out)).toMatchObject({ verdict: "unknown" });
});

it("lists a Markdown incident, and counts and links its passes by variation", async () => {
  writeTempFile("fieldbook/rehearsals.json", '{ "reconnect-storm": ["long-queue"] }');
  expect((await runFieldbook("rehearse")).out).toMatch(/^reconnect-storm +The network .*\n +medium, 1 of 2 passed$/mu);
  const { markdownIncidents } = JSON.parse((await runFieldbook("rehearse", "--json")).out) as Record<string, unknown>;
  expect(markdownIncidents).toContainEqual(
    expect.objectContaining({ name: "reconnect-storm", complications: 2, passed: 1 }),
  );
  const { out } = await runFieldbook("rehearse", "--link", "https://example.org/tracks/a/");
  expect(out).toContain("#passed:stock%3Areconnect-storm%3Along-queue=undated");
});
