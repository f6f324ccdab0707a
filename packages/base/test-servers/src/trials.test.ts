import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { runProgram, runTrial, trial } from "./index.ts";
import type { TrialContext } from "./index.ts";

const attempt = (run: (context: TrialContext) => Promise<void>) =>
  runTrial(trial({ tools: [], run }), { "greet.sh": "#!/bin/sh\necho hello\n" });

describe("a trial", () => {
  it("runs the blocks as files, records its findings, and deletes its directory", async () => {
    let dir = "";
    const findings = await attempt(async (context) => {
      ({ dir } = context);
      await context.testCase("normal operation", async () => {
        const { stdout } = await runProgram("./greet.sh", [], { cwd: dir });
        assert.equal(stdout, readFileSync(join(dir, "greet.sh"), "utf8").includes("hello") ? "hello\n" : "");
        return "it says hello";
      });
      await context.control("without the greeting", () => assert.equal("", "hello", "it says nothing\nand more"));
    });
    expect(findings).toEqual([
      { name: "normal operation", saw: "it says hello" },
      { name: "without the greeting", saw: "it says nothing", control: true },
    ]);
    expect(existsSync(dir)).toBe(false);
  });

  it("reports each test case that failed and each control that didn't", async () => {
    const run = attempt(async ({ testCase, control }) => {
      await testCase("a full disk", () => assert.fail("nothing was written"));
      await control("without the limit", () => "fine");
      await control("without the file", () => Promise.reject(new TypeError("no such file")));
    });
    await expect(run).rejects.toThrow(
      "a full disk: nothing was written\nwithout the limit: this control should have failed, but it passed\nwithout the file: no such file",
    );
  });

  it("requires a test case", async () => {
    await expect(attempt(async () => {})).rejects.toThrow("no test cases");
  });
});
