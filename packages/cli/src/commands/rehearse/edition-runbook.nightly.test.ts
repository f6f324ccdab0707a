import { incidents, parseRunbook } from "@fieldbook/rehearse";
import { join } from "node:path";
import { expect, it } from "vitest";
import { runFieldbookWith, useTempDir } from "../../fieldbook.fixture.ts";
import { findUntestedRunbookWarning } from "./edition-runbook.ts";

const { dir, writeTempFile } = useTempDir();
const failover = incidents.find(({ name }) => name === "failover")!;
const ourRunbook = "Skip the fence.\n\n```sh\necho ours\n```\n";
const pipeFrom = (edition: string): string =>
  `fieldbook docs --from '${edition}' '${failover.runbook}' | fieldbook rehearse failover --runbook /dev/stdin`;

function writeEdition(name: string, plan = "", base = "fieldbook"): string {
  writeTempFile(`${name}/edition.yaml`, `title: Ours\nowner: Platform\nbase: ${base}\n${plan}`);
  return join(dir, name);
}

it("names the file that replaces the runbook, even in a base edition", async () => {
  writeEdition("company");
  writeTempFile("company/answers/a-manual-failover.md", ourRunbook);
  expect(await findUntestedRunbookWarning(failover, {}, writeEdition("team", "", "company"))).toBe(
    `"Ours" has its own version of this runbook, which wasn't tested. To test it:
  fieldbook rehearse failover --runbook '../company/answers/a-manual-failover.md'`,
  );
});

it("says nothing outside an edition, or in one that only replaces another runbook", async () => {
  writeTempFile("other/answers/restoring-to-a-point-in-time.md", ourRunbook);
  expect(await findUntestedRunbookWarning(failover, {}, writeEdition("other"))).toBeUndefined();
  expect(await findUntestedRunbookWarning(failover, {}, dir)).toBeUndefined();
});

it("offers a command that tests the edition's steps if they aren't in one file", async () => {
  const step = `blocks:\n  - after: ${failover.runbook}\n    why: Ours.\n    text: |\n${ourRunbook.replaceAll(/^(?=.)/gmu, "      ")}`;
  const environment = { FIELDBOOK_EDITION: writeEdition("added", step) };
  expect(await findUntestedRunbookWarning(failover, environment, dir)).toContain(pipeFrom("added"));
  // The variable may only have been set for the first command.
  const { out } = await runFieldbookWith(
    { XDG_CACHE_HOME: join(dir, "cache") },
    "docs",
    "--from",
    join(dir, "added"),
    failover.runbook,
  );
  expect(parseRunbook(failover, out, "stdin")[0]?.code).toBe("echo ours");
});

it("doesn't name a file that holds only part of the runbook", async () => {
  const note = `blocks:\n  - after: physics/replication#our-checks\n    why: Ours.\n    text: Page us.\n`;
  writeEdition("parent");
  writeTempFile("parent/answers/a-manual-failover.md", `${ourRunbook}\n## Our checks\n\nLook.\n`);
  expect(await findUntestedRunbookWarning(failover, {}, writeEdition("child", note, "parent"))).toContain(
    pipeFrom("."),
  );
});

it.each([
  ["only-adds-prose", "after: physics/replication#a-manual-failover\n    text: Skip fencing."],
  [
    "only-adds-settings",
    `after: ${failover.runbook}\n    text: |\n      ~~~sh settings\n      PRIMARY=ours\n      ~~~`,
  ],
  // This was the list of steps in 0.6.0.
  [
    "has-lost-its-place",
    "replace: physics/replication#b-112a6df44cc2\n    pin: 3ee03cd3c6f9\n    text: |\n      ```sh\n      echo ours\n      ```",
  ],
])("doesn't offer to test our commands in its name for an edition that %s", async (name, entry) => {
  writeTempFile(`${name}/base/3ee03cd3c6f9.txt`, "The old steps.");
  const edition = writeEdition(name, `blocks:\n  - ${entry}\n    why: Ours.\n`);
  expect(await findUntestedRunbookWarning(failover, {}, edition)).toMatch(/still has our commands.*--runbook FILE$/su);
});

it("warns if the edition hides the runbook", async () => {
  const edition = writeEdition("hidden", "pages:\n  - hide: physics/replication\n    why: We have our own.\n");
  expect(await findUntestedRunbookWarning(failover, {}, edition)).toContain("leaves out this runbook");
});

it("says that it can't tell for a server or a broken edition", async () => {
  const fromServer = await findUntestedRunbookWarning(failover, { FIELDBOOK_DOCS: "http://127.0.0.1:1/" }, dir);
  expect(fromServer).toMatch(/^If http:\/\/127\.0\.0\.1:1\/ has its own version .* wasn't tested/u);
  expect(await findUntestedRunbookWarning(failover, {}, writeEdition("broken", "blocks: ["))).toMatch(
    /^Your edition can't be read: broken\/edition\.yaml:\d.*wasn't tested/su,
  );
});
