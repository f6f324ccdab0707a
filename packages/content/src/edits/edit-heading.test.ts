import { expect, it } from "vitest";
import {
  assemble,
  editBase,
  findChapter,
  paths,
  useEdition,
  write,
  writeEdition,
} from "../editions/edition.fixture.ts";
import { editHeading, findMovedHeading } from "./edit-heading.ts";
import { findQuotes } from "./find-quotes.ts";

useEdition();

/** Publishes an edition's answer, and returns the moved headings on its page. */
function publish(file: string, text: string): readonly string[] {
  writeEdition("", { [file]: text });
  return findChapter(assemble(), "operate/series")!.blocks.flatMap((block) => findMovedHeading(block) ?? []);
}

const correct = (text: string, heading: string): string =>
  editHeading(text, heading, findQuotes(heading, "nodes")[0]!, "hosts").after;

const body = "**Count nodes.** Use five nodes.\n";

it.each([
  ["a question", "how-many", "# How many nodes?\n\n", "How many nodes?"],
  ["a title that becomes a subheading", "how-many", "# Our `nodes`\n\n", "Our nodes"],
  ["an underlined title", "how-many", "\uFEFFHow many nodes?\r\n===\r\n\r\n", "How many nodes?"],
  ["a title in the front matter", "how-many", '---\ntitle: "How many nodes?"\nerrors: [a]\n---\n', "How many nodes?"],
  ["a title in both", "how-many", '---\ntitle: "Which nodes?"\n---\n\n## Which nodes?\n\n', "Which nodes?"],
  ["the title of an answer that was merged away", "how-few", "# How few nodes?\n\n", "How few nodes?"],
])("corrects %s, and nothing below it", (_, slug, top, heading) => {
  editBase("operate/series.md", "## Limits", '## In production\n\n::answer{id="how-many"}\n\n## Limits');
  const frontMatter = "title: How many?\ntopic: databases\nmerged:\n  - operate/series#how-few";
  write("answers/how-many.md", `---\n${frontMatter}\n---\n\nUse three.\n`, paths.book);
  const file = `answers/${slug}.md`;
  expect(publish(file, top + body)).toContain(heading);
  const after = correct(top + body, heading);
  expect(after).toBe(top.replaceAll("nodes", "hosts") + body);
  expect(publish(file, after)).toContain(heading.replace("nodes", "hosts"));
});

it.each([
  ["# Our nodes\n\n## Our nodes\n", "more than once"],
  ["Our nodes\n", "isn't written in the file"],
])("doesn't guess where the heading is in %j", (text, problem) => {
  expect(() => correct(text, "Our nodes")).toThrow(problem);
});
