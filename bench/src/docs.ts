// Compares the CPU time of `fieldbook docs` on a 200-page edition with a stock query, using an installed package.
import { execFile } from "node:child_process";
import { once } from "node:events";
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { loadavg, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs, promisify } from "node:util";
import { repoPath } from "../../tools/shared/paths.mjs";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { from: { type: "string", default: repoPath("book", "answers") } },
});
if (positionals.length !== 1)
  throw new Error("Usage: node bench/src/docs.ts node_modules/.bin/fieldbook [--from MARKDOWN_DIR]");
const [pageCount, rounds, target] = [200, 9, 1.5];
const dir = mkdtempSync(join(tmpdir(), "fieldbook-docs-bench-"));
process.on("exit", () => rmSync(dir, { recursive: true }));

/** Returns a command's user and system CPU seconds. */
async function measure(...args: readonly string[]): Promise<number> {
  const command = ["-c", '"$@" && times', "bash", process.execPath, resolve(positionals[0]!), ...args];
  const env = { PATH: process.env["PATH"], HOME: dir };
  const { stdout } = await promisify(execFile)("bash", command, { cwd: dir, env, maxBuffer: Infinity });
  if (stdout.startsWith("Warning: using a saved copy")) throw new Error(stdout);
  const times = [...stdout.matchAll(/(\d+)m([\d.]+)s/g)].slice(-2);
  return times.reduce((sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds), 0);
}

const corpus = globSync("**/*.md", { cwd: values.from }).toSorted();
const pages = Array.from({ length: pageCount }, (_, index) =>
  readFileSync(join(values.from, corpus[index % corpus.length]!), "utf8").replace(/^---\n.*?\n---\n/s, ""),
);
mkdirSync(join(dir, "ours", "pages"), { recursive: true });
writeFileSync(join(dir, "ours", "edition.yaml"), "title: Ours\nowner: Us\nbase: fieldbook\n");
for (const [index, text] of pages.entries()) writeFileSync(join(dir, "ours", "pages", `page-${index}.md`), text);
await measure("edition", "build", "ours", "-o", "site");

const host = createServer(({ headers }, response) => {
  if (headers["if-none-match"] === '"1"') response.writeHead(304).end();
  else response.writeHead(200, { ETag: '"1"' }).end(readFileSync(join(dir, "site", "docs.json")));
}).listen(0, "127.0.0.1");
await once(host, "listening");

const sources = Object.entries({
  Stock: [],
  "Edition directory": ["--from", "ours"],
  "Built site": ["--from", "site"],
  URL: ["--from", `http://127.0.0.1:${(host.address() as AddressInfo).port}`],
}).map(([label, flags]) => ({ label, flags, times: [] as number[] }));
// Alternating the sources spreads the machine's noise evenly. Round 0 makes the copies.
for (let round = 0; round <= rounds; round += 1) {
  for (const { flags, times } of sources)
    times.push(await measure("docs", ...flags, "how big should a connection pool be"));
}
host.close();

const getWarmMedian = ([, ...times]: readonly number[]): number => times.toSorted((a, b) => a - b)[rounds >> 1]!;
process.stdout.write(
  `${pageCount} pages, ${Math.round(pages.join("").length / 1000)} kB, load average ${loadavg()[0]!.toFixed(1)}\n`,
);
for (const { label, times } of sources) {
  const ratio = getWarmMedian(times) / getWarmMedian(sources[0]!.times);
  process.stdout.write(
    `${label}: first ${times[0]!.toFixed(2)}, then ${getWarmMedian(times).toFixed(2)} CPU-seconds, ${ratio.toFixed(2)} times stock (target: ${target})\n`,
  );
  if (ratio > target) process.exitCode = 1;
}
