/** A workspace package, with its allowed imports and entry points. */
export interface Workspace {
  readonly dir: string;
  readonly name: string;
  /** The packages it may import. All of them come earlier in the list. */
  readonly allowedImports: readonly string[];
  /** The `exports` map of its package.json. */
  readonly entryPoints: Readonly<Record<string, string>>;
}

const library = (
  name: string,
  allowedImports: readonly string[],
  entryPoints: Record<string, string> = {},
): Workspace => ({
  dir: `packages/${name}`,
  name: `@fieldbook/${name}`,
  allowedImports: allowedImports.map((dependency) => `@fieldbook/${dependency}`),
  entryPoints: { ".": "./src/index.ts", ...entryPoints },
});

const internal = { "./internal": "./src/internal.ts" };

/** The packages, lowest layer first. */
export const workspaces: readonly Workspace[] = [
  library("harness", [], { ...internal, "./traffic": "./src/traffic/index.ts" }),
  // For tests only: runs the real programs that snippets are written for.
  library("trials", ["harness"]),
  // Simulations import `internal`, so keeping the other two out of it lets them change without invalidating evidence.
  library("kernel", [], { ...internal, "./printable": "./src/printable.ts", "./verdict": "./src/verdict.ts" }),
  library("schema", ["kernel"], internal),
  library("check", ["kernel"]),
  library("engine", ["kernel", "check"]),
  library("slo", ["kernel"], internal),
  library("load", ["kernel", "slo"], { "./declare": "./src/declare/index.ts", ...internal }),
  library("systems", ["engine", "check", "kernel"], internal),
  library("lab", ["engine", "load", "systems", "check", "kernel"], {
    "./drills": "./src/released/drills.ts",
    "./installation": "./src/node/installation.ts",
    ...internal,
    "./node": "./src/node/index.ts",
    // The CLI needs these two before it loads anything else.
    "./release": "./src/node/release.ts",
    "./tune-compiler": "./src/node/tune-compiler.ts",
  }),
  library("drills", ["load", "check", "kernel"], internal),
  library("playground", ["load", "schema", "kernel"], { "./import": "./src/import/index.ts", ...internal }),
  library("faults", ["harness", "load", "kernel"], internal),
  library("host", ["lab", "engine", "check", "kernel", "harness"]),
  library("databases", ["lab", "harness", "check", "kernel"], { ...internal, "./report": "./src/report/index.ts" }),
  library("probe", ["databases", "harness", "kernel"], { "./isolation": "./src/isolation/index.ts" }),
  library("sim", ["probe", "databases", "harness", "kernel"], { "./probe": "./src/probe/index.ts" }),
  library("exercises", ["kernel", "engine", "load", "lab"], { "./course": "./src/course.ts" }),
  {
    ...library("book", ["lab", "load", "kernel"]),
    dir: "book",
    entryPoints: {
      ".": "./index.ts",
      "./breach": "./secure/breach/index.ts",
      "./experiments": "./experiments.ts",
      "./folder": "./folder.ts",
      "./hunt": "./operate/hunt/index.ts",
      "./hunt/simulation": "./operate/hunt/simulation.ts",
      "./internal": "./internal.ts",
      "./puzzles": "./physics/puzzles/index.ts",
    },
  },
  // The server imports the anchors, and only loads the Markdown pipeline for the first suggested edit.
  library("content", ["lab", "schema", "kernel"], {
    "./anchors": "./src/anchors/index.ts",
    "./atom": "./src/atom.ts",
    "./discussion": "./src/discussion.ts",
    "./edits": "./src/edits/index.ts",
    "./internal": "./src/internal.ts",
    "./internal/answer-file": "./src/parse/answer-file.ts",
    "./internal/incident-file": "./src/extract/incident-file.ts",
    "./internal/parse-ahead": "./src/parse/parse-ahead.ts",
    "./internal/rehearsals": "./src/extract/rehearsals.ts",
    "./internal/runbook-steps": "./src/extract/runbook-steps.ts",
    "./sums": "./src/calculators/index.ts",
  }),
  library("rehearse", ["content", "book", "harness", "kernel"], { "./testing": "./src/testing/index.ts" }),
  library("operate", ["kernel", "schema", "slo", "load"], internal),
  // Other packages import parts of the site, never the pages.
  {
    ...library("site", [
      "schema",
      "content",
      "databases",
      "drills",
      "playground",
      "exercises",
      "lab",
      "load",
      "book",
      "check",
      "kernel",
    ]),
    entryPoints: {
      "./builder": "./src/build/builder/index.ts",
      "./databases": "./src/build/databases.ts",
      "./figures": "./src/build/figures.ts",
      "./history": "./src/features/history/index.ts",
      "./internal": "./src/build/internal.ts",
      "./static": "./src/build/static.ts",
    },
  },
  library("export", ["content", "lab", "site", "kernel"], { "./chromium": "./src/chromium.ts", ...internal }),
  library("server", ["content", "lab", "book", "operate", "kernel"], {
    ...internal,
    "./run": "./src/run-server.ts",
    "./serve": "./src/serve.ts",
    "./testing": "./src/testing/index.ts",
  }),
  library("cli", [
    "kernel",
    "schema",
    "check",
    "engine",
    "slo",
    "load",
    "systems",
    "lab",
    "drills",
    "playground",
    "databases",
    "host",
    "faults",
    "probe",
    "rehearse",
    "sim",
    "book",
    "content",
    "operate",
    "site",
    "export",
    "server",
  ]),
];
