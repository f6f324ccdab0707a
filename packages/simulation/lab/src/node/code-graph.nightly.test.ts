import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { afterAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { experiments } from "../experiments/index.ts";
import { CodeGraph } from "./code-graph.ts";
import { engineIdentity, experimentIdentities } from "./engine-identity.ts";
import { packages } from "./sources.ts";

const scratch = mkdtempSync(join(tmpdir(), "fieldbook-code-graph-"));
afterAll(() => rmSync(scratch, { recursive: true }));

function listReachable(files: Readonly<Record<string, string>>, from: string): readonly string[] {
  const packagesDir = mkdtempSync(join(scratch, "packages-"));
  const row = join(packagesDir, "simulation");
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(row, path)), { recursive: true });
    writeFileSync(join(row, path), text);
  }
  const reached = new CodeGraph(packagesDir).listReachable([join(row, from)]);
  return reached.map((path) => relative(row, path).replaceAll("\\", "/"));
}

describe("a module's dependencies", () => {
  const barrel = {
    "systems/src/index.ts":
      'export { raft, quorum as majority } from "./systems.ts";\nexport { swim } from "./swim.ts";\n',
    "systems/src/systems.ts": 'import { log } from "./log.ts";\nexport const raft = log, quorum = 3;\n',
    "systems/src/log.ts": "export const log = 1;\n",
    "systems/src/swim.ts": "export const swim = 1;\n",
  };

  it("include named imports, resolved through barrel files", () => {
    const a = 'import {\n  majority,\n  type Config,\n} from "@fieldbook/systems";\nexport const a = majority;\n';
    expect(listReachable({ ...barrel, "lab/src/a.ts": a }, "lab/src/a.ts")).toEqual([
      "lab/src/a.ts",
      "systems/src/log.ts",
      "systems/src/systems.ts",
    ]);
  });

  it("include a whole barrel file if it's imported as a namespace or contains code", () => {
    const namespaceImport = 'import * as systems from "@fieldbook/systems";\nexport const a = systems;\n';
    expect(listReachable({ ...barrel, "lab/src/a.ts": namespaceImport }, "lab/src/a.ts")).toContain(
      "systems/src/swim.ts",
    );
    const barrelWithCode = {
      ...barrel,
      "systems/src/index.ts": `${barrel["systems/src/index.ts"]}export const version = 2;\n`,
    };
    const a = 'import { raft } from "@fieldbook/systems";\nexport const a = raft;\n';
    expect(listReachable({ ...barrelWithCode, "lab/src/a.ts": a }, "lab/src/a.ts")).toContain("systems/src/index.ts");
    expect(listReachable({ ...barrelWithCode, "lab/src/a.ts": a }, "lab/src/a.ts")).toContain("systems/src/swim.ts");
  });

  it("include imports from a package's subpaths", () => {
    const files = {
      "systems/package.json": '{ "exports": { ".": "./src/index.ts", "./parts": "./src/parts/index.ts" } }',
      "systems/src/parts/index.ts": 'export { swim } from "../swim.ts";\n',
      "lab/src/a.ts": 'import { swim } from "@fieldbook/systems/parts";\nexport const a = swim;\n',
    };
    expect(listReachable({ ...barrel, ...files }, "lab/src/a.ts")).toEqual(["lab/src/a.ts", "systems/src/swim.ts"]);
  });

  it("exclude type imports and third-party modules", () => {
    const a =
      'import type { Raft } from "@fieldbook/systems";\nimport { x } from "yaml";\nimport "./b.ts";\nexport const a = x;\n';
    expect(listReachable({ ...barrel, "lab/src/a.ts": a, "lab/src/b.ts": "x();\n" }, "lab/src/a.ts")).toEqual([
      "lab/src/a.ts",
      "lab/src/b.ts",
    ]);
  });

  it("don't depend on formatting, comments, or strings", () => {
    const a = [
      'const x = 1; import b, { c } from "./b.ts"; import data from "./data.json" with { type: "json" };',
      '  import { /* "why"; */ swim } from "@fieldbook/systems"',
      '/*\nimport "./unused.ts";\n*/',
      'export const example = `\nimport "./unused.ts";\n`;',
    ].join("\n");
    const files = { "lab/src/a.ts": a, "lab/src/b.ts": "", "lab/src/data.json": '{ "a": 1 }', "lab/src/unused.ts": "" };
    expect(listReachable({ ...barrel, ...files }, "lab/src/a.ts")).toEqual([
      "lab/src/a.ts",
      "lab/src/b.ts",
      "lab/src/data.json",
      "systems/src/swim.ts",
    ]);
  });

  it("can't be read from a file with a syntax error, and the error names the file and line", () => {
    expect(() => listReachable({ "lab/src/a.ts": "\nimport {" }, "lab/src/a.ts")).toThrow(/a\.ts: .*\(2:/);
  });
});

describe("an experiment's digest", () => {
  const listExperimentModules = (experiment: string): readonly string[] =>
    new CodeGraph(packages)
      .listReachable([join(packages, `simulation/lab/src/experiments/${experiment}.ts`)])
      .map((path) => relative(packages, path).replaceAll("\\", "/"));

  it("exists for every experiment and differs from the whole engine's", () => {
    const getIdentity = experimentIdentities();
    const fullEngine = engineIdentity();
    for (const { id } of experiments) {
      expect(getIdentity(id).digest, id).toMatch(/^[0-9a-f]{12}$/);
      expect(getIdentity(id).digest, id).not.toBe(fullEngine.digest);
    }
    expect(getIdentity("third-party-experiment").digest).toBe(fullEngine.digest);
  });

  it.each([
    ["judge.ts", true],
    ["campaign.ts", true],
    ["experiments/quorum-register.ts", false],
  ])("depends on the code in %s: %s", (file, isCovered) => {
    const before = experimentIdentities()("retry-storm").digest;
    const edited = join(packages, "simulation/lab/src", file);
    const read = vi
      .spyOn(CodeGraph.prototype, "text")
      .mockImplementation((path) => readFileSync(path, "utf8") + (path === edited ? "\nedited();" : ""));
    onTestFinished(() => read.mockRestore());
    expect(experimentIdentities()("retry-storm").digest !== before).toBe(isCovered);
  });

  it("covers its own system and no others", () => {
    const reached = listExperimentModules("quorum-register");
    for (const path of [
      "simulation/systems/src/quorum-register/quorum-register.ts",
      "simulation/engine/src/simulation/simulation.ts",
      "base/kernel/src/random.ts",
    ]) {
      expect(reached).toContain(path);
    }
    expect(reached.filter((path) => /raft|paxos|load\//.test(path))).toEqual([]);
    expect(listExperimentModules("retry-storm").filter((path) => path.startsWith("simulation/engine/"))).toEqual([]);
  });

  it("doesn't cover the system list in any chapter, so adding a system keeps evidence valid", () => {
    const book = join(packages, "../book");
    const scenarios = readdirSync(book, { recursive: true, encoding: "utf8" }).filter((path) =>
      path.endsWith(".scenario.ts"),
    );
    const graph = new CodeGraph(packages);
    expect(scenarios).toContain(join("physics", "scenarios", "consensus.scenario.ts"));
    const list = join(packages, "simulation/systems/src/systems.ts");
    expect(scenarios.filter((path) => graph.listReachable([join(book, path)]).includes(list))).toEqual([]);
  });
});
