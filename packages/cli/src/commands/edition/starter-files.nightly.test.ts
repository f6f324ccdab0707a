import { listMissingPackages } from "@fieldbook/rehearse";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { runFieldbookWith, useTempDir } from "../../fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();
const canRun = process.platform === "linux" && listMissingPackages(["postgres", "pgbouncer"]).length === 0;

async function createEdition(name: string) {
  const edition = join(dir, name);
  const run = (...args: string[]) => runFieldbookWith({ FIELDBOOK_EDITION: edition, XDG_STATE_HOME: dir }, ...args);
  await run("edition", "new", edition, "--package", writeTempFile("fieldbook-1.2.3.tgz", ""));
  return { run, runbook: join(edition, "pages/postmortems/playable-runbook.md") };
}

const listing = (passed: number) => new RegExp(`^postmortems/playable\\n.*\\n +${passed} of 1 passed$`, "mu");

describe.skipIf(!canRun)("a new edition", { timeout: 400_000 }, () => {
  it("has a runbook that passes its test, which isn't a person's pass", async () => {
    const { run, runbook } = await createEdition("tested");
    expect(readFileSync(runbook, "utf8")).not.toMatch(/^passed:/mu);
    const { code, out } = await run("edition", "test", "--record");
    expect([code, out]).toEqual([0, expect.stringContaining("Passed. 3 of 4 steps run.")]);
    expect(await run("edition", "check", "--strict")).toMatchObject({ code: 0 });
    expect((await run("rehearse")).out).toMatch(listing(0));
  });

  it("remembers a detached pass at its incident, even if the grade is asked for elsewhere", async () => {
    const { run } = await createEdition("played");
    const { id } = JSON.parse((await run("rehearse", "postmortems/playable", "--detach", "--json")).out) as {
      id: string;
    };
    const type = (command: string) => runFieldbookWith({ XDG_STATE_HOME: dir }, "rehearse", "--in", id, command);
    await type("systemctl disable --now report; ssh db1 systemctl restart postgresql");
    const { code, out } = await type("exit");
    expect([code, out]).toEqual([0, expect.stringContaining("Progress: postmortems/playable, 1 of 1 passed")]);
    expect((await run("rehearse")).out).toMatch(listing(1));
  });

  it("fails its check once an incident can't be played", async () => {
    const { run } = await createEdition("broken");
    writeTempFile("broken/pages/typo.md", "# Typo\n\n## Alert\n\nDown.\n\n~~~sh fault\nif then (\n~~~\n");
    const { code, out } = await run("edition", "check", "--strict");
    expect([code, out]).toEqual([
      1,
      expect.stringContaining("broken/pages/typo.md:8: warning: This incident can't be played."),
    ]);
  });
});
