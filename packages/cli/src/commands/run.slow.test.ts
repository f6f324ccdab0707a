import { spawnSync } from "node:child_process";
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { fieldbookScript } from "../fieldbook.fixture.ts";

it("stops a run of a user's system that exceeds --timeout", () => {
  const file = join(mkdtempSync(join(tmpdir(), "fieldbook-patience-")), "spinning.ts");
  writeFileSync(
    file,
    `import { defineNode, defineSystem } from "@fieldbook/engine";
const node = defineNode({ name: "spinner", durable: [], init: () => ({}), on: {}, start() { for (;;); } });
export const spinning = defineSystem({
  id: "spinning", title: "Spinning", description: "", leavesOut: "", source: "", node, config: undefined,
  nodes: { default: 1, min: 1, max: 1 }, clients: 0, operations: 0, survives: [],
  workload: () => ({ clients: 0, timeout: 1, next: () => undefined, complete: () => ({ outcome: "ok" }) }),
  properties: [{ id: "none", description: "", judge: () => ({ verdict: "holds", message: "" }) }],
});
`,
  );
  const { stderr, status } = spawnSync(process.execPath, [fieldbookScript, "run", file, "--timeout", "1"], {
    encoding: "utf8",
    timeout: 60_000,
  });
  expect(stderr).toContain("a handler or property doesn't return");
  expect(status).not.toBe(0);
});
