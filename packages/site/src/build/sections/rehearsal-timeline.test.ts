import type { Timeline } from "@fieldbook/content/runbook-steps";
import { expect, it } from "vitest";
import { drawTimeline } from "./rehearsal-timeline.ts";

const outage: Timeline = {
  start: -10,
  bucketSeconds: 10,
  buckets: [
    [4, 0],
    [0, 2],
    [0, 1],
    [3, 0],
  ],
  failedRequests: 3,
  commands: [],
};

const draw = (changes: Partial<Timeline>): string => drawTimeline({ ...outage, ...changes }).toString();

it("draws successes above the line and failures below it, on one scale", () => {
  expect(draw({})).toContain('viewBox="0 -4 4 6"');
  expect(draw({})).toContain('fill="var(--accent)" d="M0 0V-4h1V0h1V0h1V-3h1V0Z"');
  expect(draw({})).toContain('fill="var(--loss)" d="M0 0V0h1V2h1V1h1V0h1V0Z"');
});

it("marks the page, each command, and the recovery at their times", () => {
  const html = draw({ recoveredAt: 20, commands: [{ at: 10, text: "status" }] });
  expect(html).toMatch(/x="25%"[^>]*>Paged</u);
  expect(html).toMatch(/x="50%"[^>]*>1</u);
  expect(html).toMatch(/x="75%"[^>]*>Recovered</u);
});

it.each([0.3, 1, 20])("doesn't present a script's %d seconds as a time to recover", (recoveredAt) => {
  const [caption] = draw({ recoveredAt }).split("</figcaption>");
  expect(caption).toContain("stopped failing after a script ran the fix");
  expect(caption).not.toMatch(/\d/u);
});

it("doesn't show a recovery that didn't happen", () => {
  expect(draw({})).toContain("still failing");
  expect(draw({})).not.toContain("Recovered");
});

it("draws a line for every command in a burst, and only the numbers that fit", () => {
  const html = draw({ commands: Array.from({ length: 50 }, () => ({ at: 10, text: "status" })) });
  expect(html.match(/<line x1="50%"/gu)).toHaveLength(50);
  expect(html.match(/(?<=<circle cx="50%" cy=")\d+/gu)).toEqual(["180", "204", "228", "252"]);
});
