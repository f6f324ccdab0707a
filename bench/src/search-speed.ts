// Compares the cost of a first search in the browser with an earlier release's and Zensical's. See ../README.md.
//
// It builds a static site with each program. For each query, it starts a new Chromium, opens search, pastes the query,
// and waits for the first result.
import { mkdirSync } from "node:fs";
import { loadavg } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { summarize } from "./measure.ts";
import { buildFieldbook, buildZensical } from "./search-sites.ts";
import { measureSearch } from "./search-visit.ts";
import type { SearchCost, SearchSite } from "./search-visit.ts";

/** Each takes a different path through the search: a phrase, words, a question, an acronym, and an unfinished word. */
const defaultQueries = ["pull request size", "secrets rotation", "how to run a retrospective", "TDD", "observab"];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    from: { type: "string" },
    sites: { type: "string" },
    zensical: { type: "string", default: "zensical" },
    pages: { type: "string", multiple: true, default: ["246", "2431"] },
    query: { type: "string", multiple: true, default: defaultQueries },
  },
});
const pageCounts = values.pages.map(Number);
const areCountsValid = pageCounts.every((count) => Number.isInteger(count) && count > 0);
if (positionals.length !== 2 || values.from === undefined || values.sites === undefined || !areCountsValid) {
  process.stderr.write(
    "Usage: node bench/src/search-speed.ts CLI OLD_CLI --from MARKDOWN_DIR --sites DIR [--zensical PATH] [--pages N]... [--query TEXT]...\n" +
      "It keeps the sites that it builds in DIR. Delete one to have it built again.\n",
  );
  process.exit(2);
}
const [from, sitesDir] = [resolve(values.from), resolve(values.sites)];
mkdirSync(sitesDir, { recursive: true });

const fieldbook = { page: "/about/", button: "[data-search-open]", field: "input", result: ".search-results li" };
const zensical = { page: "/", button: ".md-search__button", field: "[role=combobox]", result: "[role=option]" };

function buildSites(pageCount: number): Record<"current" | "old" | "zensical", SearchSite> {
  const corpus = { from, pageCount };
  const locate = (name: string): string => join(sitesDir, `${name}-${pageCount}`);
  const program = values.zensical.includes("/") ? resolve(values.zensical) : values.zensical;
  return {
    current: { ...fieldbook, dir: buildFieldbook(locate("current"), resolve(positionals[0]!), corpus) },
    old: { ...fieldbook, dir: buildFieldbook(locate("old"), resolve(positionals[1]!), corpus) },
    zensical: { ...zensical, dir: buildZensical(locate("zensical"), program, corpus) },
  };
}

type Round = Record<keyof ReturnType<typeof buildSites>, SearchCost>;

const comparisons = [
  { label: "CPU ms", metric: "cpuMs", peer: "old", target: undefined },
  { label: "CPU ms", metric: "cpuMs", peer: "zensical", target: 0.5 },
  { label: "Download kB", metric: "kilobytes", peer: "old", target: undefined },
  { label: "Download kB", metric: "kilobytes", peer: "zensical", target: undefined },
  { label: "Main thread ms", metric: "mainThreadMs", peer: "old", target: undefined },
  { label: "Main thread ms", metric: "mainThreadMs", peer: "zensical", target: undefined },
] as const;

/** Prints the medians, and the median and range of the queries' ratios. */
function report(rounds: readonly Round[]): void {
  for (const { label, metric, peer, target } of comparisons) {
    const getMedian = (name: keyof Round) => summarize(rounds.map((round) => round[name][metric])).median.toFixed(0);
    const { median, min, max } = summarize(rounds.map((round) => round.current[metric] / round[peer][metric]));
    const isMissed = target !== undefined && median > target;
    const verdict = target === undefined ? "" : `, target ${target} ${isMissed ? "missed" : "met"}`;
    const ratio = `ratio ${median.toFixed(2)} (${min.toFixed(2)} to ${max.toFixed(2)})`;
    process.stdout.write(
      `${label}: ${getMedian("current")} against ${getMedian(peer)} (${peer}), ${ratio}${verdict}\n`,
    );
    if (isMissed) process.exitCode = 1;
  }
}

for (const pageCount of pageCounts) {
  const sites = Object.entries(buildSites(pageCount));
  process.stdout.write(`\n${pageCount} pages. Load average: ${loadavg()[0]!.toFixed(1)}\n`);
  const rounds: Round[] = [];
  for (const [index, query] of values.query.entries()) {
    const costs: [string, SearchCost][] = [];
    // Alternating the order spreads any drift on the machine over all three.
    for (const [name, site] of index % 2 === 0 ? sites : sites.toReversed())
      costs.push([name, await measureSearch(site, query)]);
    rounds.push(Object.fromEntries(costs) as Round);
  }
  report(rounds);
}
