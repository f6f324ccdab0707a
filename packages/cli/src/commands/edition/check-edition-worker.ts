// Checks the edition that's given as the argument, and prints a `CheckReport` as JSON.
import { formatWarning } from "@fieldbook/content";
import { formatNotices } from "@fieldbook/content/browser";
import { isUserError } from "@fieldbook/kernel";
import { pluralize } from "@fieldbook/kernel/internal";
import { buildMarkdownPages, getBookTitle, readManuals } from "@fieldbook/site/book-text";
import { listPageWarnings, readSiteBook } from "@fieldbook/site/static";
import type { CheckReport } from "./check-edition.ts";
import { checkIncidents } from "./check-incidents.ts";

async function check(dir: string): Promise<CheckReport> {
  const book = await readSiteBook(dir);
  const incidents = checkIncidents(dir, () => ({
    title: getBookTitle(book),
    pages: buildMarkdownPages(book, readManuals()),
  }));
  const warnings = [...listPageWarnings(book), ...incidents.warnings];
  const own = book.parts.flatMap((part) => part.chapters).filter(({ isEditionPage }) => isEditionPage);
  const text = [
    formatNotices(book.edition),
    formatNotices(incidents),
    ...warnings.map((warning) => `${formatWarning(warning)}\n`),
    `${pluralize(own.length + book.pages.length, "page")}, ${pluralize(warnings.length, "warning")}.\n`,
  ].join("");
  return { text, hasWarnings: warnings.length > 0 };
}

try {
  process.stdout.write(JSON.stringify(await check(process.argv[2]!)));
} catch (error) {
  if (!isUserError(error)) throw error;
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}
