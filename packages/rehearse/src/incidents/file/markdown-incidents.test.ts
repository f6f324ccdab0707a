import { listVariations } from "@fieldbook/content/incident-file";
import { describe, expect, it } from "vitest";
import { findSyntaxErrors } from "../../blocks/syntax-errors.ts";
import { formatBriefing } from "../../screens/briefing.ts";
import { doesNothing } from "../../testing/control.ts";
import { loadControls } from "../../testing/results.ts";
import { incidents } from "../stock/index.ts";
import { listMarkdownIncidents } from "./markdown-incidents.ts";

describe.for(listMarkdownIncidents())("$name", (incident) => {
  const { file } = incident;
  const variations = listVariations(file);

  it("can be played by its name", () => {
    expect(findSyntaxErrors(file)).toEqual([]);
    expect(incidents.map(({ name }) => name)).not.toContain(incident.name);
  });

  it("has variations, each with three hints that end in its own fix, and its own cause", () => {
    expect(variations.length).toBeGreaterThan(1);
    expect(variations.map(({ hints }) => hints.length)).toEqual(variations.map(() => 3));
    const fixes = variations.map(({ hints }) => hints.at(-1)!.commands.join("\n"));
    expect(new Set(fixes.filter((fix) => fix !== "")).size).toBe(variations.length);
    expect(new Set(variations.map(({ whatHappened }) => whatHappened)).size).toBe(variations.length);
  });

  it("doesn't name a variation in its briefing or its files", () => {
    const files = (file.files ?? []).map(({ path, base64 }) => `${path}\n${atob(base64)}`);
    const visible = [formatBriefing(incident), ...files].join("\n");
    expect(variations.filter(({ variation }) => visible.includes(variation!))).toEqual([]);
  });

  it("has controls that pass, fail, and do nothing in every variation", async () => {
    const controls = await loadControls(incident);
    for (const { variation } of variations) {
      const kinds = controls
        .filter(({ complication }) => complication === variation)
        .map((control) => (doesNothing(control) ? "nothing" : control.fails.length === 0 ? "passes" : "fails"));
      expect(new Set(kinds), variation).toEqual(new Set(["nothing", "passes", "fails"]));
    }
  });
});
