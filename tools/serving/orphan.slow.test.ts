import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { expect, it } from "vitest";

const program = `
  import { onNpmExit } from ${JSON.stringify(new URL("orphan.mjs", import.meta.url).href)};
  onNpmExit(() => { console.log("orphaned"); process.exit(); });
  setTimeout(() => { console.log("still here"); process.exit(); }, Number(process.argv[1]));
  console.log("started");
`;

/** Returns the program's output after its parent shell is killed. The shell doesn't forward signals. */
async function readOutputAfterShellExits(env: Record<string, string>, lifetimeMs: number): Promise<string> {
  const node = `"${process.execPath}" --input-type=module -e "$PROGRAM" ${lifetimeMs}; true`;
  const shell = spawn("sh", ["-c", node], {
    env: { PATH: process.env["PATH"] ?? "", PROGRAM: program, ...env },
    stdio: ["ignore", "pipe", "inherit"],
  });
  const lines = createInterface({ input: shell.stdout });
  await once(lines, "line");
  const next = once(lines, "line");
  shell.kill("SIGTERM");
  const [line] = (await next) as [string];
  return line;
}

it("exits with npm if npm started it through a shell", async () => {
  expect(await readOutputAfterShellExits({ npm_lifecycle_event: "start" }, 30_000)).toBe("orphaned");
}, 40_000);

it("outlives the shell that started it without npm", async () => {
  expect(await readOutputAfterShellExits({}, 1_500)).toBe("still here");
}, 40_000);
