import { bookDir } from "@fieldbook/book/dir";
import { loadStockIncident } from "@fieldbook/content/stock-incidents";
import { chmodSync, mkdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { runFieldbookWith, useTempDir } from "../../../fieldbook.fixture.ts";
import { createStandIns } from "../../rehearse/container/stand-in-engine.fixture.ts";
import type { Behavior } from "../../rehearse/container/stand-in-engine.fixture.ts";

const { dir: tempDir } = useTempDir();

const steps = "# Free memory\n\n~~~sh\nlook\n~~~\n\n~~~sh\nfix\n~~~\n\n~~~sh manual\ncall\n~~~\n";
const runbook = `---\ntestedBy: redis-full\nowner: Ops\n---\n${steps}`;
const bystander = "---\npassed: { on: 2020-01-01 }\n---\n# An exam\n";

let editions = 0;

function createEdition(files: Readonly<Record<string, string | Buffer>> = {}) {
  const dir = join(tempDir, `edition-${editions++}`);
  const write = (file: string, text: string | Buffer): void => {
    mkdirSync(dirname(join(dir, file)), { recursive: true });
    writeFileSync(join(dir, file), text);
  };
  const all = { "edition.yaml": "", "pages/ops/memory.md": runbook, "pages/exam.md": bystander, ...files };
  for (const [file, text] of Object.entries(all)) write(file, text);
  return { dir, write, read: (file = "pages/ops/memory.md") => readFileSync(join(dir, file), "utf8") };
}

const ran = (line: number) => ({ line, output: "" });
/** The stand-in can't read the runbook, so it reports each step twice: on its line, and where `passed:` moves it. */
const bothSteps = [ran(7), ran(8), ran(11), ran(12)];
const restored = { verdict: "passed", outcome: "restored", versions: ["Redis 7.0"], steps: bothSteps };
const toResult = (verdict: string, runs: readonly object[], reason?: string) => ({
  code: 0,
  json: { verdict, runs, reason },
});
const passed = toResult("passed", [restored, { ...restored, outcome: "stopped", steps: [ran(7)] }]);
const failed = toResult("failed", [restored, { ...restored, verdict: "failed", outcome: "unfixed" }]);
const failedStep = toResult("unknown", [restored], "The step on line 7 failed.");

/** Runs the command with a stand-in for Podman, which returns the same result for every runbook. */
async function runTest(result: unknown, args: readonly string[], behavior: Behavior = {}) {
  const standIns = createStandIns({ podman: behavior }, result);
  return { ...standIns, ...(await runFieldbookWith(standIns.environment, "edition", "test", "--container", ...args)) };
}

it("runs every variation, and prints the line without changing the page", async () => {
  const { dir, read } = createEdition();
  const { code, out, readRequest } = await runTest(passed, [dir]);
  expect(code).toBe(0);
  expect(readRequest()).toMatchObject({
    incident: "redis-full",
    seeds: [0, 1, 2, 3, 4],
    runbook: { markdown: runbook },
  });
  expect(out).toContain("Testing 1 of 1: pages/ops/memory.md against redis-full\n");
  expect(out).toContain("Passed. 2 of 3 steps run. Restored service in 1 of 2 variations.");
  expect(out).toMatch(/^ +passed: \{ on: [\d-]+, skipped: \[3\], restored: 1, with: Redis 7\.0, of: /mu);
  expect(read()).toBe(runbook);
});

it("runs every variation of the edition's incident, and keeps its pass until one of them changes", async () => {
  const incident = "## Alert\n\nDown.\n\n~~~sh fault variation=a\nlock\n~~~\n\n~~~sh fault variation=b\nfill\n~~~\n";
  const { dir, write } = createEdition({
    "pages/split-brain.md": incident,
    "pages/ops/memory.md": runbook.replace("redis-full", "split-brain"),
  });
  const result = toResult("passed", [restored, restored]);
  const { out, readRequest } = await runTest(result, [dir, "--record"]);
  expect(out).toContain("Restored service in 2 of 2 variations.");
  expect(readRequest()).toMatchObject({ incident: { path: "pages/split-brain.md" }, seeds: [0, 1] });
  expect((await runTest(result, [dir])).out).not.toContain("--record");
  write("pages/split-brain.md", incident.replace("fill", "true"));
  expect((await runTest(result, [dir])).out).toContain("To show this pass on the page");
});

const createEditionFor = (name: string) =>
  createEdition({
    "edition.yaml": "title: Ours\nowner: Us\nbase: fieldbook\n",
    "pages/ops/memory.md": runbook.replace("redis-full", name),
  });

it("sends a stock Markdown incident to the container, with every variation", async () => {
  const { code, readRequest } = await runTest(passed, [createEditionFor("split-brain").dir]);
  const incident = loadStockIncident(bookDir, "split-brain");
  expect(code).toBe(0);
  expect(readRequest()).toMatchObject({
    incident: JSON.parse(JSON.stringify(incident)) as object,
    seeds: [...incident.variations!.keys()],
  });
});

it.each([[[]], [["--container"]]])("asks for --fetch if a stock incident's archive isn't cached: %j", async (flags) => {
  vi.stubEnv("XDG_CACHE_HOME", join(tempDir, "empty-cache"));
  onTestFinished(() => void vi.unstubAllEnvs());
  const { environment, listCalls } = createStandIns({ podman: {} }, passed);
  const { dir } = createEditionFor("kafka-replicas");
  const { code, out } = await runFieldbookWith(environment, "edition", "test", dir, ...flags);
  expect([code, out, listCalls()]).toEqual([2, expect.stringMatching(/edition test .* --fetch/u), []]);
});

it("records a pass on one line, and changes nothing else", async () => {
  const original = `\uFEFF${runbook.replaceAll("\n", "\r\n")}`;
  const { dir, read } = createEdition({ "pages/ops/memory.md": original });
  chmodSync(join(dir, "pages/ops/memory.md"), 0o662);
  expect(await runTest(passed, [dir, "--record"])).toMatchObject({
    code: 0,
    out: expect.stringContaining("Recorded") as string,
  });
  expect(read()).not.toBe(original);
  expect(read().replace(/^passed: .*\r\n/mu, "")).toBe(original);
  expect(statSync(join(dir, "pages/ops/memory.md")).mode & 0o777).toBe(0o662);
  expect(read("pages/exam.md")).toBe(bystander);
  expect((await runTest(passed, [dir])).out).not.toContain("--record");
});

it("keeps an edit made during the run, and records the pass for the steps that ran", async () => {
  const { dir, read } = createEdition({ "edited.txt": runbook.replace("\nfix\n", "\nbreak\n") });
  await runTest(passed, [dir, "--record"], { exec: `cp '${dir}/edited.txt' '${dir}/pages/ops/memory.md'` });
  expect(read()).toContain("\nbreak\n");
  expect((await runTest(passed, [dir])).out).toContain("To show this pass on the page");
});

it("records no pass against an incident that changed before the runbook's turn", async () => {
  const incident = "## Alert\n\nIt's down.\n\n~~~sh fault\nlock\n~~~\n";
  const own = runbook.replace("redis-full", "outage");
  const { dir, read } = createEdition({
    "pages/outage.md": incident,
    "pages/ops/memory.md": own,
    "pages/second.md": own,
    "easier.txt": incident.replace("lock", "true"),
  });
  const { code, out } = await runTest(passed, [dir, "--record"], {
    exec: `cp '${dir}/easier.txt' '${dir}/pages/outage.md'`,
  });
  expect([code, out]).toEqual([2, expect.stringContaining("outage.md:5: This incident changed")]);
  expect([read(), read("pages/second.md")]).toEqual([expect.stringContaining("passed:"), own]);
});

it.each([
  ["a failure", failed, 1, "Failed in 1 of 2 variations."],
  ["a failed step", failedStep, 2, "No verdict. The step on line 7 failed."],
  ["an error in the incident", { code: 2, error: "The setup failed." }, 2, "The setup failed."],
  ["a result that isn't a report", { code: 0, json: { verdict: "passed" } }, 2, "isn't valid"],
  ["a container that died", "", 2, "ended without a result"],
])("removes the pass after %s, but only with --record", async (_, result, code, message) => {
  const { dir, read } = createEdition({ "pages/other.md": runbook });
  await runTest(passed, [dir, "--record"]);
  const recorded = read();
  const { out, ...rest } = await runTest(result, [dir]);
  expect([rest.code, read()]).toEqual([code, recorded]);
  expect(out).toContain(message);
  expect(out).toContain("The page still shows its last pass.");
  expect((await runTest(result, [dir, "ops/memory", "--record"])).code).toBe(code);
  expect([read(), read("pages/other.md")]).toEqual([runbook, recorded]);
});

it.each([
  ["the sandbox", { code: 2, error: "The sandbox didn't start.", isUnsupported: true }, {}],
  ["the container", passed, { run: "exit 125" }],
  ["the engine", passed, { images: "exit 125" }],
])("keeps the pass if %s can't start", async (_, result, behavior) => {
  const { dir, read } = createEdition();
  await runTest(passed, [dir, "--record"]);
  const recorded = read();
  expect((await runTest(result, [dir, "--record"], behavior)).code).toBe(2);
  expect(read()).toBe(recorded);
});

it.each([
  ["skipped: [3]", "skipped: []"],
  ["restored: 1", "restored: 2"],
  [/on: \d+/u, "on: 2999"],
])("fails a line that was edited from %s to %s, and corrects it with --record", async (before, after) => {
  const { dir, read, write } = createEdition();
  await runTest(passed, [dir, "--record"]);
  write("pages/ops/memory.md", read().replace(before, after));
  expect(await runTest(passed, [dir])).toMatchObject({
    code: 1,
    out: expect.stringContaining("claims more") as string,
  });
  expect((await runTest(passed, [dir, "--record"])).code).toBe(0);
  expect(read()).not.toContain(after);
});

it("offers a new line for a pass that's due", async () => {
  const { dir, read, write } = createEdition();
  await runTest(passed, [dir, "--record"]);
  write("pages/ops/memory.md", read().replace(/on: [\d-]+/u, "on: 2020-01-01"));
  expect(await runTest(passed, [dir])).toMatchObject({
    code: 0,
    out: expect.stringContaining("add --record") as string,
  });
});

it.each([
  ["was skipped for a variable", { line: 11, needs: ["NEW"] }],
  ["had a missing command", { ...ran(11), excused: "kubectl wasn't found" }],
])("records a step that %s, and fails a line that names another step instead", async (_, step) => {
  const result = toResult("passed", [{ ...restored, steps: [ran(7), step] }]);
  const { dir, read, write } = createEdition();
  expect((await runTest(result, [dir, "--record"])).out).toContain("1 of 3 steps run.");
  expect(read()).toContain("skipped: [2, 3]");
  // The new line has moved the steps down.
  const later = toResult("passed", [{ ...restored, steps: [ran(8), { ...step, line: 12 }] }]);
  expect((await runTest(later, [dir])).code).toBe(0);
  write("pages/ops/memory.md", read().replace("[2, 3]", "[1, 3]"));
  expect((await runTest(later, [dir])).code).toBe(1);
});

it("doesn't count a skipped step because another one on its line ran", async () => {
  const block = '<pre><code class="language-sh">fix</code></pre>';
  const { dir } = createEdition({ "pages/ops/memory.md": `---\ntestedBy: redis-full\n---\n${block}${block}\n` });
  const result = toResult("passed", [{ ...restored, steps: [ran(4), { line: 4, needs: ["NEW"] }] }]);
  expect((await runTest(result, [dir])).out).toContain("skipped: [1, 2]");
});

it("has no verdict if one runbook can't be tested, and still runs the others", async () => {
  const { dir } = createEdition({
    "answers/lost.md": runbook.replace("redis-full", "postmortems/gone"),
    "pages/latin-1.md": Buffer.from(`${runbook}caf\u00E9`, "latin1"),
    "pages/untested-latin-1.md": Buffer.from("caf\u00E9", "latin1"),
  });
  const { code, out, err } = await runTest(passed, [dir, "--json"]);
  expect(code).toBe(2);
  expect(err).toContain("Testing 2 of 3");
  expect(JSON.parse(out)).toMatchObject({
    verdict: "unknown",
    runbooks: [
      { file: "pages/latin-1.md", verdict: "unknown", message: expect.stringContaining("UTF-8") as string },
      { file: "pages/ops/memory.md", incident: "redis-full", verdict: "passed" },
      {
        file: "answers/lost.md",
        verdict: "unknown",
        message: expect.stringContaining("lost.md:2: testedBy names") as string,
      },
    ],
  });
});

it("doesn't start an incident that `rehearse` would reject", async () => {
  const { dir } = createEdition({
    "pages/ops/memory.md": runbook.replace("redis-full", "broken"),
    "pages/broken.md": "## Alert\n\nIt's down.\n\n~~~sh fault\nif true; then\n~~~\n",
  });
  const { dir: standInDir, environment, listCalls } = createStandIns({ podman: {} }, passed);
  // Bash finds the syntax error.
  symlinkSync("/bin/bash", join(standInDir, "bin", "bash"));
  const { code, out } = await runFieldbookWith(environment, "edition", "test", "--container", dir);
  expect([code, out, listCalls()]).toEqual([
    2,
    expect.stringContaining("broken.md:6: The fault block has a syntax"),
    [],
  ]);
});

it("leaves another tool's keys alone", async () => {
  const imported = "---\ntested_by: Ada\npassed: true\n---\n";
  const { dir, read } = createEdition({ "pages/imported.md": imported });
  expect((await runTest(passed, [dir, "--record"])).code).toBe(0);
  expect(read("pages/imported.md")).toBe(imported);
});

it("has no verdict if a pass can't be recorded", async () => {
  const { dir } = createEdition({ "pages/ops/memory.md": Buffer.from(`\uFEFF${runbook}`, "utf16le") });
  expect(await runTest(passed, [dir, "--record"])).toMatchObject({
    code: 2,
    out: expect.stringContaining("wasn't recorded") as string,
  });
});

it("prints only JUnit XML, with a failure and an error", async () => {
  const { dir } = createEdition({ "pages/a<b>.md": runbook.replace("redis-full", "gone") });
  const { code, out } = await runTest(failed, [dir, "--junit"]);
  expect(code).toBe(1);
  expect(out).toMatch(/^<\?xml[^]*tests="2" failures="1" errors="1"/u);
  expect(out).toMatch(/name="pages\/a&[#\w]+;b&[#\w]+;\.md">\s*<error[^]*memory\.md">\s*<failure/u);
});

it.each(["ops", "pages/ops/", "ops/memory", "pages/ops/memory.md"])("only runs the pages in %s", async (name) => {
  const { dir } = createEdition({ "pages/ops-old/memory.md": runbook });
  const { out } = await runTest(passed, [dir, name, join(dir, "pages/ops/memory.md"), "--json"]);
  expect(JSON.parse(out)).toMatchObject({ runbooks: [{ file: "pages/ops/memory.md" }] });
});

it.each([
  [["exam"], "There's nothing to test in exam."],
  [["ops/memory", "ops/memroy"], 'There\'s no page "ops/memroy"'],
  [["../other/pages"], "There's no page"],
  [["."], "There's no page"],
])("runs nothing for the pages %j", async (names, message) => {
  const { code, err, listCalls } = await runTest(passed, [createEdition().dir, ...names]);
  expect([code, err, listCalls()]).toEqual([2, expect.stringContaining(message), []]);
});

it("has no verdict for an edition without tests, even if its base has some", async () => {
  const { dir: base } = createEdition();
  const { dir } = createEdition({ "edition.yaml": `base: ${base.split("/").at(-1)}\n`, "pages/ops/memory.md": steps });
  expect(await runTest(passed, [dir])).toMatchObject({
    code: 2,
    err: expect.stringContaining("nothing to test") as string,
  });
});

it("asks for the edition when it's only given a page from outside", async () => {
  const { code, err } = await runTest(passed, [join(createEdition().dir, "pages/ops/memory.md")]);
  expect([code, err]).toEqual([2, expect.stringContaining("Pass the edition's directory.")]);
});
