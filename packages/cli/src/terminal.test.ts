import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";
import { showProgress } from "./commands/rehearse/print.ts";

async function captureProgress(isDumb: boolean): Promise<string> {
  let output = "";
  const write = (text: string): void => void (output += text);
  await showProgress({ out: write, err: write, interactive: true, isDumb }, "Grading", () => Promise.resolve());
  return output;
}

it("redraws the progress line, but prints a plain line on a dumb terminal", async () => {
  expect(await captureProgress(false)).toContain("\u001b[2K");
  expect(await captureProgress(true)).toBe("Grading...\n");
});

it.each([
  ["dumb", "true"],
  ["xterm", "false"],
])("reads whether the terminal is dumb from TERM=%s", (TERM, expected) => {
  const script = `
    import { startProgram } from ${JSON.stringify(new URL("start-program.ts", import.meta.url))};
    await startProgram(async (args, { out, isDumb }) => void out(String(isDumb)));`;
  const output = execFileSync(process.execPath, ["--input-type=module", "--eval", script], { env: { TERM } });
  expect(String(output)).toBe(expected);
});
