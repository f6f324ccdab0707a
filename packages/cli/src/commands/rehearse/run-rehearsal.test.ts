import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { createStandIns, createTerminal } from "./container/stand-in-engine.fixture.ts";
import { runRehearsal } from "./run-rehearsal.ts";

it("plays a Markdown incident's variation that hasn't been passed", async () => {
  const { isTTY } = process.stdin;
  process.stdin.isTTY = true;
  onTestFinished(() => void (process.stdin.isTTY = isTTY));
  const { dir, environment, readRequest } = createStandIns({ podman: {} }, { code: 1 });
  mkdirSync(join(dir, "fieldbook"));
  writeFileSync(join(dir, "fieldbook/rehearsals.json"), '{ "reconnect-storm": ["long-queue"] }');
  await runRehearsal("reconnect-storm", { container: true }, createTerminal(true).terminal, environment);
  expect(readRequest().seeds.map((seed) => seed % 2)).toEqual([1]);
});
