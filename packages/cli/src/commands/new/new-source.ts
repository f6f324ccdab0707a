import { ContentError, levels, parseSources, sourceTypes, topics } from "@fieldbook/content";
import { decodeText } from "@fieldbook/input/decode-text";
import { readFileSync } from "node:fs";
import { Document, isMap } from "yaml";
import { readTextFile } from "../../files.ts";
import { UserError } from "../../terminal.ts";
import { parseDoi, normalizeWork } from "./normalize-work.ts";
import type { Work } from "./normalize-work.ts";

export interface SourceOptions {
  readonly bibtex?: string;
  readonly csl?: string;
  readonly type?: string;
  readonly author?: readonly string[];
  readonly title?: string;
  readonly container?: string;
  readonly publisher?: string;
  readonly year?: string;
  readonly doi?: string;
  readonly url?: string;
  readonly topic: string;
  readonly level: string;
}

const readInput = (path: string): string =>
  path === "-" ? decodeText(readFileSync(0), "Standard input") : readTextFile(path);

/**
 * Reads one work from a file, from options, or both. Options take precedence.
 *
 * @throws UserError if the file can't be read or doesn't contain exactly one work.
 */
export async function readWork(options: SourceOptions): Promise<Work> {
  const { bibtex, csl } = options;
  const overrides = buildWorkFromOptions(options);
  if (bibtex !== undefined)
    return { ...requireSingleWork(await readBibtex(readInput(bibtex), bibtex), bibtex), ...overrides };
  if (csl !== undefined) return { ...requireSingleWork(readCsl(readInput(csl), csl), csl), ...overrides };
  const type = options.doi === undefined ? "webpage" : "article-journal";
  return normalizeWork({ type, ...overrides });
}

function buildWorkFromOptions({ type, author, title, container, publisher, year, doi, url }: SourceOptions): Work {
  const fields = {
    type,
    author: author?.map(readName),
    title,
    "container-title": container,
    publisher,
    issued: year === undefined ? undefined : { "date-parts": [[Number(year)]] },
    DOI: parseDoi(doi),
    URL: url,
  };
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}

function readName(name: string): Work {
  const [family = "", given] = name.split(",").map((part) => part.trim());
  return given === undefined ? { literal: family } : { given, family };
}

async function readBibtex(text: string, path: string): Promise<readonly Work[]> {
  // Loaded on demand. The second module registers the format with the first.
  const { Cite } = await import("@citation-js/core");
  await import("@citation-js/plugin-bibtex");
  try {
    // The library drops a preprint's number, which may be the only way to locate it.
    const eprint = /\beprint\s*=\s*["{]*(?:arxiv:)?([^"{},\s]+)/i.exec(text)?.[1];
    return new Cite(text).data.map((work: Work) =>
      eprint === undefined || !/arxiv/i.test(text) ? work : { ...work, number: `arXiv:${eprint}` },
    );
  } catch (error) {
    const reason = error instanceof Error ? (error.message.split("\n")[0] ?? "") : String(error);
    throw new UserError(`${path} isn't BibTeX: ${reason}.`);
  }
}

function readCsl(text: string, path: string): readonly Work[] {
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch (error) {
    throw new UserError(`${path} isn't JSON: ${error instanceof Error ? error.message : String(error)}.`);
  }
  const works: readonly unknown[] = Array.isArray(data) ? data : [data];
  const isWork = (work: unknown): work is Work => typeof work === "object" && work !== null && !Array.isArray(work);
  if (works.every(isWork)) return works;
  throw new UserError(`${path} isn't CSL-JSON: expected a work object or a list of them.`);
}

function requireSingleWork(works: readonly Work[], path: string): Work {
  const [work, ...others] = works;
  if (work !== undefined && others.length === 0) return normalizeWork(work);
  throw new UserError(`${path} has ${works.length} works. Add them one at a time, each with its key.`);
}

export interface SourceContext {
  readonly topic: string;
  readonly level: string;
  /** YYYY-MM-DD. */
  readonly today: string;
  /** The current contents of `sources.yaml`. */
  readonly sources: string;
}

/**
 * Returns `sources.yaml` with the work appended.
 *
 * @throws UserError if the key is taken or the work already exists under another key.
 * @throws ContentError if the entry is invalid.
 */
export function draftSourceFile(key: string, work: Work, { topic, level, today, sources }: SourceContext): string {
  if (!/^[a-z0-9]+(-[a-z0-9]+)*$/.test(key)) {
    throw new UserError(`A key must be lowercase, with hyphens between words, such as ongaro-2014; got "${key}".`);
  }
  const existing = parseSources(sources, "book/sources.yaml");
  if (existing.has(key)) throw new UserError(`Source "${key}" already exists. Choose another key.`);
  const normalizeTitle = (text: unknown): string =>
    String(text)
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}]+/gu, " ")
      .trim();
  const duplicate = [...existing.values()].find(
    ({ entry }) =>
      (work["DOI"] !== undefined && entry.DOI === work["DOI"]) ||
      normalizeTitle(entry.title) === normalizeTitle(work["title"]),
  );
  if (duplicate !== undefined)
    throw new UserError(`This source already exists as "${duplicate.key}": ${duplicate.title}. Cite that one.`);
  const fields = { ...work };
  // The URL can be derived from the DOI.
  if (fields["DOI"] !== undefined) delete fields["URL"];
  const document = new Document({ [key]: { ...fields, checked: today, topic, level } });
  const entry = document.get(key);
  if (isMap(entry)) {
    const issued = entry.get("issued", true);
    if (isMap(issued)) issued.flow = true;
  }
  const text = `${sources.trimEnd()}\n${document.toString({ lineWidth: 0 })}`;
  try {
    parseSources(text, "book/sources.yaml");
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const names = `Types: ${sourceTypes.join(", ")}. Topics: ${topics.join(", ")}. Levels: ${levels.join(", ")}.`;
    // Omit the line number, which refers to a file that was never written.
    const reason = error instanceof ContentError ? error.problem : error.message;
    throw new UserError(`The source is incomplete; nothing was written. ${reason}\n${names}`);
  }
  return text;
}
