import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { freePort } from "@fieldbook/test-servers";
import { repoPath } from "../../tools/shared/paths.mjs";
import { buildSiteIfStale, siteDir } from "../../tools/serving/site.mjs";

/** The built handbook, served as `npm start` serves it. */
export interface ServedSite {
  /** The URL without a trailing slash: "http://127.0.0.1:40123". */
  readonly url: string;
  /** The directory for its discussion data. */
  readonly dataDir: string;
  close(): Promise<void>;
}

/** The server's settings, as environment variables. */
export type ServerSettings = Readonly<Record<string, string>>;

const startTimeoutMs = 60_000;

/** Builds the handbook when it has changed and serves it on a free port. */
export async function serveSite(settings: ServerSettings = {}): Promise<ServedSite> {
  await buildSiteIfStale();
  return serveDir(siteDir, settings);
}

/**
 * Serves built pages on a free port.
 *
 * @throws Error with the build or server output, if it fails or doesn't respond within a minute
 */
export async function serveDir(dir: string, settings: ServerSettings = {}): Promise<ServedSite> {
  const port = String(await freePort());
  const main = repoPath("packages", "server", "src", "main.ts");
  const dataDir = mkdtempSync(join(tmpdir(), "fieldbook-site-data-"));
  const server = spawn(process.execPath, [main, "--folder", dir, "--port", port], {
    env: { ...process.env, ...settings, FIELDBOOK_DATA: dataDir },
  });
  let output = "";
  server.stdout.on("data", (chunk) => (output += String(chunk)));
  server.stderr.on("data", (chunk) => (output += String(chunk)));
  const closed = once(server, "close");
  const url = `http://127.0.0.1:${port}`;
  const deadline = Date.now() + startTimeoutMs;
  while (!(await isResponding(url))) {
    if (server.exitCode !== null || Date.now() > deadline) {
      server.kill();
      throw new Error(`The server didn't respond at ${url}: ${output.trim()}`);
    }
    await wait(50);
  }
  return {
    url,
    dataDir,
    async close() {
      server.kill();
      await closed;
      rmSync(dataDir, { recursive: true, force: true });
    },
  };
}

async function isResponding(url: string): Promise<boolean> {
  try {
    const { ok, status } = await fetch(url);
    // A team server requires sign-in.
    return ok || status === 401;
  } catch {
    return false;
  }
}
