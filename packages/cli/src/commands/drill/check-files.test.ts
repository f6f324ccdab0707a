import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { checkFiles } from "./check-files.ts";

const action = (id: string, does: string): string =>
  `  ${id}: { name: ${id}, done: Done, means: It may help., takes: 1 min, does: [${does}], because: It just does. }`;

const drill = `
drill: The shop is down.
graph: shop.yaml
customers: people
pagedAt: 2 min
ends: 12 min
faults:
  fault: { errors: shop, share: 100 %, at: 1 min, for: 1 h }
changes: []
actions:
${action("clean", "{ end: fault }")}
${action("move", "{ end: fault, after: 1 min }")}
${action("pray", "{ no-retries: shop }")}
question: { text: Why?, answers: [{ text: Dust, correct: true, reply: Right. }, { text: Rain, reply: No. }] }
story: There was dust.
whyTonight: It collected.
clue: { look: services, description: Everything is failing. }
leavesOut: Rain.
chapter: operate/on-call-incidents
`;

const graph = `
name: Shop
duration: 1 min
sources: { people: { arrivals: poisson 3/s, calls: shop } }
services: { shop: { instances: 1, concurrency: 4, steps: [{ work: 10 ms }] } }
`;

describe("fieldbook drill check", () => {
  let dir = "";
  let output = "";
  const print = (text: string): void => void (output += text);
  const terminal = { out: print, err: print, interactive: false };
  const check = (text: string, write = false): boolean => {
    writeFileSync(join(dir, "own.drill.yaml"), text);
    return checkFiles([join(dir, "own.drill.yaml")], { seeds: 2, write, json: false }, terminal);
  };

  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), "fieldbook-drill-"));
    writeFileSync(join(dir, "shop.yaml"), graph);
    output = "";
  });
  afterEach(() => rmSync(dir, { recursive: true }));

  it("accepts a fair drill that uses an external graph, and stores its outcomes", () => {
    expect(check(drill, true)).toBe(true);
    expect(output).toMatch(/✓ Fair: tried \d+ plans, with the same outcome for all 2 seeds/);
    const stored = JSON.parse(readFileSync(join(dir, "own.drill.json"), "utf8")) as { seeds: unknown };
    expect(stored.seeds).toEqual({ same: 2, all: 2 });
    output = "";
    check(drill);
    expect(output).not.toContain("--write");
    check(drill.replace("after: 1 min", "after: 2 min"));
    expect(output).toContain("own.drill.json is out of date. Regenerate it with --write.");
  });

  it("rejects a drill that can't be won, and suggests a fix", () => {
    expect(check(drill.replaceAll("end: fault", "no-retries: shop"))).toBe(false);
    expect(output).toContain("✕ No action or pair of actions resolves the incident. Add an action that does.");
  });
});
