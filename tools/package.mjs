// Builds the `fieldbook` package into dist/: JavaScript for Node 20 and browsers, plus its types. `npm run package`
// also packs it. npm runs this with --prepare when it installs from a Git URL.
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";
import { gunzipSync } from "node:zlib";
import { formatBundledLicenses } from "./bundled-licenses.mjs";
import { copyLinkedFiles } from "./linked-files.mjs";
import { binPath, repoPath, pinnedNode } from "./paths.mjs";
import { runProgram } from "./run-program.mjs";

/** The packages that are sub-paths of `fieldbook`. */
const libraries = ["kernel", "check", "engine", "load", "systems", "lab", "exercises", "sim"];

const repository = process.env["FIELDBOOK_REPOSITORY_URL"] ?? "";

const sourcePath = (/** @type {string[]} */ ...parts) => repoPath("packages", ...parts);
const nodeDirectory = sourcePath("lab", "src", "node");

const entries = {
  ...Object.fromEntries(libraries.map((name) => [name, sourcePath(name, "src", "index.ts")])),
  lab: sourcePath("cli", "src", "packed", "lab.ts"),
  testing: sourcePath("lab", "src", "testing.ts"),
  "sim-jest": sourcePath("sim", "src", "jest", "index.ts"),
  host: sourcePath("host", "src", "custom-workload.ts"),
  fieldbook: sourcePath("cli", "src", "packed", "main.ts"),
  "weak-spots-worker": sourcePath("cli", "src", "commands", "weak-spots", "weak-spots-worker.ts"),
  "probe-worker": sourcePath("sim", "src", "probe", "probe-worker.ts"),
  "run-worker": sourcePath("probe", "src", "launch", "run-worker.ts"),
  "check-worker": sourcePath("cli", "src", "commands", "check", "check-worker.ts"),
  ...Object.fromEntries(
    ["campaign-worker", "watched-system-worker", "typescript-hooks"].map((name) => [
      name,
      path.join(nodeDirectory, `${name}.ts`),
    ]),
  ),
};

/** Modules that are loaded by path. */
const loadedByPath = /\.\/((?:campaign|check|probe|run|watched-system|weak-spots)-worker|typescript-hooks)\.ts(?=")/g;

/** @typedef {{ version: string, release: string, identities: object, claims: object[], readiness: object }} Sources */

/** Collects the data that the bundle embeds in place of the sources it leaves out. */
async function readSources() {
  const { exitCode, output } = await runProgram(pinnedNode, [sourcePath("cli", "src", "packed", "print-sources.ts")]);
  if (exitCode !== 0) throw new Error(output);
  return /** @type {Sources} */ (JSON.parse(output));
}

// The declarations have the comments that editors show.
const output = /** @type {const} */ ({
  dir: repoPath("dist", "lib"),
  format: "esm",
  comments: { legal: true, jsdoc: false, annotation: false },
  minify: { compress: false, mangle: { keepNames: true }, codegen: { removeWhitespace: false } },
});

/** Must match `figure-styles.ts`. */
const readFigureStyles = () =>
  ["figures.css", "space-time.css"]
    .map((name) =>
      fs.readFileSync(sourcePath("site", "src", "drawing", "figures", name), "utf8").replace(/^@import.*$/m, ""),
    )
    .join("\n");

/** Must match `database-styles.ts`. */
const readDatabaseStyles = () =>
  ["shared/styles/tokens.css", "features/databases/databases.css"]
    .map((name) => fs.readFileSync(sourcePath("site", "src", name), "utf8"))
    .join("\n");

const productImports = () =>
  fs
    .readdirSync(sourcePath("databases", "src", "products"))
    .filter((name) => /^[\w-]+\.ts$/.test(name))
    .map((name) => `import("./products/${name}")`);

/** The database clients. Users install only the ones they need. */
const optionalPeers = () =>
  Object.entries(
    /** @type {{ dependencies: Record<string, string> }} */ (
      JSON.parse(fs.readFileSync(sourcePath("databases", "package.json"), "utf8"))
    ).dependencies,
  ).flatMap(([name, version]) =>
    name.startsWith("@fieldbook/") ? [] : [{ name, range: `^${version.split(".")[0]}` }],
  );

/** Modules that the package replaces. @param {Sources} sources @returns {Record<string, string>} */
const replacements = ({ version, release, identities, claims, readiness }) => ({
  [path.join(nodeDirectory, "release.ts")]: `export const version = "${version}", release = "${release}";`,
  [sourcePath("cli", "src", "packed", "repository.ts")]: `export const repositoryUrl = ${JSON.stringify(repository)};`,
  // `list` names the claims; only a clone has the code to verify them.
  [repoPath("book", "index.ts")]: `import "./experiments.ts";\nexport const claims = ${JSON.stringify(claims)};`,
  // The checklists, read from the chapters; each item already includes its claim.
  [sourcePath("cli", "src", "commands", "ready", "read-handbook.ts")]: `
    const { items, checks } = ${JSON.stringify(readiness)};
    const handbook = { checks: new Map(checks.map((check) => [check.id, check])), claims: new Map() };
    export const readHandbook = async () => ({ items, handbook });`,
  [sourcePath("cli", "src", "commands", "docs", "own-docs.ts")]: `export * from "../../packed/own-docs.ts";`,
  // Only a clone can import these deprecated names. The CLI loads both packages whole, so tree shaking would keep them.
  [sourcePath("host", "src", "released", "names.ts")]: "export {};",
  [sourcePath("operate", "src", "released", "names.ts")]: "export {};",
  // The bundle doesn't ship the stylesheets.
  [sourcePath("site", "src", "build", "figure-styles.ts")]: `
    export const readFigureStyles = () => ${JSON.stringify(readFigureStyles())};`,
  [sourcePath("site", "src", "build", "database-styles.ts")]: `
    export const readDatabaseStyles = () => ${JSON.stringify(readDatabaseStyles())};`,
  [sourcePath("databases", "src", "product-files.ts")]: `
    export const importProductFiles = () => Promise.all([${productImports().join(", ")}]);`,
  [path.join(nodeDirectory, "engine-prefix.ts")]: `export const enginePrefix = "fieldbook/";`,
  [path.join(nodeDirectory, "engine-identity.ts")]: `
    const { engine, of } = ${JSON.stringify(identities)};
    // This directory has no sources or user files.
    export const packages = new URL(".", import.meta.url).pathname;
    export const engineIdentity = () => engine;
    export const experimentIdentities = () => (experiment) => of[experiment] ?? engine;`,
});

/** @param {import("@jridgewell/sourcemap-codec").SourceMapSegment | undefined} segment @returns Its source file and line. */
const getSourceLine = (segment) => segment?.slice(1, 3).join(":");

/**
 * Keeps one mapping per source line, without its column. Stack traces still show the right line, and the maps are a fifth of the size.
 * The mappings don't need names, because the bundle preserves function names.
 *
 * @param {typeof import("@jridgewell/sourcemap-codec")} codec
 * @param {import("rolldown").OutputChunk | import("rolldown").OutputAsset} file
 */
function thinSourceMap({ decode, encode }, file) {
  if (file.type !== "asset" || !file.fileName.endsWith(".map")) return;
  const map = /** @type {{ mappings: string }} */ (JSON.parse(String(file.source)));
  const thin = decode(map.mappings).map((segments) =>
    segments
      .filter((segment, index) => getSourceLine(segment) !== getSourceLine(segments[index - 1]))
      .map(([column, source, line], index) => {
        const segment = source === undefined ? [column] : [index === 0 ? 0 : column, source, line, 0];
        return /** @type {import("@jridgewell/sourcemap-codec").SourceMapSegment} */ (segment);
      }),
  );
  file.source = JSON.stringify({ ...map, names: [], mappings: encode(thin) });
}

/**
 * Fully minifies third-party chunks and those that only the CLI loads, and drops their source maps. Our function names survive for
 * stack traces. Code that users import keeps its lines and maps, because users step through it.
 *
 * @param {typeof import("rolldown/utils").minifySync} minify
 * @param {import("rolldown").OutputBundle} files
 */
function shrinkInternalChunks(minify, files) {
  const imported = new Set([...libraries, "testing", "host"].map((name) => `${name}.js`));
  for (const name of imported) {
    const file = files[name];
    if (file?.type === "chunk") for (const dependency of file.imports) imported.add(dependency);
  }
  for (const [name, file] of Object.entries(files)) {
    if (file.type !== "chunk") continue;
    const isThirdParty = file.moduleIds.length > 0 && file.moduleIds.every((id) => id.includes("node_modules"));
    // Importing the lab registers the book's experiments, but they aren't part of its API.
    if (imported.has(name) && !isThirdParty && file.name !== "experiments") continue;
    // The TypeScript hooks are almost all Sucrase.
    const keepNames = { function: !isThirdParty && file.name !== "typescript-hooks", class: true };
    const { code, errors } = minify(name, file.code, {
      module: true,
      compress: { keepNames },
      mangle: { keepNames },
      codegen: { removeWhitespace: true, legalComments: "inline" },
    });
    if (errors.length > 0) throw new Error(`Couldn't minify ${name}: ${errors[0]?.message}`);
    file.code = code.replace(/^\/\/# sourceMappingURL=.*$/m, "");
    Reflect.deleteProperty(files, `${name}.map`);
  }
}

async function bundle() {
  // Imported lazily, because an install without dev dependencies also runs this file.
  const [{ rolldown }, codec] = await Promise.all([import("rolldown"), import("@jridgewell/sourcemap-codec")]);
  const { minifySync } = await import("rolldown/utils");
  const replaced = replacements(await readSources());
  const peers = optionalPeers().map(({ name }) => name);
  const engine = await rolldown({
    input: entries,
    platform: "node",
    // By default, a missing dependency is only a warning, and the package then fails to start.
    onLog: (level, log, handle) => handle(log.code === "UNRESOLVED_IMPORT" ? "error" : level, log),
    // The simulator and the probe get their own copy of pg, because the service under test may use another driver.
    external: (id, importer) =>
      /^(pg-native|pg-cloudflare|mysql2\/promise)$/.test(id) ||
      (peers.includes(id.replace(/\/.*/, "")) &&
        !importer?.startsWith(sourcePath("sim")) &&
        !importer?.startsWith(sourcePath("probe")) &&
        !importer?.includes("/node_modules/pg")),
    // The source maps already name each module, so debug comments with local paths would only add size.
    experimental: { attachDebugInfo: "none" },
    // Tree-shake the unused parts of the content package.
    treeshake: { moduleSideEffects: (id) => !id.startsWith(sourcePath("content")) },
    plugins: [
      {
        name: "package",
        load: (id) => replaced[id] ?? null,
        // Workers and hooks are emitted next to their callers. The length doesn't change, so the source map stays valid.
        transform: (code) =>
          code.search(loadedByPath) < 0 ? null : { code: code.replaceAll(loadedByPath, "./$1.js"), map: null },
        generateBundle: (_options, files) => {
          shrinkInternalChunks(minifySync, files);
          for (const file of Object.values(files)) thinSourceMap(codec, file);
        },
      },
    ],
  });
  const written = await engine.write({
    ...output,
    sourcemap: true,
    sourcemapExcludeSources: true,
    chunkFileNames: "shared-[name].js",
  });
  await engine.close();
  const modules = written.output.flatMap((file) => (file.type === "chunk" ? file.moduleIds : []));
  fs.writeFileSync(repoPath("dist", "THIRD-PARTY-LICENSES.txt"), formatBundledLicenses(modules));
  // Inside Jest's sandbox, `fieldbook/sim` is the copy that the environment loaded outside it.
  const names = ["simulate", "postgres", "redis", "NoVerdictError", "SimulationFailure"];
  const lines = names.map((name) => `exports.${name} = globalThis[Symbol.for("fieldbook.sim")].${name};\n`);
  fs.writeFileSync(path.join(output.dir, "sim-in-jest.cjs"), lines.join(""));
}

/** Emits the type declarations and rewrites their workspace imports as relative paths. */
async function emitDeclarations() {
  const types = repoPath("dist", "types");
  // `npm test` has checked these types.
  const tsc = [binPath("tsc"), "-p", repoPath("tsconfig.package.json"), "--noCheck", "--outDir", types];
  const { exitCode, output: log } = await runProgram(pinnedNode, tsc);
  if (exitCode !== 0) throw new Error(log);
  const entryPoints = [
    ...libraries.map((name) => path.join(types, name, "src", "index.d.ts")),
    path.join(types, "lab", "src", "testing.d.ts"),
    path.join(types, "sim", "src", "jest", "index.d.ts"),
    path.join(types, "host", "src", "custom-workload.d.ts"),
  ];
  const reached = new Set(entryPoints);
  // The set grows during the loop, as each declaration adds its imports.
  for (const file of reached) {
    const text = fs
      .readFileSync(file, "utf8")
      .replaceAll(/(?<=["'])(?:\.[^"']*|@fieldbook\/[a-z]+(?:\/internal)?)(?=["'])/g, (name) => {
        const [, workspace = "", entry = "index"] = name.split("/");
        const target = name.startsWith(".")
          ? path.resolve(path.dirname(file), name.replace(/\.ts$/, ".d.ts"))
          : path.join(types, workspace, "src", `${entry}.d.ts`);
        if (!fs.existsSync(target)) return name;
        reached.add(target);
        const specifier = path.relative(path.dirname(file), target).replace(/\.d\.ts$/, ".js");
        return specifier.startsWith(".") ? specifier : `./${specifier}`;
      });
    fs.writeFileSync(
      file,
      text.replaceAll(/^(?: {4})+/gm, (indent) => "\t".repeat(indent.length / 4)),
    );
  }
  for (const name of fs.readdirSync(types, { recursive: true, encoding: "utf8" })) {
    const file = path.join(types, name);
    if (name.endsWith(".d.ts") && !reached.has(file)) fs.rmSync(file);
  }
}

/** The directories with the files that the manuals' commands use. */
const samples = [
  "docs/examples",
  ...["delivery", "objectives", "readiness"].map((name) => `editions/beacon-wireless/${name}`),
];

/** Writes the chapters, the manuals with their samples and linked files, the README, and the skill file. */
async function writeDocs() {
  const script = sourcePath("cli", "src", "packed", "write-docs.ts");
  const { exitCode, output: log } = await runProgram(pinnedNode, [script, repoPath("dist")]);
  if (exitCode !== 0) throw new Error(log);
  // Running an example leaves binaries and reports next to it. A source archive has no Git, but none of those either.
  const tracked = spawnSync("git", ["ls-files", ...samples], { cwd: repoPath(), encoding: "utf8" });
  const examples = tracked.status === 0 && tracked.stdout !== "" ? tracked.stdout.trim().split("\n") : samples;
  for (const file of [...examples, "CHANGELOG.md", "SECURITY.md"])
    fs.cpSync(repoPath(file), repoPath("dist", file), { recursive: true });
  rewriteExampleImports(repoPath("dist", "docs", "examples"));
  copyLinkedFiles(repoPath(), repoPath("dist"));
}

/**
 * Points the examples at the package, because workspace names only resolve in a clone.
 * @param {string} dir
 */
function rewriteExampleImports(dir) {
  for (const name of fs.readdirSync(dir, { recursive: true, encoding: "utf8" })) {
    if (!/\.(?:ts|mjs)$/.test(name)) continue;
    const file = path.join(dir, name);
    const text = fs.readFileSync(file, "utf8");
    fs.writeFileSync(file, text.replaceAll(/"@(fieldbook\/[a-z]+)";(?: \/\/ In your project.*)?/g, '"$1";'));
  }
}

async function build() {
  fs.rmSync(repoPath("dist"), { recursive: true, force: true });
  await Promise.all([bundle(), emitDeclarations(), writeDocs()]);
}

/** Packs the build with its own manifest, without the workspaces and dev dependencies. */
async function pack() {
  const manifest = /** @type {Record<string, unknown> & { name: string, version: string }} */ (
    JSON.parse(fs.readFileSync(repoPath("package.json"), "utf8"))
  );
  const { name, version, description, license, type, engines } = manifest;
  // The root export only works in a clone.
  const { ".": _, ...exports } = /** @type {Record<string, unknown>} */ (manifest["exports"]);
  const packageManifest = {
    name,
    version,
    description,
    keywords: ["distributed-systems", "simulation", "fault-injection", "linearizability", "slo"],
    ...(repository && { repository: { type: "git", url: `git+${repository}` }, homepage: repository }),
    license,
    type,
    bin: { fieldbook: "./lib/fieldbook.js" },
    exports,
    engines,
    peerDependencies: Object.fromEntries(optionalPeers().map((peer) => [peer.name, peer.range])),
    peerDependenciesMeta: Object.fromEntries(optionalPeers().map((peer) => [peer.name, { optional: true }])),
  };
  fs.writeFileSync(
    repoPath("dist", "package.json"),
    JSON.stringify(packageManifest, undefined, 2).replaceAll('"./dist/', '"./'),
  );
  fs.copyFileSync(repoPath("LICENSE"), repoPath("dist", "LICENSE"));
  const { exitCode, output: log } = await runProgram("npm", ["pack", "./dist", "--pack-destination", "dist"]);
  if (exitCode !== 0) throw new Error(log);
  const archive = repoPath("dist", `${name}-${version}.tgz`);
  // Zopfli writes ordinary gzip that's about 4% smaller than npm's.
  const { gzipAsync } = await import("@gfx/zopfli");
  fs.writeFileSync(archive, await gzipAsync(gunzipSync(fs.readFileSync(archive)), { numiterations: 1 }));
  process.stdout.write(`Packed: ${archive}\n`);
}

const preparing = process.argv.includes("--prepare");
// A clone runs from source, so `npm ci` and `npx fieldbook` don't need a build. An install without dev dependencies
// can't build at all.
const runsSources = ["ci", "exec"].includes(process.env.npm_command ?? "") || "SKIP_PACKAGE_BUILD" in process.env;
const shouldBuild = !runsSources && fs.existsSync(repoPath("node_modules", "rolldown"));
if (!preparing || shouldBuild) await build();
if (!preparing) await pack();
