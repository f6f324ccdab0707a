import { readSiteBook } from "@fieldbook/site/static";
import { createHash } from "node:crypto";
import { cpSync, mkdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();

it("lists a draft without failing --strict, even if the course names it", async () => {
  mkdirSync(join(dir, "pages/operate"), { recursive: true });
  writeTempFile("pages/operate/plan.md", "---\ndraft: true\n---\nUnannounced.\n");
  writeTempFile(
    "edition.yaml",
    `title: Ours
owner: Us
base: fieldbook
pages: [{ add: operate/plan, why: Ours. }]
course: { why: Ours., units: [{ id: failure, steps: [{ chapter: operate/plan }] }] }
`,
  );
  expect(await runFieldbook("edition", "check", dir, "--strict")).toMatchObject({
    code: 0,
    out: `${basename(dir)}/pages/operate/plan.md: This page is a draft, so it isn't published.\n0 pages, 0 warnings.\n`,
  });
});

it("fails --strict on leftover markup, in an edition with no company", { timeout: 120_000 }, async () => {
  mkdirSync(join(dir, "markup/pages"), { recursive: true });
  writeTempFile("markup/pages/a.md", "See [[Failover]].\n");
  writeTempFile("markup/edition.yaml", "title: Ours\nowner: Us\nbase: fieldbook\n");
  const result = await runFieldbook("edition", "check", join(dir, "markup"), "--strict");
  expect(result.out).toContain("1 page, 1 warning.");
  expect(result.code).toBe(1);
});

function editSample(name: string, from: RegExp, to: string): string {
  const edition = join(dir, name);
  cpSync(join(import.meta.dirname, "../../../../../editions/beacon-wireless"), edition, { recursive: true });
  const plan = readFileSync(join(edition, "edition.yaml"), "utf8");
  expect(plan).toMatch(from);
  writeTempFile(`${name}/edition.yaml`, plan.replace(from, to));
  return edition;
}

it("only warns about a claim whose experiment is gone, but never verifies it", { timeout: 120_000 }, async () => {
  const edition = editSample("retired", /experiment: \S+/, "experiment: gone");
  const checked = await runFieldbook("edition", "check", edition);
  expect(checked.out).toMatch(/edition\.yaml:\d+: warning: .* can no longer run\. Unknown experiment "gone"/);
  const verified = await runFieldbook("edition", "verify", edition);
  expect(verified.err).toContain("can no longer run");
  expect([checked.code, verified.code]).toEqual([0, 2]);
  expect((await runFieldbook("doctor", "--edition", edition)).out).toContain(
    "1 of the chapter's claims can no longer run",
  );
});

it("accepts evidence from before a default changed, but not for other numbers", { timeout: 120_000 }, async () => {
  const devices = /(?<=ownClaims:[^]*)devices: 20000,?/g;
  const { here } = await readSiteBook(editSample("default", devices, ""));
  expect(here.get("one-region-carries-both")?.standing).toBe("not run again");
  const edited = editSample("edited", /(?<=ownClaims:[^]*devices: )20000/g, "19000");
  await expect(readSiteBook(edited)).rejects.toThrow("hasn't been verified with these numbers");
  const control = editSample("control", /(?<=ownClaims:[^]*queueSeconds: )20/, "19");
  await expect(readSiteBook(control)).rejects.toThrow("hasn't been verified with these numbers");
});

it.each([
  ["", 0, "changes aren't tracked without basedOn"],
  ["---\nbasedOn: 000000000000\n---\n", 1, "base changed"],
])("reports the status of an answer that starts with %j", { timeout: 120_000 }, async (frontMatter, code, status) => {
  const file = "status/answers/should-i-use-kafka-a-message-queue-or-a-database-table.md";
  mkdirSync(join(dir, "status/answers"), { recursive: true });
  writeTempFile(file, `${frontMatter}Use SQS.\n`);
  writeTempFile("status/edition.yaml", "title: Ours\nowner: Us\nbase: fieldbook\n");
  const result = await runFieldbook("edition", "status", join(dir, "status"));
  expect(result.out).toContain(`${status} (${file}:1)`);
  expect(result.out).not.toContain("None of the original text has changed");
  expect(result.code).toBe(code);
});

it("says that pinning won't fix an entry for a cut heading", { timeout: 120_000 }, async () => {
  const entry = "blocks:\n  - hide: robust/service-discovery#troubleshooting\n    why: We have our own.\n";
  writeTempFile("cut/edition.yaml", `title: Ours\nowner: Us\nbase: fieldbook\n${entry}`);
  const { code, out } = await runFieldbook("edition", "status", join(dir, "cut"));
  expect([code, out]).toEqual([1, expect.stringContaining("Remove it, or choose another target.")]);
});

it("prints a command that clears a base edition's outdated override", { timeout: 240_000 }, async () => {
  const pin = createHash("sha256").update("heading\nAn older title").digest("hex").slice(0, 12);
  const entry = `blocks:\n  - { after: robust/overload#when-critical-requests-are-being-rejected, why: Ours., text: Call us., pin: "${pin}" }\n`;
  writeTempFile(`layers/corp/base/${pin}.txt`, "An older title");
  writeTempFile("layers/corp/edition.yaml", `title: Corp\nowner: Us\nbase: fieldbook\n${entry}`);
  writeTempFile("layers/team/edition.yaml", "title: Team\nowner: Us\nbase: corp\n");
  const team = join(dir, "layers/team");
  const { code, out } = await runFieldbook("edition", "status", team);
  const paths = [...out.matchAll(/fieldbook edition pin (\S+)/g)].map(([, path]) => path!);
  expect([code, paths.map((path) => basename(path))]).toEqual([1, ["corp"]]);
  await runFieldbook("edition", "pin", paths[0]!);
  expect((await runFieldbook("edition", "status", team)).code).toBe(0);
});
