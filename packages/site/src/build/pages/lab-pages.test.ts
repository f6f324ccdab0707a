import { findLesson, findPurpose, findSystem } from "@fieldbook/lab";
import { describe, expect, it } from "vitest";
import { escapeHtml } from "../html.ts";
import { renderCounterexample, findShortestFailingRun, buildSystemPage } from "./lab-pages.ts";

/** The pages are similar and slow to build, so only a few are tested. */
const systemIds = ["raft", "two-phase-commit", "saga", "swim"];
const pages = new Map(systemIds.map((id) => [id, buildSystemPage(findSystem(id), "code").html]));
const getPage = (id: string): string => pages.get(id)!;

describe("the lab pages", () => {
  it.each(systemIds)("describe %s without JavaScript", (id) => {
    const html = getPage(id);
    const system = findSystem(id);
    expect(html).toContain(escapeHtml(findPurpose(id).use.slice(1)));
    expect(html).toContain(escapeHtml(system.source));
    expect(html).toContain(escapeHtml(system.leavesOut));
    for (const { id: property, description } of system.properties) {
      expect(html).toContain(`<strong>${property}</strong>: ${escapeHtml(description)}`);
    }
    for (const { id: mutant, description, seen } of system.mutants) {
      expect(html).toContain(`<strong>${mutant}</strong>: ${escapeHtml(description)} Background: ${escapeHtml(seen)}`);
    }
  });

  it.each(systemIds)("show a run of %s and a mutant's failing run", (id) => {
    const html = getPage(id);
    const system = findSystem(id);
    expect(html.split('data-figure="space-time"')).toHaveLength(3);
    const [, operationCount] = /An example run of (\d+) operations/.exec(html)!;
    expect(html).toContain(`<p class="figure-description">${escapeHtml(system.title)}: ${operationCount} operations, `);
    expect(html).toContain('<h2 id="caught">');
    expect(html).toContain("<strong>violated</strong>");
    expect(html).not.toMatch(/undefined|NaN|Infinity|\[object/);
  });

  it("have unique IDs", () => {
    for (const html of pages.values()) {
      const ids = [...html.matchAll(/ id="([^"]+)"/g)].map((match) => match[1]);
      expect(new Set(ids).size).toBe(ids.length);
    }
  });
});

describe("the mutant that a page shows", () => {
  const system = findSystem("raft");
  const result = findShortestFailingRun(system, findLesson("raft")!)!;

  it("causes a violation, and the correct system doesn't", () => {
    const { property, plan, seed } = result;
    expect(system.properties.find(({ id }) => id === property)).toMatchObject({ kind: "outcome" });
    const { mutant, ...correct } = plan;
    expect(mutant).toBeDefined();
    expect(system.run(correct, seed).verdict).toBe("holds");
  });

  it("is described with its faults and the control", () => {
    const html = renderCounterexample(system, result);
    expect(html).toContain(`<strong>${result.plan.mutant!}</strong>`);
    expect(html).toMatch(/Faults: partition n\d/);
    expect(html).toContain("The correct system with the same faults and requests: <strong>holds</strong>");
  });
});
