/** Reads the handbook's incidents that are written in Markdown, as a team's are. These names can change in any release. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { reuse } from "../reuse.ts";
import { listVariations, loadIncidentFile, parseIncidentFile } from "./incident-file.ts";
import type { IncidentFile, TextBlock } from "./incident-file.ts";
import type { Difficulty } from "./runbook-steps.ts";

/** Its `files=` directory is next to it. */
export const locateStockIncident = (bookDir: string, name: string): string => join(bookDir, "rehearsals", `${name}.md`);

/** Lists their names, in alphabetical order. */
export function listStockIncidentFiles(bookDir: string): readonly string[] {
  const dir = join(bookDir, "rehearsals");
  const files = existsSync(dir) ? readdirSync(dir).filter((file) => file.endsWith(".md")) : [];
  return files.map((file) => basename(file, ".md")).toSorted();
}

/** @param name One of the names from `listStockIncidentFiles`. */
export function loadStockIncident(bookDir: string, name: string): IncidentFile {
  const path = locateStockIncident(bookDir, name);
  return { ...loadIncidentFile(readFileSync(path, "utf8"), name, path), page: { name, key: name }, isStock: true };
}

/** The parts of a stock incident that a player may see before a game. */
export interface StockIncidentCard {
  readonly name: string;
  readonly title: string;
  readonly alert: string;
  readonly briefing: readonly TextBlock[];
  readonly difficulty: Difficulty | undefined;
  readonly variations: number;
  /** The ID of the chapter that has its lesson. */
  readonly chapter: string | undefined;
  /** The hosts that `--fetch` downloads its archives from. */
  readonly archiveHosts: readonly string[];
}

/** Unlike `loadStockIncident`, this doesn't read the `files=` directory. */
export function readStockIncidentCard(bookDir: string, name: string): StockIncidentCard {
  const markdown = readFileSync(locateStockIncident(bookDir, name), "utf8");
  return reuse("book", ["stock incident", name, markdown], () => {
    const file = parseIncidentFile(markdown, `book/rehearsals/${name}.md`);
    const { title, alert, briefing = [], difficulty, lesson } = file;
    const archives = file.on === "ours" ? (file.archives ?? []) : [];
    return {
      name,
      title,
      alert,
      briefing,
      difficulty,
      variations: listVariations(file).length,
      chapter: lesson?.split("#")[0],
      archiveHosts: [...new Set(archives.map(({ url }) => new URL(url).host))],
    };
  });
}
