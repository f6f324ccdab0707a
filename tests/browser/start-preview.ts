import { freePort } from "@fieldbook/test-servers";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { expect, onTestFinished, vi } from "vitest";
import { repoPath } from "../../tools/shared/paths.mjs";

type OnEnd = (cleanUp: () => Promise<void>) => void;

/** Runs `npm run dev` until the test ends, or until `onEnd` calls back, and returns its URL. */
export async function startPreview(edition = "", onEnd: OnEnd = onTestFinished): Promise<string> {
  const port = await freePort();
  const env = { PATH: process.env["PATH"], PORT: String(port), FIELDBOOK_EDITION: edition };
  const server = spawn(process.execPath, [repoPath("tools", "dev.mjs")], { env });
  const exited = once(server, "exit");
  onEnd(async () => {
    server.kill();
    await exited;
  });
  let output = "";
  for (const stream of [server.stdout, server.stderr]) stream.on("data", (data) => (output += String(data)));
  await vi.waitFor(() => expect(output).toContain("Fieldbook is open"), { timeout: 180_000 });
  const url = `http://127.0.0.1:${port}`;
  // Until the book has been read, a browser may get a progress page instead.
  await (await fetch(`${url}/favicon.svg`)).arrayBuffer();
  return url;
}

/** Previews an edition that makes the first two units its own, so that they have reviews. */
export const previewOwnUnits = (onEnd?: OnEnd): Promise<string> =>
  startPreview(join(import.meta.dirname, "testdata", "own-units"), onEnd);
