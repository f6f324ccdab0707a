import { writeFileSync } from "node:fs";
import { basename, relative } from "node:path";
import { rolldown } from "rolldown";
import type { OutputChunk, Plugin, RenderedChunk } from "rolldown";
import { repoPath, root } from "../shared/paths.mjs";
import { sourceFiles } from "../shared/source-files.mjs";
import { getWorkspaceDir } from "../shared/workspaces.mjs";
import { libraries, optionalPackages } from "./libraries.ts";
import { relocate } from "./relocate.ts";

const findFiles = (pattern: RegExp): readonly string[] => sourceFiles().filter((file) => pattern.test(file));

/** The modules that start a process or thread, with their bundles' names. The site's workers run in a browser. */
const programs = new Map([
  ["packages/cli/src/main.ts", "fieldbook"],
  ["packages/site/src/build/builder/main.ts", "builder"],
  ["packages/site/src/build/builder/on-request.ts", "on-request"],
  ["packages/site/src/build/builder/edit-worker.ts", "edit-worker"],
  ...findFiles(/^packages\/(?!site\/).*(?:-worker|\/typescript-hooks)\.ts$/).map(
    (file) => [file, basename(file, ".ts")] as const,
  ),
]);

const entries = {
  ...Object.fromEntries(libraries.map((name) => [name, `${getWorkspaceDir(name)}/src/index.ts`])),
  lab: "tools/package/lab.ts",
  testing: "packages/simulation/lab/src/testing.ts",
  "sim-jest": "packages/service-tools/sim/src/jest/index.ts",
  host: "packages/service-tools/host/src/custom-workload.ts",
  "node-20": "tools/package/node-20.ts",
  ...Object.fromEntries([...programs].map(([file, name]) => [name, file])),
};

/** The modules that are found by listing a directory. Each group is one chunk, because hundreds would load slowly. */
const listedModules = {
  "virtual:scenarios": findFiles(/^book\/.*\.(?:scenario|system)\.ts$/),
  "virtual:products": findFiles(/^packages\/service-tools\/databases\/src\/products\/[\w-]+\.ts$/),
};

/** Generates the package's version of `bundle.ts`, and the modules that it imports. */
function generateModules(): ReadonlyMap<string, string> {
  const groups = Object.entries(listedModules);
  const loaders = groups.flatMap(([id, files]) =>
    files.map((file, index) => `${JSON.stringify(file)}: async () => (await import("${id}")).module${index}`),
  );
  const reexport = (file: string, index: number) =>
    `export * as module${index} from ${JSON.stringify(repoPath(file))};`;
  return new Map([
    [
      repoPath("packages/base/installation/src/bundle.ts"),
      `export const getBundle = () => ({ url: import.meta.url, modules: { ${loaders.join(",\n")} } });`,
    ],
    ...groups.map(([id, files]) => [id, files.map(reexport).join("\n")] as const),
  ]);
}

function createPlugin(): Plugin {
  const generated = generateModules();
  return {
    name: "package",
    resolveId: { filter: { id: /^virtual:/ }, handler: (id) => id },
    load: (id) => generated.get(id) ?? null,
    transform: {
      filter: { id: /\.ts$/, code: "import.meta" },
      handler: (code, id) =>
        generated.has(id) ? null : { code: relocate(code, relative(root, id), programs), map: null },
    },
  };
}

function getBanner({ isEntry, name }: RenderedChunk): string {
  if (!isEntry || ![...programs.values()].includes(name)) return "";
  return `${name === "fieldbook" ? "#!/usr/bin/env node\n" : ""}import "./node-20.js";`;
}

/**
 * Checks that no chunk imports a program, which deadlocks if the program is loading that chunk in a top-level await.
 * The CLI is exempt, because it has no top-level await.
 */
function assertProgramsNotImported(chunks: readonly OutputChunk[]): void {
  const programFiles = new Set([...programs.values()].map((name) => `${name}.js`));
  programFiles.delete("fieldbook.js");
  for (const { fileName, imports } of chunks) {
    const program = imports.find((file) => programFiles.has(file));
    if (program !== undefined) {
      throw new Error(
        `${fileName} imports ${program}, which can deadlock. Import the code that they share statically.`,
      );
    }
  }
}

async function bundle(
  input: Readonly<Record<string, string>>,
  dir: string,
  sourcemap: boolean,
): Promise<readonly OutputChunk[]> {
  // The database drivers are bundled too, so that installing Fieldbook can't change the ones that a service gets.
  const external = [...optionalPackages, "pg-native", "pg-cloudflare", "rolldown"];
  const bundler = await rolldown({
    cwd: root,
    input,
    platform: "node",
    // By default, a missing dependency is only a warning, and the package then fails to start.
    onLog: (level, log, handle) => handle(log.code === "UNRESOLVED_IMPORT" ? "error" : level, log),
    external: new RegExp(`^(?:${external.join("|")})(?:$|/)`),
    // The source maps already name each module.
    experimental: { attachDebugInfo: "none" },
    // Commands load only the parts of the content package that they use.
    treeshake: {
      moduleSideEffects: (id, isExternal) =>
        isExternal || id.startsWith(repoPath("packages", "content")) ? false : undefined,
    },
    plugins: [createPlugin()],
  });
  const { output } = await bundler.write({
    dir,
    format: "esm",
    banner: getBanner,
    // The declarations have the comments that editors show.
    comments: { legal: true, jsdoc: false, annotation: false },
    sourcemap,
    sourcemapExcludeSources: true,
    chunkFileNames: "shared-[name].js",
  });
  await bundler.close();
  const chunks = output.filter((file) => file.type === "chunk");
  assertProgramsNotImported(chunks);
  return chunks;
}

/** Bundles only one of the package's programs into a directory. */
export async function bundleProgram(name: string, dir: string): Promise<void> {
  const input = Object.entries(entries).filter(([entry]) => entry === name || entry === "node-20");
  await bundle(Object.fromEntries(input), dir, false);
}

/** Bundles the CLI, the libraries, and their dependencies into `dist/lib`. Returns the paths of the bundled modules. */
export async function bundleCode(): Promise<readonly string[]> {
  const chunks = await bundle(entries, repoPath("dist", "lib"), true);
  // Inside Jest's sandbox, `fieldbook/sim` is the copy that the environment loaded outside it.
  const names = ["simulate", "postgres", "redis", "NoVerdictError", "SimulationFailure"];
  const lines = names.map((name) => `exports.${name} = globalThis[Symbol.for("fieldbook.sim")].${name};\n`);
  writeFileSync(repoPath("dist", "lib", "sim-in-jest.cjs"), lines.join(""));
  return chunks.flatMap(({ moduleIds }) => moduleIds);
}
