import { expect, test } from "vitest";
import { formatReviewTasks } from "./review-tasks.ts";

test("copies a review as tasks, checking only the answered items that are no longer open", () => {
  const text = formatReviewTasks(" shop\n", "2026-12-21", [
    { description: "One owner.", answer: "yes", note: "Team Checkout", day: "2026-12-01" },
    { description: "An on-call rotation.", answer: "no", note: "Ana", day: "2027-01-10" },
    { description: "A backup restored.", answer: "none", note: "It has no data", day: "" },
    { description: "A runbook.", answer: "", note: "", day: "" },
  ]);
  expect(text).toBe(`# Production readiness review, shop, 2026-12-21

- [x] One owner. Yes, Team Checkout, 2026-12-01
- [ ] An on-call rotation. No, Ana, 2027-01-10
- [x] A backup restored. Does not apply, It has no data
- [ ] A runbook. Not answered yet
`);
});
