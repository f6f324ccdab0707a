import { freePort } from "@fieldbook/trials";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { expect, onTestFinished } from "vitest";
import { repoPath } from "../../tools/shared/paths.mjs";

/** Runs `npm run dev` until the test ends, and returns its URL. */
export async function startPreview(edition = ""): Promise<string> {
  const port = await freePort();
  const env = { PATH: process.env["PATH"], PORT: String(port), FIELDBOOK_EDITION: edition };
  const server = spawn(process.execPath, [repoPath("tools", "dev.mjs")], { env });
  const exited = once(server, "exit");
  onTestFinished(async () => {
    server.kill();
    await exited;
  });
  let output = "";
  for (const stream of [server.stdout, server.stderr]) stream.on("data", (data) => (output += String(data)));
  await expect.poll(() => output, { timeout: 180_000 }).toContain("Fieldbook is open");
  return `http://127.0.0.1:${port}`;
}
