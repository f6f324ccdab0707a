import { expect, it } from "vitest";
import { buildRepositoryLinks, readRepositoryUrl } from "./repository-links.ts";

const environment = {
  FIELDBOOK_REPOSITORY_URL: "https://git.example.org/team/book.git",
  FIELDBOOK_URL: "https://example.org/handbook/",
};

it.each([
  ["glossary", "book/glossary.yaml"],
  ["on-call/a-zone-is-gone", "book/drills/a-zone-is-gone.drill.yaml"],
  ["lab/raft", "packages/simulation/systems/src/raft"],
  ["versions/operate/queues", "book/operate/queues.md"],
  ["index", "packages/site/src/build/pages/home-page.ts"],
])("links %s to %s", (id, file) => {
  const links = buildRepositoryLinks({ id, title: "" }, environment);
  expect(links?.source).toBe(`https://git.example.org/team/book/blob/HEAD/${file}`);
});

it("prefills an issue with the page's title, URL, and source", () => {
  const page = { id: "a/b", title: "Q&A #1", chapter: { file: "book/a/b.md" } };
  const { searchParams } = new URL(buildRepositoryLinks(page, environment)!.issue);
  expect(searchParams.get("title")).toBe('Feedback on "Q&A #1"');
  expect(searchParams.get("body")).toContain("Page: https://example.org/handbook/a/b/\nSource: book/a/b.md");
  const onGitLab = buildRepositoryLinks(page, { FIELDBOOK_REPOSITORY_URL: "https://gitlab.example.org/a/b" });
  expect(onGitLab?.issue).toContain("/a/b/-/issues/new?issue%5Btitle%5D=");
  expect(buildRepositoryLinks(page, {})).toBeUndefined();
});

it.each(["git@example.org:a/b.git", "https://token@example.org/a/b", "https://example.org/a?b"])(
  "rejects %s",
  (url) => {
    expect(() => readRepositoryUrl({ FIELDBOOK_REPOSITORY_URL: url })).toThrow(/^FIELDBOOK_REPOSITORY_URL: expected/);
  },
);
