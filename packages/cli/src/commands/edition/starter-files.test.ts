import { parseIncidentFile } from "@fieldbook/content/incident-file";
import { expect, it } from "vitest";
import { starterFiles } from "./starter-files.ts";

it("has a postmortem that can be played", () => {
  const path = "pages/postmortems/playable.md";
  const { alert, hints, whatHappened } = parseIncidentFile(starterFiles[path]!, path);
  expect([alert, hints.length, whatHappened]).toEqual([
    expect.stringContaining("Checkout is timing out"),
    2,
    expect.stringContaining("report"),
  ]);
});

it.each([
  "pages/README.md",
  "pages/postmortems/playable.md",
  "pages/postmortems/playable-runbook.md",
  "pages/postmortems/example-executive.md",
])("marks %s as a placeholder, for a team's wiki", (path) => {
  expect(starterFiles[path]!.split("---\n")[1]).toMatch(/^placeholder: true /mu);
});

it("has a front page that doesn't link to the examples, so that deleting them breaks no link", () => {
  expect(starterFiles["pages/README.md"]!.match(/(?<=\]\()[^)]+/gu)).toEqual([
    "/practice/",
    "/docs/guides/rehearse-your-own/",
  ]);
});
