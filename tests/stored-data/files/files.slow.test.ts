import { readServiceGraph, simulateGraph } from "@fieldbook/load";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { runFieldbook, runFieldbookWith, useTempDir } from "../../../packages/cli/src/fieldbook.fixture.ts";
import { repoPath } from "../../../tools/shared/paths.mjs";

const { dir, writeTempFile } = useTempDir();
const testdata = join(import.meta.dirname, "testdata");
const read = (...path: string[]): Buffer => readFileSync(join(testdata, ...path));

interface ExportedThreads {
  readonly threads: readonly {
    thread: { title: string };
    posts: readonly { author: { name: string }; body: string }[];
  }[];
}

/** Restores a backup, and returns each thread's title and posts. */
async function restoreThreads(name: string, backup: Buffer): Promise<string[][]> {
  const settings = { FIELDBOOK_DATA: join(dir, name) };
  const output = join(dir, `${name}.json`);
  expect(await runFieldbookWith(settings, "data", "restore", writeTempFile(`${name}.backup`, backup))).toHaveProperty(
    "code",
    0,
  );
  expect(await runFieldbookWith(settings, "data", "export", "--format", "json", "-o", output)).toHaveProperty(
    "code",
    0,
  );
  const { threads } = JSON.parse(readFileSync(output, "utf8")) as ExportedThreads;
  return threads.map(({ thread, posts }) => [
    thread.title,
    ...posts.map(({ author, body }) => `${author.name}: ${body}`),
  ]);
}

it.each([
  ["the first release", "first-release.sqlite.gz"],
  ["0.5.0", "team/fieldbook.sqlite.gz"],
])("opens a SQLite database from %s, with its account and thread", async (release, file) => {
  const threads = await restoreThreads(release, gunzipSync(read("data", file)));
  expect(threads).toEqual([["Where is the crank?", "ada: Asked while accounts were on."]]);
  const person = await runFieldbookWith({ FIELDBOOK_DATA: join(dir, release) }, "data", "person", "ada@example.org");
  expect(JSON.parse(person.out)).toMatchObject({ user: [{ email: "ada@example.org", role: "owner" }] });
});

it("opens a dump from the first release", async () => {
  const threads = await restoreThreads("dump", readFileSync(repoPath("packages/server/src/data/released.dump")));
  expect(threads).toEqual([["Why \u{1F600}?", "Ada: Tell me more, @ben", "Ben: Because *so*"]]);
});

it("opens a backup from 0.6.0", async () => {
  const backup = readFileSync(repoPath("packages/server/src/edition/testdata/0.6.0.sqlite.br"));
  const titles = (await restoreThreads("0.6.0", brotliDecompressSync(backup))).map(([title]) => title);
  expect(titles).toHaveLength(10);
  expect(new Set(titles)).toEqual(new Set(["Backups", "Failover", "Releases", "Which failover?", "Guide"]));
});

it.each(globSync(["example-graphs/*/*.yaml", "graphs/storm.yaml", "drill/shop.yaml"], { cwd: testdata }))(
  "simulates every service of the graph %s",
  (file) => {
    const text = read(file).toString();
    const { services } = parse(text) as { services: object };
    const run = simulateGraph(readServiceGraph(text, file), 1);
    expect(Object.keys(run.services)).toEqual(Object.keys(services));
  },
);

it("checks a drill", async () => {
  const { code, out } = await runFieldbook(
    "drill",
    "check",
    join(testdata, "drill/fair.drill.yaml"),
    "--runs",
    "1",
    "--json",
  );
  const sweeps = [{ winners: ["Roll back the last shop deploy"] }];
  expect([code, JSON.parse(out)]).toMatchObject([0, [{ fair: true, sweeps }]]);
});

it("applies a suggestion that was exported as JSON to an edition's page", async () => {
  const [suggestion, edition] = ["rewritten-sentence.json", "ours"].map((name) => join(testdata, "edition", name));
  const patch = join(dir, "fix.patch");
  const quote = "Raise the barrier by hand before you restart the lane controller.";
  const result = await runFieldbook("propose", suggestion!, "--edition", edition!, "--replace", quote, "-o", patch);
  expect(result).toHaveProperty("code", 0);
  expect(readFileSync(patch, "utf8").match(/^[+-]\w.*/gm)).toEqual([
    `-${quote}`,
    "+Before you restart the lane controller, raise the barrier by hand.",
  ]);
});
