import { expect, it } from "vitest";
import { parseId, readSection } from "../../../packages/cli/src/commands/docs/look-up.ts";
import { readOwnDocs } from "../../../packages/cli/src/commands/docs/own-docs.ts";
import { isUserError } from "../../../packages/cli/src/terminal.ts";
import anchorsByPage from "./docs-ids.json" with { type: "json" };

const docs = await readOwnDocs();

function printsSection(input: string): boolean {
  // Without an ID, `docs` would search for the words instead, and exit with 0.
  const id = parseId(docs, input);
  try {
    return id !== undefined && /^#+ /m.test(readSection(docs, id));
  } catch (error) {
    if (isUserError(error)) return false;
    throw error;
  }
}

// To fix a chapter's ID, use `formerly` or `moved`. For a manual's, put `<!-- Renamed: OLD NEW -->` on its page.
it("prints every page and section that any release's docs listed", { timeout: 290_000 }, () => {
  const ids = Object.entries(anchorsByPage).flatMap(([page, anchors]) => [
    page,
    ...(anchors.match(/\S+/g) ?? []).map((anchor) => `${page}#${anchor}`),
  ]);
  expect(ids.length).toBeGreaterThan(2_000);
  expect(printsSection("physics/replication#no-such-section")).toBe(false);
  expect(ids.filter((id) => !printsSection(id))).toEqual([]);
});
