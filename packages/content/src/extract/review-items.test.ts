import { expect, test } from "vitest";
import { extractReviewItems } from "./review-items.ts";
import { parseFixture, readFixture } from "../small-book.fixture.ts";

const list = `
## Requirements

Text before the first subheading is ignored.

### Who

- **One owner.** Shared ownership means no ownership :cite[§3]{key="treynor-2017"}.
- Not a review item.
- **A [runbook](https://example.org/) for each alert.** It says
  what to check.

### Nothing yet

## How to use it

- **Not an item.** This is advice.
`;

test("extracts the bold lead-ins under a review's heading, with their reasons", () => {
  const chapter = parseFixture(`${readFixture("operate/series.md").trimEnd()}\n${list}`);
  expect(extractReviewItems(chapter, "requirements")).toEqual([
    {
      id: "who",
      title: "Who",
      items: [
        { description: "One owner.", reason: "Shared ownership means no ownership." },
        { description: "A runbook for each alert.", reason: "It says what to check." },
      ],
    },
  ]);
  expect(extractReviewItems(chapter, "no-such-heading")).toEqual([]);
});
