import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { StoreSettings } from "../data/store.ts";

const main = fileURLToPath(new URL("../main.ts", import.meta.url));

/** A server running as a separate process, as in production. */
export interface ServerProcess {
  readonly child: ChildProcess;
  /** The API's base URL: `http://127.0.0.1:PORT/api/v1`. */
  readonly api: string;
}

/** Creates a site with only a home page. The caller must remove it. */
export function makeTinySite(): { readonly dir: string; remove(): void } {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-site-"));
  writeFileSync(join(dir, "index.html"), "<!doctype html><title>Home</title>");
  return { dir, remove: () => rmSync(dir, { recursive: true }) };
}

/**
 * @param flags Node flags.
 * @throws Error if the process exits without printing its URL.
 */
export async function startServerProcess(
  settings: StoreSettings,
  dir: string,
  flags: readonly string[] = [],
): Promise<ServerProcess> {
  const child = spawn(process.execPath, [...flags, main, "--folder", dir, "--port", "0"], {
    env: { ...process.env, FIELDBOOK_DATA: settings.dataDir, FIELDBOOK_DATABASE_URL: settings.databaseUrl ?? "" },
    stdio: ["ignore", "pipe", "inherit"],
  });
  let output = "";
  for await (const chunk of child.stdout) {
    output += String(chunk);
    if (output.includes("\n")) break;
  }
  const url = /http\S+/.exec(output)?.[0];
  if (url === undefined) throw new Error(`The server printed no URL: ${JSON.stringify(output)}`);
  return { child, api: `${url}api/v1` };
}

/**
 * @returns The ID of the created resource.
 * @throws Error unless the server responds with 201.
 */
export async function postJson(url: string, body: object): Promise<string> {
  const response = await fetch(url, {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify(body),
  });
  if (response.status !== 201) throw new Error(`Status ${response.status}`);
  return ((await response.json()) as { id: string }).id;
}

/** Returns a thread's post bodies, keyed by ID. */
export async function readPosts(api: string, thread: string): Promise<ReadonlyMap<string, string>> {
  const response = await fetch(`${api}/threads/${thread}`);
  if (response.status !== 200) throw new Error(`Status ${response.status}`);
  const data = (await response.json()) as {
    thread: { postCount: number };
    posts: { id: string; body: string }[];
  };
  if (data.posts.length !== data.thread.postCount) {
    throw new Error(`${data.posts.length} posts, but postCount is ${data.thread.postCount}`);
  }
  return new Map(data.posts.map(({ id, body }) => [id, body]));
}
