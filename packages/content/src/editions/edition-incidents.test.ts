import { expect, it, onTestFinished, vi } from "vitest";
import { EditionDir } from "./edition-dir.ts";
import { listIncidentPages } from "./edition-incidents.ts";
import { paths, useEdition, writeEdition } from "./edition.fixture.ts";

useEdition();

const incident = "## Alert\n\nDown.\n\n~~~sh fault\ntrue\n~~~\n";

it("only reads the privacy settings of incidents", () => {
  writeEdition("", {
    "pages/draft.md": `---\ndraft: true\n---\n${incident}`,
    "pages/notes/plain.md": "# No fault here\n",
    "pages/outage.md": incident,
    "pages/secret/.meta.yml": "private: true\n",
    "pages/secret/outage.md": incident,
  });
  const read = vi.spyOn(EditionDir.prototype, "read");
  onTestFinished(() => read.mockRestore());
  expect(listIncidentPages(paths.dir).map(({ file, isPublished }) => [file, isPublished])).toEqual([
    ["pages/draft.md", false],
    ["pages/outage.md", true],
    ["pages/secret/outage.md", false],
  ]);
  expect(read).not.toHaveBeenCalledWith("pages/notes/plain.md");
});
