// Builds the `fieldbook` package into dist/, and packs it. npm runs this with --prepare, which only builds, when it
// installs from a Git URL. It has to start on Node 20, and without dev dependencies.
import * as fs from "node:fs";
import { prepare } from "./install/install.mjs";
import { repoPath, pinnedNode } from "./shared/paths.mjs";
import { runProgram } from "./shared/run-program.mjs";
import { runCommand } from "./shared/user-error.mjs";

const repository = process.env["FIELDBOOK_REPOSITORY_URL"] ?? "";

async function build() {
  const { exitCode, output } = await runProgram(pinnedNode, [repoPath("tools", "package", "build.ts")]);
  if (exitCode !== 0) throw new Error(output);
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
  };
  fs.writeFileSync(
    repoPath("dist", "package.json"),
    JSON.stringify(packageManifest, undefined, 2).replaceAll('"./dist/', '"./'),
  );
  fs.copyFileSync(repoPath("LICENSE"), repoPath("dist", "LICENSE"));
  const archive = repoPath("dist", `${name}-${version}.tgz`);
  // An unchanged build is kept, so earlier archives may still be next to it.
  fs.writeFileSync(repoPath("dist", ".npmignore"), "/*.tgz\n/*.tar.gz\n");
  const { exitCode, output: log } = await runProgram("npm", [
    "pack",
    "./dist",
    "--loglevel=error",
    "--pack-destination",
    "dist",
  ]);
  if (exitCode !== 0) throw new Error(log);
  process.stdout.write(`Packed: ${archive}\n`);
}

// A clone runs from source, so `npm ci` and npx don't need a build. An install without dev dependencies
// can't build at all.
const runsSources = ["ci", "exec"].includes(process.env.npm_command ?? "") || "SKIP_PACKAGE_BUILD" in process.env;
const buildsOnInstall = !runsSources && fs.existsSync(repoPath("node_modules", "rolldown"));

await runCommand(async () => {
  if (process.argv.includes("--prepare")) {
    if (buildsOnInstall) await build();
    return 0;
  }
  // `npm start` doesn't install the build's tools.
  await prepare();
  await build();
  await pack();
  return 0;
});
