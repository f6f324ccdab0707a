import { appendFileSync, readFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";
import { good } from "./manifests.fixture.ts";

const { dir, writeTempFile } = useTempDir();
const example = join(import.meta.dirname, "../../../../../editions/beacon-wireless/readiness");

it.each([
  ["config", 0, "Passed"],
  ["payments", 1, "Failed"],
  ["gateway", 2, "Unknown"],
])("checks the example's %s service, and exits %i", async (service, code, verdict) => {
  const args = ["ready", service, "--folder", example, "--today", "2026-12-22"];
  const text = await runFieldbook(...args);
  expect([text.code, text.out.trimEnd().split("\n").at(-1)!.split(":")[0]]).toEqual([code, verdict]);
  const json = await runFieldbook(...args, "--json");
  expect([json.code, JSON.parse(json.out)]).toMatchObject([code, { verdict: verdict.toLowerCase() }]);
});

it("applies every item to a drafted service, and passes once the printed lines are recorded", async () => {
  writeTempFile("web.yaml", good);
  await runFieldbook("ready", "init", dir);
  const folder = join(dir, "fieldbook");
  expect(readFileSync(join(folder, "fieldbook.yaml"), "utf8")).not.toMatch(/^ +has:/m);
  const { code, out } = await runFieldbook("ready", "--folder", folder);
  expect([code, out]).toEqual([2, expect.stringContaining('"item":"backup-was-restored"')]);
  appendFileSync(join(folder, "records.jsonl"), out.match(/^ +\{.*$/gm)!.join("\n"));
  expect((await runFieldbook("ready", "--folder", folder)).code).toBe(0);
  renameSync(join(folder, "records.jsonl"), join(folder, "records.ndjson"));
  expect((await runFieldbook("ready", "--folder", folder)).code).toBe(0);
});
