// The server for `npm run dev`, and for `npm start` when the site isn't built yet. Arguments: "preview" or "build", and the port.
import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { PendingSite } from "../../packages/server/src/on-request/pending-site.ts";
import { reloadScriptUrl } from "../../packages/server/src/on-request/status-pages.ts";
import { BuilderProcess, startPreview } from "../../packages/site/src/build/builder/index.ts";
import { listEditionDirs } from "./edition-inputs.mjs";
import { repoPath } from "../shared/paths.mjs";
import { buildEnvironment, explainBuildFailure, hashInputs, saveBuild } from "./site.mjs";

const [, , mode, port = ""] = process.argv;

/** It's named after the port, so the next server removes what a killed one left behind. */
const workDir = repoPath("packages", "site", ".cache", `serving-${port}`);
const dir = join(workDir, "site");
rmSync(workDir, { recursive: true, force: true });
mkdirSync(dir, { recursive: true });
process.on("exit", () => rmSync(workDir, { recursive: true, force: true, maxRetries: 3 }));

// One malloc arena suits the server, but the bundler has threads.
const env = { ...process.env, MALLOC_ARENA_MAX: undefined, ...buildEnvironment() };

function previewClone(): PendingSite {
  const sources = ["book", "docs", "packages"].map((name) => repoPath(name));
  const editions = listEditionDirs(process.env["FIELDBOOK_EDITION"]);
  return startPreview({ dir, env, reloadScript: reloadScriptUrl }, [...sources, ...editions]);
}

/** Builds everything in the background, and saves it for the next start. */
function startBuild(): PendingSite {
  const finished = Promise.withResolvers<void>();
  const onFinished = (error: string | undefined): void => {
    if (error !== undefined) {
      process.stderr.write(`${explainBuildFailure(error)}\n`);
      process.exit(1);
    }
    finished.resolve();
    saveBuild(dir, inputHash);
    process.stdout.write(`Built the whole handbook in ${process.uptime().toFixed(0)} s.\n`);
    void builder.stop();
  };
  const builder = new BuilderProcess({ dir, env, onFinished });
  const inputHash = hashInputs();
  return { buildFile: (path) => builder.buildFile(path), finished: finished.promise, close: () => builder.stop() };
}

const site = mode === "preview" ? previewClone() : startBuild();
// The builder is already running while the server loads.
const { runServer, useSqliteIn } = await import("../../packages/server/src/run-server.ts");
// A preview's comments are temporary, because real ones would be moved to match drafts.
const previewEnvironment = mode === "preview" ? useSqliteIn(join(workDir, "data"), process.env) : undefined;
await runServer(["--folder", dir, "--port", port], site, previewEnvironment);
