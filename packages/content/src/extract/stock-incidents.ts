/** Reads the handbook's incidents that are written in Markdown, as a team's are. These names can change in any release. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { loadIncidentFile } from "./incident-file.ts";
import type { IncidentFile } from "./incident-file.ts";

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
