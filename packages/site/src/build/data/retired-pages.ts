/** The lookup tables that answers replaced. Links to them and their rows still work. */
import { bookDir } from "@fieldbook/book/dir";
import { splitMarkdown, unsearchedMark } from "@fieldbook/content/browser";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { SiteBook } from "./site-book.ts";

/** Targets are page IDs with an optional anchor. */
interface RetiredPage {
  readonly id: string;
  readonly title: string;
  readonly target: string;
  readonly rows: readonly { readonly heading: string; readonly anchor: string; readonly target: string }[];
}

/** Each page's row headings, by the section that covers them now. */
type RetiredFile = Record<string, { title: string; target: string; rows: Record<string, string[]> }>;

/** Follows a renamed heading. If an edition has removed the section, its chapter or the list of answers stands in. */
function resolveTarget({ parts }: SiteBook, target: string): string {
  const [page, anchor = ""] = target.split("#");
  const chapter = parts.flatMap((part) => part.chapters).find(({ id }) => id === page);
  if (chapter === undefined) return "answers";
  const current = chapter.blocks.some(({ id }) => id === anchor) ? anchor : chapter.formerIds.get(anchor);
  return current === undefined ? chapter.id : `${chapter.id}#${current}`;
}

export function listRetiredPages(book: SiteBook): readonly RetiredPage[] {
  const file = JSON.parse(readFileSync(join(bookDir, "retired-pages.json"), "utf8")) as RetiredFile;
  return Object.entries(file).map(([id, { title, target, rows }]) => ({
    id,
    title,
    target: resolveTarget(book, target),
    rows: Object.entries(rows).flatMap(([section, headings]) =>
      headings.map((heading) => ({
        heading,
        anchor: splitMarkdown(id, `## ${heading}`)[1]!.id.slice(id.length + 1),
        target: resolveTarget(book, section),
      })),
    ),
  }));
}

const formatPointer = (target: string): string => `See [${target}](${target.replace(/#|$/, ".md$&")}).`;

export const formatRetiredMarkdown = ({ title, target, rows }: RetiredPage): string =>
  [
    `# ${title}`,
    `This page has moved. ${formatPointer(target)}`,
    ...rows.flatMap((row) => [`## ${row.heading}`, formatPointer(row.target)]),
    unsearchedMark,
  ].join("\n\n");
