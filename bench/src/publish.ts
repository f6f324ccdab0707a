// Measures the CPU time of a cold start and of publishing a one-word edit, against an earlier release and Zensical.
// It counts every process, from the commit until the page and its search result have been served. It needs Linux.
//
// The edits change prose on pages with no threads. Accounts are off, and Zensical uses `navigation.prune`.
import { requireGit } from "@fieldbook/processes/git";
import { freePort } from "@fieldbook/test-servers";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { loadavg, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { readCpuSeconds } from "./cpu-seconds.ts";
import { writeEdition, writeZensicalProject } from "./search-sites.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    from: { type: "string" },
    zensical: { type: "string" },
    pages: { type: "string", default: "246,2431" },
    edits: { type: "string", default: "5" },
    command: { type: "string", default: "serve" },
    "idle-minutes": { type: "string", default: "0" },
  },
});
const { from } = values;
if (from === undefined || positionals.length === 0) {
  process.stderr.write(
    "Usage: node bench/src/publish.ts TARBALL [OLD_TARBALL] --from MARKDOWN_DIR [--zensical PATH] [--pages 246,2431] [--edits 5] [--command serve|open] [--idle-minutes 0]\n",
  );
  process.exit(2);
}
const root = fs.mkdtempSync(join(tmpdir(), "fieldbook-publish-bench-"));
process.stdout.write(`Working in ${root}, which is kept if a step fails.\n`);

interface Subject {
  readonly name: string;
  /** Writes the sources into a directory, and returns the one that has the pages. */
  prepare(dir: string, pageCount: number): string;
  listCommand(port: string): readonly string[];
  /** The URL path that the pages are under. */
  readonly prefix: string;
  readonly searchFile: string;
}

function describeFieldbook(tarball: string, index: number): Subject {
  const installed = join(root, `package-${index}`);
  fs.mkdirSync(installed);
  execFileSync("tar", ["-xzf", resolve(tarball), "--strip-components=1", "-C", installed]);
  return {
    name: index === 0 ? "Fieldbook" : "The earlier release",
    prepare: (dir, pageCount) => writeEdition(dir, { from: from!, pageCount }),
    listCommand: (port) => [
      process.execPath,
      join(installed, "lib/fieldbook.js"),
      values.command,
      "ours",
      "--port",
      port,
    ],
    prefix: "/pages/",
    searchFile: "/search-index.json",
  };
}

const describeZensical = (program: string): Subject => ({
  name: "Zensical",
  prepare: (dir, pageCount) => writeZensicalProject(dir, { from, pageCount }),
  listCommand: (port) => [program, "serve", "--dev-addr", `127.0.0.1:${port}`],
  prefix: "/",
  searchFile: "/search.json",
});

/** Spreads the edits over the pages that have a sentence to edit, and whose URLs are their paths. */
function pickPages(dir: string): readonly string[] {
  const files = fs
    .globSync("copy-0/**/*.md", { cwd: dir })
    .filter((file) => /^[a-z\d/-]+\.md$/.test(file) && !/\/(?:readme|index)\.md$/.test(file))
    .filter((file) => sentence.test(fs.readFileSync(join(dir, file), "utf8")))
    .toSorted();
  const count = Number(values.edits);
  return Array.from({ length: count }, (_, index) => files[Math.floor(((index + 0.5) * files.length) / count)]!);
}

const sentence = /^[A-Z][a-z]+ (?=[\w ,]{40})/m;

/** Starts a server on its own copy of the pages. */
async function start(subject: Subject, dir: string) {
  const port = String(await freePort());
  const [program, ...args] = subject.listCommand(port);
  const log = fs.openSync(`${dir}.log`, "a");
  const env = { PATH: process.env["PATH"], HOME: `${dir}-home`, FIELDBOOK_ACCOUNTS: "off" };
  const child = spawn(program!, args, { cwd: dir, env, stdio: ["ignore", log, log] });
  process.once("exit", () => child.kill());
  const read = async (path: string): Promise<string> => {
    if (child.exitCode !== null) throw new Error(`${subject.name} exited. See ${dir}.log.`);
    const [response] = await Promise.allSettled([fetch(`http://127.0.0.1:${port}${path}`)]);
    return response.status === "fulfilled" && response.value.ok ? response.value.text() : "";
  };
  /** Returns the CPU seconds so far, once they've stopped growing. */
  const settle = async (): Promise<number> => {
    let [before, seconds] = [-1, readCpuSeconds(String(child.pid))];
    while (seconds - before > 0.025) {
      await sleep(3_000);
      [before, seconds] = [seconds, readCpuSeconds(String(child.pid))];
    }
    return seconds;
  };
  const fetched = new Set<string>();
  /** Reads the search index, and any of the files that it lists that a browser wouldn't have cached. */
  const readSearch = async (): Promise<string> => {
    const index = await read(subject.searchFile);
    const files = (index.match(/[\w-]+\.[\da-f]{8,}\.json/g) ?? []).filter((file) => !fetched.has(file));
    for (const file of files) fetched.add(file);
    return index + (await Promise.all(files.map((file) => read(`/search-index/${file}`)))).join("");
  };
  /** Returns the CPU seconds so far, once the page and the search index have this text. */
  const waitFor = async (file: string, text: string): Promise<number> => {
    const url = `${subject.prefix}${file.replace(/\.md$/, "/")}`;
    for (let attempt = 0; attempt < 20; attempt += 1) {
      await settle();
      if ((await read(url)).includes(text) && (await readSearch()).includes(text)) return settle();
    }
    throw new Error(`${subject.name} never served "${text}" at ${url} and in its search index.`);
  };
  return { waitFor, settle, stop: () => (child.kill(), once(child, "exit")) };
}

async function measure(subject: Subject, pageCount: number, dir: string) {
  const pagesDir = subject.prepare(dir, pageCount);
  const git = (...args: string[]) =>
    requireGit(dir, ["-c", "user.name=Bench", "-c", "user.email=bench@example.org", ...args]);
  for (const args of [["init"], ["add", "."], ["commit", "-m", "Import"]]) git(...args);
  const files = pickPages(pagesDir);
  const server = await start(subject, dir);
  const cold = await server.waitFor(files[0]!, "Page");
  const edits: number[] = [];
  for (const [index, file] of files.entries()) {
    if (index === files.length - 1) await sleep(60_000 * Number(values["idle-minutes"]));
    const [path, word, before] = [join(pagesDir, file), `zq${index}x`, await server.settle()];
    fs.writeFileSync(path, fs.readFileSync(path, "utf8").replace(sentence, `$&${word} `));
    git("commit", "-am", "Add a word");
    edits.push((await server.waitFor(file, word)) - before);
  }
  await server.stop();
  return { cold, edits, edit: edits.toSorted((a, b) => a - b)[edits.length >> 1]! };
}

const subjects = [
  ...positionals.map(describeFieldbook),
  ...(values.zensical ? [describeZensical(values.zensical)] : []),
];
let smallest: number | undefined;
for (const pageCount of values.pages.split(",").map(Number)) {
  let ours: Awaited<ReturnType<typeof measure>> | undefined;
  for (const [index, subject] of subjects.entries()) {
    const result = await measure(subject, pageCount, join(root, `site-${pageCount}-${index}`));
    ours ??= result;
    smallest ??= result.edit;
    const ratios =
      index === 0
        ? `${(result.edit / smallest).toFixed(2)} times the smallest site's edit`
        : `our ratios are ${(ours.cold / result.cold).toFixed(2)} cold and ${(ours.edit / result.edit).toFixed(3)} per edit`;
    const all = result.edits.map((seconds) => seconds.toFixed(2)).join(", ");
    process.stdout.write(
      `${subject.name}, ${pageCount} pages: cold ${result.cold.toFixed(1)} s, median edit ${result.edit.toFixed(2)} s (${all}); ${ratios} (load average ${loadavg()[0]!.toFixed(1)})\n`,
    );
  }
}
fs.rmSync(root, { recursive: true });
