import { runProgram } from "fieldbook";
import type { Terminal } from "fieldbook";
import { expect, it } from "vitest";

it("lets a script in a checkout call the CLI as a function", async () => {
  let out = "";
  const terminal: Terminal = { out: (text) => (out += text), err: (text) => (out += text), interactive: false };
  expect(await runProgram(["run", "dependency-availability", "--runs", "1"], terminal)).toBe(0);
  expect(out).toContain("trace ");
});
