import { expect, it } from "vitest";
import { root } from "../../shared/paths.mjs";
import { InputGraph } from "./inputs.ts";
import { readVersions, versionCommands } from "./programs.ts";
import { Project } from "./project.ts";
import { declaredCommands, declaredPaths } from "./rules.ts";

const project = new Project(root);
const graph = new InputGraph(project);

const rehearsals = "packages/rehearse/src/incidents/incidents.slow.test.ts";
const probe = "packages/cli/src/commands/probe/patterns.slow.test.ts";
const snippets = "tests/book/snippets.slow.test.ts";

it.each([
  [rehearsals, "packages/rehearse/src/{etcd,sandbox,shop,store,web}/**/*.sh"],
  ["packages/rehearse/src/play/game.slow.test.ts", "packages/rehearse/src/play/**/*.sh"],
  ["packages/rehearse/src/incidents/checkout.slow.test.ts", "book/rehearsals"],
  [rehearsals, "packages/rehearse/src/testing/controls"],
  [rehearsals, "book/answers"],
  [probe, "packages/probe/src/launch/run-worker.ts"],
  [probe, "packages/cli/src/main.ts"],
  [snippets, "book"],
  [snippets, "packages/trials/src/start-postgres.ts"],
  [snippets, "packages/cli/src/commands/{run,simulate}*.ts"],
  ["packages/exercises/src/course.slow.test.ts", "packages/exercises/code"],
  ["packages/server/src/data/store.test.ts", "packages/server/src/data/shared-postgres.fixture.ts"],
])("%s can be skipped, but not after a change to %s", (suite, pattern) => {
  const { files, incompleteReason } = graph.findInputs(suite);
  const inputs = project.match(pattern).filter((file) => !file.endsWith(".test.ts"));
  expect(incompleteReason).toBeUndefined();
  expect(inputs).not.toHaveLength(0);
  expect(inputs.filter((file) => !files.has(file))).toEqual([]);
});

it.each([rehearsals, probe, "packages/exercises/src/course.slow.test.ts"])(
  "%s doesn't depend on a chapter or on the site",
  (suite) => {
    const files = [...graph.findInputs(suite).files.keys()];
    expect(files.filter((file) => file === "book/robust/caching.md" || file.startsWith("packages/site/"))).toEqual([]);
  },
);

it("only has declarations for files that exist", () => {
  const paths = Object.values(declaredPaths).flatMap(({ reads = [], runs = [] }) => [...reads, ...runs]);
  const all = [...Object.keys(declaredPaths), ...Object.keys(declaredCommands), ...paths];
  expect(all.filter((pattern) => project.match(pattern).length === 0)).toEqual([]);
});

it("reads the version of every program that CI installs", () => {
  const lists = [...project.read(".ci/install-programs").matchAll(/_programs=\((.*?)\n\)/gs)].map(([, list]) => list!);
  const installed = lists.flatMap((list) => list.match(/\S+(?=:\S)/g) ?? []);
  expect(installed).toContain("nginx");
  expect(installed.filter((program) => !versionCommands.some(([name]) => name === program))).toEqual([]);
});

it("tells apart a program's versions and its absence", async () => {
  const print = (script: string) => ["bash", "-c", script] as const;
  const versions = await readVersions([
    print("echo 1"),
    print("echo 2; date >&2"),
    print("echo 3 >&2"),
    ["no-such-program"],
  ]);
  expect(versions).toEqual(["bash: 0 1\n", "bash: 0 2\n", "bash: 0 3\n", "no-such-program: ENOENT "]);
});
