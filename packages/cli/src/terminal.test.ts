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
