import { listSearchEntries, SectionSearch } from "@fieldbook/content/internal";
import { buildMarkdownPages, readManuals, readSiteBook } from "@fieldbook/site/internal";
import { expect, it } from "vitest";

const entries = listSearchEntries(buildMarkdownPages(await readSiteBook(), readManuals()));
const answers = entries.filter(({ lead }) => lead !== undefined);

it("every answer and runbook has at least six questions in book/questions.yaml", () => {
  expect(answers).not.toEqual([]);
  expect(answers.filter(({ questions = [] }) => questions.length < 6).map(({ id }) => id)).toEqual([]);
});

it("every listed error puts its answer first, alone, in quotes, or in a log line", () => {
  const search = new SectionSearch().add(entries);
  const pastes = answers.flatMap(({ id, errors = [] }) =>
    errors.flatMap((error) => {
      const message = error.replaceAll(/<[\w -]+>/g, "orders_42");
      const logLine = `2026-03-04 05:06:07.890 UTC [4242] db-2 ERROR: ${message} request="GET /cart"`;
      return [error, `"${message}"`, logLine].map((query) => ({ id, query }));
    }),
  );
  expect(pastes).not.toEqual([]);
  expect(pastes.filter(({ id, query }) => search.search(query)[0]?.entry.id !== id)).toEqual([]);
});
