import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import http from "node:http";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { simulate } from "./index.ts";
import type { HostOptions, Sim, SimTest, SimulateOptions } from "./index.ts";

export const check = (test: SimTest, options?: SimulateOptions) =>
  simulate(test, { seeds: 0, workers: 1, quiet: true, ...options });
export const get = async (url: string): Promise<string> => (await fetch(url)).text();
export const serve = (sim: Sim, name: string, respond: () => unknown, port = 80): Promise<void> =>
  sim.host(name, () =>
    http.createServer((_request, response) => void (async () => response.end(String(await respond())))()).listen(port),
  );

/** A shop that retries once, and a test that allows `limit` charges. */
export const checkout =
  (limit: number): SimTest =>
  async (sim) => {
    let charges = 0;
    await serve(sim, "shop", () =>
      get("https://pay/")
        .catch(() => get("https://pay/"))
        .catch(String),
    );
    await serve(sim, "pay", () => ++charges, 443);
    await get("http://shop/");
    await sim.settle();
    expect(charges).toBeLessThanOrEqual(limit);
  };

/** Writes a project, whose entry is the first file, and returns a function that starts it. */
export function createProject(files: Record<string, string>) {
  const cwd = mkdtempSync(join(tmpdir(), "fieldbook-entry-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  }
  const entry = Object.keys(files)[0]!;
  const start = (sim: Sim, name = "app", options?: HostOptions) =>
    sim.host(name, entry, { cwd, env: { NAME: name }, ...options });
  return { cwd, entry, start };
}
