// The facts about this project that skipping depends on. See "Skipping" in CONTRIBUTING.md.
import type { BaseDirs } from "./references.ts";

/** These test the product as a whole, so they're never skipped. */
export const alwaysRun =
  /^(tests\/(browser|editions|manuals|package|released-books|released-names|releases|smoke)|packages\/(export|cli\/src\/commands\/edition))\//;

/** Reports whether a file determines how every test runs, or how the package under test is built. */
export function isSharedInput(file: string): boolean {
  if (!file.includes("/")) return !file.endsWith(".md");
  if (/\.test\.ts$|^tools\/testing\/(skipping\/|test-times\.json$)/.test(file)) return false;
  return /^(\.ci|tools|packages\/cli\/bin)\//.test(file);
}

/** Lists the modules that `vitest.config.ts` runs before a suite. */
export const listSetupFiles = (suite: string): string[] =>
  suite.startsWith("packages/server/") ? ["packages/server/src/data/shared-postgres.fixture.ts"] : [];

/** Reports whether an environment variable can change what a test does, such as its number of cases. */
export const isTestSetting = (name: string): boolean =>
  /^(FIELDBOOK_|EXERCISE_|BLIND_|MOVE_|REHEARSE_|UPDATE_|SEED$|NODE_OPTIONS$)/.test(name);

const ciLocale: Readonly<Record<string, string>> = { LANG: "C.UTF-8", TZ: "UTC" };

/** Reports whether an environment variable sets another time zone or locale than `.ci/run` does. */
export const changesLocale = (name: string, value: string | undefined): boolean =>
  /^(TZ$|LANG$|LC_)/.test(name) && value !== ciLocale[name];

export const isTestCode = (file: string): boolean => /\.(test|fixture|trial)\.ts$|(^|\/)(tests|testing)\//.test(file);

/** A module that reads the book may read these too, but only runs the ones that it names. */
export const isBookTest = (file: string): boolean => /^book\/.*\.(test|fixture|trial)\.ts$/.test(file);

export const baseDirs: BaseDirs = {
  bookDir: "book",
  bookFolder: "book",
  bookUrl: "book",
  evidenceFolder: "book/evidence",
  evidenceDir: "book/evidence",
  isInRepository: ".",
  packageDir: ".",
  shippedSite: ".",
  sourceDir: ".",
};

/** Files, directories, or globs. */
export interface DeclaredPaths {
  /** Read as data, so their imports don't count. */
  readonly reads?: readonly string[];
  readonly runs?: readonly string[];
}

const simulationPackages = ["kernel", "check", "engine", "slo", "load", "systems", "lab"];

/**
 * The paths that a module uses, where its source suggests something else. Update an entry when you change what its
 * module reads. A module that isn't listed is assumed to read and run everything in the directories that it mentions.
 */
export const declaredPaths: Readonly<Record<string, DeclaredPaths>> = {
  // These define the directories in `baseDirs`, which count for the modules that use them.
  "book/folder.ts": {},
  "packages/drills/src/book.fixture.ts": { reads: ["book/drills"] },
  "packages/lab/src/node/installation.ts": {},

  "packages/cli/bin/fieldbook.mjs": { runs: ["packages/cli/src/main.ts"] },
  "packages/lab/src/node/experiment-module.ts": { runs: ["book/**/*.{scenario,system}.ts"] },
  // The package stores an identity for each claim's experiment.
  "packages/lab/src/node/engine-identity.ts": { reads: ["book/**/*.claims.ts"] },
  // It also reads the commit's hash, which is only printed.
  "packages/lab/src/node/release.ts": { reads: ["package.json"] },
  "packages/lab/src/node/sources.ts": { reads: simulationPackages.map((name) => `packages/${name}/src`) },
  "packages/rehearse/src/runbook/read-runbook.ts": { reads: ["book/answers", "book/rehearsals"] },
  // It only prints a path in the book.
  "packages/rehearse/src/format.ts": {},
  // Its paths are all in `node_modules`.
  "packages/trials/src/start-postgres.ts": {},
  "tools/book/snippets.ts": { reads: ["book"], runs: ["book/**/*.trial.ts"] },
};

/** The module that imports each of the CLI's commands when it's run. */
export const commandTable = "packages/cli/src/program.ts";

/** The only commands that these modules run. A module outside the CLI that isn't listed may run any command. */
export const declaredCommands: Readonly<Record<string, readonly string[]>> = {
  "book/cases/tests/this-handbook.trial.ts": ["run"],
  "book/physics/tests/partial-failure.simulation.trial.ts": ["simulate"],
};
