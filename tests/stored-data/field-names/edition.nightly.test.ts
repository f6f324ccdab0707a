import { cpSync } from "node:fs";
import { join } from "node:path";
import { readEvidence } from "@fieldbook/lab/node";
import { expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../../packages/cli/src/fieldbook.fixture.ts";

const stored = join(import.meta.dirname, "testdata", "0.10.0", "acme");
const { dir } = useTempDir();

it("verifies an edition from 0.10.0 with the same sentences and numbers", { timeout: 120_000 }, async () => {
  const edition = join(dir, "acme");
  cpSync(stored, edition, { recursive: true });
  expect(await runFieldbook("edition", "verify", edition)).toMatchObject({ code: 0 });
  for (const id of ["a-short-queue-works", "twenty-hard-dependencies"]) {
    const { description, sides, engine } = readEvidence(join(stored, "evidence"), id)!;
    const rerun = readEvidence(join(edition, "evidence"), id)!;
    expect(rerun).toMatchObject({ description, sides });
    expect(rerun.engine).not.toEqual(engine);
  }
});
