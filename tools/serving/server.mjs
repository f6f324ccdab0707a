import { spawn } from "node:child_process";
import { onNpmExit } from "./orphan.mjs";
import { pinnedNode, repoPath, root } from "../shared/paths.mjs";

/** The program that serves the handbook. */
export const serverProgram = repoPath("packages", "server", "src", "main.ts");

/** The same server, for a site that's still being built. */
export const onRequestProgram = repoPath("tools", "serving", "serve-on-request.ts");

/**
 * Keeps the server's heap close to its live set, which is about 30 MB for the handbook. By default, V8 lets garbage grow
 * to ten times that. The limit leaves room for the largest edition.
 */
export const serverFlags = ["--max-semi-space-size=8", "--heap-growing-percent=30", "--max-old-space-size=4096"];

/** Caches compiled code, so later starts skip the TypeScript stripper. They're faster and use 20 MB less. */
export const compileCache = repoPath("node_modules", ".cache", "fieldbook-compiled");

/**
 * The server's default environment. A single malloc arena saves 40 MB and is just as fast, because the server is
 * single-threaded.
 */
export const serverEnvironment = { NODE_COMPILE_CACHE: compileCache, MALLOC_ARENA_MAX: "1" };

/** @param {readonly string[]} args the program and its arguments @returns {Promise<number>} the exit code */
export function runServerProgram(args) {
  const server = spawn(pinnedNode, [...serverFlags, ...args], {
    cwd: root,
    stdio: "inherit",
    env: { ...serverEnvironment, ...process.env },
  });
  let isStopping = false;
  // A terminal sends Ctrl-C to the server too, but a signal sent only to this process has to be forwarded.
  for (const signal of /** @type {const} */ (["SIGINT", "SIGTERM", "SIGHUP"])) {
    process.on(signal, () => {
      isStopping = true;
      server.kill(signal);
    });
  }
  onNpmExit(() => {
    isStopping = true;
    server.kill("SIGTERM");
  });
  return new Promise((resolve) => server.on("close", (code) => resolve(isStopping ? 0 : (code ?? 1))));
}
