import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { workerData } from "node:worker_threads";
import type { MessagePort } from "node:worker_threads";
import { ContentError } from "../content-error.ts";
import { parseAnswerFile } from "./answer-file.ts";
import { splitFrontMatter } from "./front-matter.ts";
import { readMarkdown } from "./markdown.ts";
import { useTreeStore } from "./tree-store.ts";

const { bookDir, port } = workerData as { bookDir: string; port: MessagePort };

useTreeStore((key, parse) => {
  const tree = parse();
  port.postMessage([key, tree]);
  return tree;
});

const files = readdirSync(bookDir, { recursive: true, encoding: "utf8" });
for (const file of files.filter((path) => /^(?!rehearsals\/)[^/]+\/[^/]+\.md$/.test(path))) {
  try {
    const text = readFileSync(join(bookDir, file), "utf8");
    readMarkdown(file.startsWith("answers/") ? parseAnswerFile(text, file).section : splitFrontMatter(text, file).body);
  } catch (error) {
    // The main thread reports it when it reaches this chapter.
    if (!(error instanceof ContentError)) throw error;
  }
}
