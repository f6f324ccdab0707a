import { expect, it } from "vitest";
import { loadControls } from "../../testing/results.ts";
import { testControls } from "./markdown-incidents.fixture.ts";
import { listMarkdownIncidents } from "./markdown-incidents.ts";

// This one case covers a partition, the healing, and a false pass. The rest are nightly.
const incident = listMarkdownIncidents().find(({ name }) => name === "split-brain")!;
const controls = (await loadControls(incident)).filter(({ name }) => name === "promoting without fencing");

it("has its case", () => {
  expect(controls).toHaveLength(1);
});

testControls(incident, controls);
