import { expect, test } from "vitest";
import { takeLastLines } from "./log-tail.ts";

const repeatLine = (line: string): string => `${line}\n`.repeat(50);

test.each([
  [
    "JavaScript",
    `TypeError: no handler\n    at handle (node.js:8:1)\n${repeatLine("    at emit (events:1:2)")}\nNode.js v24`,
  ],
  [
    "Java",
    `IllegalStateException: no handler\n\tat Node.handle(Node.java:8)\n${repeatLine("\tat Node.main(Node.java:1)")}`,
  ],
  ["Ruby", `node.rb:8:in 'handle': no handler\n\tfrom node.rb:9:in 'main'\n${repeatLine("\tfrom node.rb:1")}`],
  ["Go", `panic: no handler\n\ngoroutine 1 [running]:\n${repeatLine("main.main()\n\t/node.go:8 +0x1")}exit status 2`],
  ["Python", `Traceback (most recent call last):\n${repeatLine('  File "node.py", line 8')}KeyError: no handler`],
])("shows the error message and not just the stack trace: %s", (_language, log) => {
  const lines = takeLastLines(`starting\n${log}\n`);
  expect(lines.join("\n")).toContain("no handler");
  expect(lines.length).toBeLessThanOrEqual(5);
});
