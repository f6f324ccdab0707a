import { claims } from "@fieldbook/book";
import { bookDir } from "@fieldbook/book/dir";
import { assembleBook, snippetTests, computeTestDigest } from "@fieldbook/content";
import type { Chapter, SnippetTest, SnippetResult } from "@fieldbook/content";
import { runTrial, getToolVersion, tryAlerts } from "@fieldbook/test-servers";
import type { Trial } from "@fieldbook/test-servers";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { pathToFileURL } from "node:url";

export const chapters: readonly Chapter[] = assembleBook(bookDir, claims).parts.flatMap((part) => part.chapters);

/** Lists the tests referenced by the handbook's code blocks, in book order. */
export const listSnippetTests = (): readonly SnippetTest[] =>
  chapters.flatMap((chapter) => snippetTests(bookDir, chapter));

export async function loadTrial({ name, text, path }: SnippetTest): Promise<Trial> {
  if (path === undefined || !name.endsWith(".ts")) return tryAlerts(name, text);
  const { href } = pathToFileURL(path);
  const { default: trial } = (await import(href)) as { readonly default: Trial };
  return trial;
}

/** @throws Error that lists each failed scenario */
export async function testBlocks(test: SnippetTest): Promise<SnippetResult> {
  const trial = await loadTrial(test);
  const findings = await runTrial(trial, test.files);
  const versions = trial.tools.flatMap((tool) => getToolVersion(tool) ?? []);
  return { with: versions, on: new Date().toISOString().slice(0, 10), of: computeTestDigest(test), findings };
}

export function writeTestResult({ resultFile }: SnippetTest, result: SnippetResult): void {
  mkdirSync(dirname(resultFile), { recursive: true });
  writeFileSync(resultFile, `${JSON.stringify(result, null, 2)}\n`);
}
