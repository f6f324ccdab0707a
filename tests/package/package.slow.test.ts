/** Tests the `fieldbook` package as users get it: packed, then installed into an empty directory. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join, relative } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { indexEntries, listSearchEntries } from "@fieldbook/content/browser";
import { listStockIncidentFiles, loadStockIncident } from "@fieldbook/content/stock-incidents";
import { runSystem } from "@fieldbook/engine";
import { whyNoChromium } from "@fieldbook/publish/chromium";
import { engineIdentity } from "@fieldbook/lab/node";
import { release } from "@fieldbook/installation/release";
import { findSystem } from "@fieldbook/systems";
import { freePort, runProgram, startPostgres } from "@fieldbook/test-servers";
import { decodeIndex, locateShippedIndex, readSiteTexts } from "../../packages/cli/src/commands/docs/index-file.ts";
import { readDocs } from "../../packages/cli/src/commands/docs/read-docs.ts";
import { buildTarball, installTarball, tarball } from "../../tools/package/install-package.mjs";
import { listLinkedFiles, listMarkdownFiles } from "../../tools/serving/linked-files.mjs";
import { binPath, repoPath, pinnedNode } from "../../tools/shared/paths.mjs";
import { listFilesWithBareNpx } from "../manuals/bare-npx.ts";
import { firstExamples, normalizeOutput } from "../manuals/first-examples.ts";
import { testJourney } from "./journey.ts";

const dir = mkdtempSync(join(tmpdir(), "fieldbook-package-"));

interface CommandResult {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

function exec(program: string, args: readonly string[], cwd = dir): CommandResult {
  // `verify` reads the server's data, so it mustn't find the developer's own.
  const env = { ...process.env, FIELDBOOK_DATA: join(cwd, "server-data") };
  const { status, stdout, stderr } = spawnSync(program, args, { cwd, env, encoding: "utf8" });
  return { code: status, out: stdout, err: stderr };
}

/** Runs the installed command on the oldest available Node, which is the one that started the tests. */
const node = process.env["npm_node_execpath"] ?? pinnedNode;
const command = join(dir, "node_modules", "fieldbook", "lib", "fieldbook.js");
const runFieldbook = (...args: string[]): CommandResult => exec(node, [command, ...args]);

interface Example {
  readonly page: string;
  readonly code: string;
  /** The expected output: the code span after "It prints" in the sentence following the example. */
  readonly prints: string;
}

const pages = globSync("*/*.md", { cwd: repoPath("docs") });
const readDocPage = (page: string): string => readFileSync(repoPath("docs", page), "utf8");
const examples: readonly Example[] = pages.flatMap((page) =>
  [...readDocPage(page).matchAll(/```ts run\n(.*?)```\s+It prints `([^`]+)`/gs)].map(([, code, prints]) => ({
    page,
    code: code!,
    prints: prints!,
  })),
);

/** The manual's first example: a system in a user's own file. */
function writeTickets(): void {
  const manual = readFileSync(repoPath("docs", "reference/system-api.md"), "utf8");
  writeFileSync(join(dir, "tickets.ts"), /```ts run\n(.*?)```/s.exec(manual)![1]!);
}

beforeAll(async () => {
  // The test runner has already built it if the CLI's tests use it too.
  if (process.env["TEST_INSTALLED_CLI"] === undefined) await buildTarball();
  await installTarball(dir);
  writeTickets();
}, 600_000);

afterAll(() => rmSync(dir, { recursive: true, force: true }));

it("is one package that can't affect a project's dependencies", () => {
  expect(readdirSync(join(dir, "node_modules")).filter((name) => !name.startsWith("."))).toEqual(["fieldbook"]);
  expect(readFileSync(join(dir, "node_modules", "fieldbook", "package.json"), "utf8")).not.toMatch(
    /dependencies|"scripts"/i,
  );
});

describe.skipIf(whyNoChromium !== undefined)(
  `a new team ${whyNoChromium ?? ""}`.trim(),
  { timeout: 600_000, retry: 0 },
  () => {
    testJourney(dir, node);
  },
);

it("lists every scenario, and verifies a claim about one", () => {
  const { out } = runFieldbook("list");
  expect(out).not.toContain("undefined");
  const scenario = /^Chapter scenarios.*\n {2}(\S+)/m.exec(out)![1]!;
  expect(runFieldbook("run", scenario).out).toContain("trace ");
  const claim = new RegExp(`(\\S+) \\(${scenario}\\)`).exec(out)![1]!;
  const verified = runFieldbook("verify", claim, "--threads", "1");
  expect(verified.out, verified.err).toContain("1 of 1 claims verified");
  expect(runFieldbook("verify", "--changed").out).toContain("Nothing to verify");
});

it("has the notices of the libraries that it bundles", () => {
  const notices = readFileSync(join(dir, "node_modules", "fieldbook", "THIRD-PARTY-LICENSES.txt"), "utf8");
  expect(notices).toMatch(/^pg [\d.]+ \(MIT\)\n\nMIT License\n\nCopyright/m);
  for (const name of ["commander", "mysql2", "@codemirror/view", "prismjs"]) expect(notices).toContain(`\n${name} `);
});

it("answers a question offline, and prints the section", () => {
  const search = runFieldbook("docs", "when should a service shed load", "--json");
  const { results } = JSON.parse(search.out) as { results: { id: string }[] };
  expect(results[0]!.id).toMatch(/^robust\/overload#/);
  expect(runFieldbook("docs", results[0]!.id).out).toMatch(/^##.*\*\*Review status:/s);
  expect(runFieldbook("docs", "--skill").out).toContain("name: fieldbook");
});

it("has a search index that matches its version and its Markdown", () => {
  const installed = join(dir, "node_modules", "fieldbook");
  const { pages: markdown } = readDocs(installed);
  const { path, siteIndexDir } = locateShippedIndex(installed);
  const indexer = runFieldbook("--version").out.trim();
  const index = decodeIndex(readFileSync(path), {
    indexer,
    pages: markdown,
    siteTexts: readSiteTexts(siteIndexDir),
  });
  expect(index).toEqual(indexEntries(listSearchEntries(markdown)));
});

it("has every manual, and every file that its Markdown links to", () => {
  const installed = join(dir, "node_modules", "fieldbook");
  const links = listMarkdownFiles(installed).flatMap((page) => listLinkedFiles(installed, page));
  expect(links).toContain("bench/README.md");
  const files = [...links, ...pages.map((page) => `docs/${page}`), "docs/examples/shop.yaml"];
  expect(files.filter((file) => !existsSync(join(installed, file)))).toEqual([]);
});

it("has the stock Markdown incidents, with their files and executable bits", () => {
  const loadAll = (bookDir: string) => listStockIncidentFiles(bookDir).map((name) => loadStockIncident(bookDir, name));
  const installed = loadAll(join(dir, "node_modules", "fieldbook", "source", "book"));
  expect(installed).not.toEqual([]);
  expect(installed).toEqual(loadAll(repoPath("book")));
});

it("never has npx look for Fieldbook on npm, in its site, manuals, messages, or a new edition", () => {
  onTestFinished(() => rmSync(join(dir, "scanned"), { recursive: true, force: true }));
  expect(runFieldbook("edition", "new", "scanned").code).toBe(0);
  const entries = globSync(["node_modules/fieldbook/**", "scanned/{**,.github/**}"], { cwd: dir, withFileTypes: true });
  const files = entries
    .filter((entry) => entry.isFile())
    .map((entry) => relative(dir, join(entry.parentPath, entry.name)));
  expect(files).toEqual(expect.arrayContaining(["node_modules/fieldbook/site/index.html", "scanned/README.md"]));
  expect(listFilesWithBareNpx(dir, files)).toEqual([]);
}, 180_000);

it("prints the version and commit it was built from", () => {
  expect(runFieldbook("--version").out).toBe(`${release}\n`);
});

it("skips the build without failing if a clone is installed without dev dependencies", () => {
  const bare = join(dir, "bare");
  cpSync(repoPath("tools"), join(bare, "tools"), { recursive: true });
  expect(exec(node, [join(bare, "tools", "package.mjs"), "--prepare"])).toEqual({ code: 0, out: "", err: "" });
});

it("skips the build when npx links to a clone, which runs from source", () => {
  const clone = join(dir, "clone");
  cpSync(repoPath("tools"), join(clone, "tools"), { recursive: true });
  mkdirSync(join(clone, "node_modules", "rolldown"), { recursive: true });
  const prepareFor = (npmCommand: string): CommandResult =>
    exec("env", [`npm_command=${npmCommand}`, node, join(clone, "tools", "package.mjs"), "--prepare"]);
  expect(prepareFor("exec")).toEqual({ code: 0, out: "", err: "" });
  expect(prepareFor("install").code, "installing from Git runs the build, which fails without sources").not.toBe(0);
});

it("passes publint and the type checks", () => {
  const lint = exec(binPath("publint"), [tarball, "--strict"]);
  expect(lint.code, lint.out).toBe(0);
  const types = exec(binPath("attw"), [tarball, "--profile", "esm-only"]);
  expect(types.code, types.out).toBe(0);
}, 180_000);

it("runs, checks, simulates, and shrinks", () => {
  expect(runFieldbook("run", "quorum-register", "--param", "readRepair=off", "--seed", "11").out).toContain(
    "✕ violated",
  );
  writeFileSync(
    join(dir, "history.edn"),
    "{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :ok :f :write :value 1}\n" +
      "{:process 0 :type :invoke :f :read :value nil}\n{:process 0 :type :ok :f :read :value 1}\n",
  );
  expect(runFieldbook("check", "history.edn", "--model", "register")).toMatchObject({ code: 0 });
  expect(runFieldbook("simulate", repoPath("docs", "examples", "shop.yaml"), "-r", "1")).toMatchObject({
    code: 0,
    err: "",
  });
  runFieldbook("shrink", "raft", "--mutant", "vote-not-durable", "--save", "vote.json");
  expect(runFieldbook("replay", "vote.json").out).toContain("violated");
}, 180_000);

it("runs a custom system, whichever name it uses to import the engine", () => {
  const text = readFileSync(join(dir, "tickets.ts"), "utf8");
  writeFileSync(join(dir, "own.ts"), text.replaceAll("fieldbook/", "@fieldbook/"));
  for (const file of ["./tickets.ts", "./own.ts"]) {
    const { code, out, err } = runFieldbook("campaign", file, "--runs", "50");
    expect([code, err]).toEqual([0, ""]);
    expect(out).toContain("50 runs");
  }
}, 180_000);

it.each([...new Set([node, pinnedNode])])("checks a history with a TypeScript model on %s", (program) => {
  const model = `import { illegal } from "fieldbook/check";
export const numbers = {
  initial: 0,
  step: (last: number, { output }: { output: unknown }) => (output === last + 1 ? last + 1 : illegal),
  stateKey: (last: number) => last,
};`;
  writeFileSync(join(dir, "numbers.ts"), model);
  const check = (...outputs: number[]) => {
    const events = outputs.flatMap((value) => [
      { process: 0, type: "invoke", f: "take", value: null },
      { process: 0, type: "ok", f: "take", value },
    ]);
    writeFileSync(join(dir, "numbers.json"), JSON.stringify(events));
    return exec(program, [command, "check", "numbers.json", "--model", "./numbers.ts"]);
  };
  expect([check(1, 2), check(1, 1)]).toMatchObject([
    { code: 0, err: "" },
    { code: 1, err: "" },
  ]);
});

it("tests SQLite with nothing else installed", () => {
  // Node 20 has no SQLite.
  const sqlite = exec(pinnedNode, [command, "database", "sqlite", "--expect", "no anomalies", "--html", "sqlite.html"]);
  expect(sqlite.code, sqlite.err).toBe(0);
  expect(readFileSync(join(dir, "sqlite.html"), "utf8")).toContain(".db-proof:not(:target)");
}, 180_000);

it("tests a PostgreSQL database with the bundled client", async () => {
  const postgres = await startPostgres({ deadlock_timeout: "20ms" });
  try {
    const args = [command, "database", "--url", await postgres.newDatabase(), "--expect", "no lost update"];
    const { exitCode, stdout, stderr } = await runProgram(node, args, { cwd: dir, timeout: 170 });
    expect([exitCode, stderr]).toEqual([1, ""]);
    expect(stdout).toContain('Expected "no lost update": not met');
  } finally {
    await postgres.stop();
  }
}, 180_000);

describe("the first example", () => {
  const project = join(dir, "guides");
  const passing = new Set(["database", "delivery", "docs", "drill", "edition", "import", "rehearse"]);
  // The pinned Node stands in for `npx node`, which could download it.
  const PATH = [join(dir, "node_modules", ".bin"), dirname(pinnedNode), process.env["PATH"]].join(delimiter);
  const runScript = (script: string) =>
    runProgram("bash", ["-ec", `npx() { "$@"; }\n${script}`], { cwd: project, env: { PATH }, timeout: 290 });

  beforeAll(async () => {
    mkdirSync(project);
    symlinkSync(join(dir, "node_modules"), join(project, "node_modules"));
    writeFileSync(join(project, "package.json"), "{}");
    const copy = await runScript(
      `package=node_modules/fieldbook; ${/^mkdir -p docs .*/m.exec(readDocPage("reference/package.md"))![0]}`,
    );
    expect(copy.exitCode, copy.stderr).toBe(0);
  });

  it.concurrent.each(firstExamples.filter(({ guide }) => guide !== "publish"))(
    "of the $guide guide prints what the guide shows",
    async ({ guide, script, prints }) => {
      const { exitCode, stdout, stderr } = await runScript(script);
      for (const line of prints) expect(normalizeOutput(guide, stdout + stderr)).toContain(line);
      expect(exitCode, stderr).toBe(passing.has(guide) ? 0 : 1);
    },
    300_000,
  );

  it("of the publish guide works for an edition, with `html` standing in for the much slower `site`", async () => {
    const published = await runScript(
      `fieldbook edition new mine/ours --title "Harbor Handbook"; FIELDBOOK_EDITION=mine/ours fieldbook publish html -o "Ann's book.html"`,
    );
    expect(published.exitCode, published.stderr).toBe(0);
    expect(readFileSync(join(project, "Ann's book.html"), "utf8")).toMatch(/<title>[^<]*Harbor Handbook/);
  }, 300_000);
});

it("exports a run for another program", () => {
  const { code, out, err } = runFieldbook("export", "raft", "--format", "jepsen");
  expect([code, err]).toEqual([0, ""]);
  expect(out).toMatch(/^\{.*:process \d+/m);
});

it.each([
  ["new chapter physics/elections --title Elections", /needs a clone of the repository\. For an edition/],
  ["verify --write", /fieldbook edition verify/],
  ["publish pdf -o book.pdf", /npm install playwright-core@\d\S+ pdfjs-dist@\d/],
])("says in one line what `%s` needs", (line, hint) => {
  const { code, err } = runFieldbook(...line.split(" "));
  expect([code, err.trim().split("\n")]).toEqual([2, [expect.stringMatching(hint)]]);
});

const olderNode = 'data:text/javascript,Object.defineProperty(process.versions, "node", { value: "20.0.0" })';

it.each(["serve", "data backup -o old.backup"])("says in one line that `%s` needs a newer Node", (line) => {
  const { code, err } = exec(node, ["--import", olderNode, command, ...line.split(" ")]);
  expect([code, err]).toEqual([2, expect.stringMatching(/^.* needs Node 24 or later, but this is Node 20\.0\.0\.\n$/)]);
});

it("says that `verify` needs a newer Node to replay the counterexamples in a server's data", () => {
  const host = join(dir, "host");
  mkdirSync(join(host, "server-data"), { recursive: true });
  writeFileSync(join(host, "server-data", "fieldbook.sqlite"), "The version check comes before this is read.");
  const { code, err } = exec(node, ["--import", olderNode, command, "verify", "abd-is-linearizable"], host);
  expect([code, err]).toEqual([2, expect.stringMatching(/No verdict.* needs Node 24 or later/)]);
});

it("checks the arguments of `edition new`", () => {
  expect(runFieldbook("edition", "new", "other", "--titel", "A").err).toContain("unknown option");
  expect(runFieldbook("edition", "new", "our", "handbook").err).toContain("too many arguments");
});

it("serves built pages from a directory", async () => {
  const site = join(dir, "site");
  mkdirSync(site);
  writeFileSync(join(site, "index.html"), '<html lang="en"><title>Ours</title>');
  const port = await freePort();
  const server = spawn(node, [command, "open", site, "--port", String(port)]);
  try {
    const [output] = (await once(server.stdout, "data")) as [Buffer];
    const url = `http://127.0.0.1:${port}/`;
    expect(String(output)).toBe(`Fieldbook is open at ${url}\n`);
    // The attribute stops the page from requesting comments.
    expect(await (await fetch(url)).text()).toBe('<html lang="en" data-static-root="/"><title>Ours</title>');
  } finally {
    server.kill();
  }
  expect(await once(server, "close")).toEqual([0, null]);
}, 180_000);

it("has source maps that point to the line that threw", () => {
  writeFileSync(join(dir, "wrong.mjs"), 'import { findSystem } from "fieldbook/systems";\nfindSystem("nothing");\n');
  const { err } = exec(node, ["--enable-source-maps", "wrong.mjs"]);
  const [, file = "", line = ""] = /(packages\/simulation\/systems\/src\/[\w/.-]+\.ts):(\d+)/.exec(err) ?? [];
  expect(readFileSync(repoPath(file), "utf8").split("\n")[Number(line) - 1]).toContain("throw");
});

describe("the documentation's examples", () => {
  it("are found, and every runnable block states its output", () => {
    expect(examples.length).toBe(pages.flatMap((page) => readDocPage(page).match(/```ts run/g) ?? []).length);
    expect(examples.length).toBeGreaterThan(0);
  });

  it.each(examples.map((example) => [example.page, example] as const))("%s", (page, { code, prints }) => {
    const file = `example-${page.replace("/", "-")}-${prints.length}.ts`;
    // Files next to a chapter import the engine by its workspace name.
    writeFileSync(join(dir, file), code.replaceAll("@fieldbook/", "fieldbook/"));
    expect(exec(pinnedNode, [file]).out).toContain(prints);
  });
});

it("has the same types and engine as the clone", () => {
  const program = `
import { checkLinearizable, models } from "fieldbook/check";
import { runSystem } from "fieldbook/engine";
import { findSystem } from "fieldbook/systems";

const { run, verdict } = runSystem(findSystem("raft"), { seed: 7 });
const hash: string = run.traceHash;
console.log(verdict, hash, checkLinearizable([], models.register).verdict);
`;
  writeFileSync(join(dir, "program.ts"), program);
  const options = ["--noEmit", "--strict", "--module", "nodenext", "--target", "es2023", "--lib", "es2023,dom"];
  const exampleFiles = readdirSync(dir).filter((name) => name.startsWith("example-"));
  const types = exec(binPath("tsc"), [...options, "program.ts", ...exampleFiles]);
  expect(types.code, types.out).toBe(0);
  const { run, verdict } = runSystem(findSystem("raft"), { seed: 7 });
  expect(exec(pinnedNode, ["program.ts"]).out).toBe(`${verdict} ${run.traceHash} holds\n`);
  const { code } = JSON.parse(readFileSync(join(dir, "vote.json"), "utf8")) as { readonly code: string };
  expect(code).toBe(engineIdentity().digest);
}, 180_000);
