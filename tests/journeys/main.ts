// npm run test:browsers: runs the reader's main journeys in Firefox and WebKit.
import { parseArgs } from "node:util";
import { repoPath } from "../../tools/shared/paths.mjs";
import { runCommand, UserError } from "../../tools/shared/user-error.mjs";
import { serveSite } from "../browser/serve-site.ts";
import { firefox } from "./firefox.ts";
import { journeys } from "./journeys.ts";
import { parseSiteUrl } from "./site-url.ts";
import { runBrowser } from "./run-browser.ts";
import type { BrowserResult } from "./run-browser.ts";
import { webkit } from "./webkit.ts";

const browsers = { firefox, webkit };
const names = [...Object.keys(browsers), ...Object.keys(journeys)];
const usage = `Usage: npm run test:browsers -- [--url URL] [NAME...]\nNames: ${names.join(", ")}`;

const print = (line: string): void => void process.stdout.write(`${line}\n`);

function parseCommandLine() {
  try {
    return parseArgs({ options: { url: { type: "string" } }, allowPositionals: true });
  } catch (error) {
    throw new UserError(`${(error as Error).message}\n${usage}`);
  }
}

/** Returns the entries that were named, or all of them if none was. */
function select<Value>(all: Readonly<Record<string, Value>>, named: readonly string[]): [string, Value][] {
  const selected = Object.entries(all).filter(([name]) => named.includes(name));
  return selected.length > 0 ? selected : Object.entries(all);
}

async function useRunningSite(text: string): Promise<{ url: string; close?: undefined }> {
  const url = parseSiteUrl(text);
  const response = await fetch(`${url}/`, { redirect: "manual" }).catch(() => undefined);
  if (response?.ok !== true) throw new UserError(`There's no site at ${url}. Run npm start, or leave out --url.`);
  await response.body?.cancel();
  return { url };
}

await runCommand(async () => {
  const { values, positionals } = parseCommandLine();
  const unknown = positionals.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new UserError(`Unknown browser or journey "${unknown}".\n${usage}`);
  const site = await (values.url === undefined ? serveSite() : useRunningSite(values.url));
  const screenshotDir = repoPath("node_modules", ".cache", "journeys");
  const options = { siteUrl: site.url, journeys: select(journeys, positionals), screenshotDir, print };
  const results: BrowserResult[] = [];
  try {
    for (const [, browser] of select(browsers, positionals)) results.push(await runBrowser(browser, options));
  } finally {
    await site.close?.();
  }
  print(`\n${results.map(({ summary }) => summary).join("\n")}`);
  return results.every(({ passed }) => passed) ? 0 : 1;
});
