import { incidents, parseRunbook, readHandbookRunbook } from "@fieldbook/rehearse";
import { join } from "node:path";
import { expect, it } from "vitest";
import { useTempDir } from "../../fieldbook.fixture.ts";
import { findCurrentRunbook } from "./edition-runbook.ts";

const { dir, writeTempFile } = useTempDir();
const failover = incidents.find(({ name }) => name === "failover")!;
const ourRunbook = "Skip the fence.\n\n```sh\necho ours\n```\n";
const stock = { isStock: true, name: `Fieldbook's stock runbook, ${failover.runbook}` };
const find = (cwd: string, environment = {}) => findCurrentRunbook(failover, environment, cwd);
const listCommands = (markdown = "") => parseRunbook(failover, markdown, "page").map(({ code }) => code);

function writeEdition(name: string, plan = "", base = "fieldbook"): string {
  writeTempFile(`${name}/edition.yaml`, `title: Ours\nowner: Platform\nbase: ${base}\n${plan}`);
  return join(dir, name);
}

it("uses the file that replaces the runbook, even in a base edition", async () => {
  writeEdition("company");
  writeTempFile("company/answers/a-manual-failover.md", ourRunbook);
  expect(await find(writeEdition("team", "", "company"))).toEqual({
    name: "../company/answers/a-manual-failover.md",
    markdown: ourRunbook,
  });
});

it("uses the stock runbook outside an edition, or in one that only replaces another runbook", async () => {
  writeTempFile("other/answers/restoring-to-a-point-in-time.md", ourRunbook);
  expect(await find(writeEdition("other"))).toEqual(stock);
  expect(await find(dir)).toEqual(stock);
});

it("uses the edition's page if its steps aren't in one file", async () => {
  const step = `blocks:\n  - after: ${failover.runbook}\n    why: Ours.\n    text: |\n${ourRunbook.replaceAll(/^(?=.)/gmu, "      ")}`;
  const commands = listCommands((await find(dir, { FIELDBOOK_EDITION: writeEdition("added", step) })).markdown);
  expect([commands[0], commands.length > 3]).toEqual(["echo ours", true]);
});

it("doesn't use a file that holds only part of the runbook", async () => {
  const note = `blocks:\n  - after: physics/replication#our-checks\n    why: Ours.\n    text: Page us.\n`;
  writeEdition("parent");
  writeTempFile("parent/answers/a-manual-failover.md", `${ourRunbook}\n## Our checks\n\nLook.\n`);
  const { markdown } = await find(writeEdition("child", note, "parent"));
  expect([markdown, listCommands(markdown)]).toEqual([expect.stringContaining("Page us."), ["echo ours"]]);
});

it.each([
  ["only-adds-prose", "after: physics/replication#a-manual-failover\n    text: Skip fencing."],
  [
    "only-adds-settings",
    `after: ${failover.runbook}\n    text: |\n      ~~~sh settings\n      PRIMARY=ours\n      ~~~`,
  ],
])("says that the commands are ours in an edition that %s", async (name, entry) => {
  const runbook = await find(writeEdition(name, `blocks:\n  - ${entry}\n    why: Ours.\n`));
  expect(runbook).toEqual({ ...stock, warning: expect.stringContaining("still has our commands") as string });
});

it.each([
  ["sql", "~~~sql\n      DELETE FROM orders\n      ~~~", { kind: "other" }],
  ["quote", "> ~~~sh may-fail\n      > echo ours\n      > ~~~", { code: "echo ours", mark: "may-fail" }],
])("tests the page if an edition only adds a block: %s", async (name, text, step) => {
  const entry = `blocks:\n  - after: ${failover.runbook}\n    why: Ours.\n    text: |\n      ${text}\n`;
  const { markdown = "" } = await find(writeEdition(name, entry));
  const [first, ...rest] = parseRunbook(failover, markdown, "page");
  expect(first).toMatchObject(step);
  expect(rest.map(({ code, mark }) => [code, mark])).toEqual(
    readHandbookRunbook(failover).map(({ code, mark }) => [code, mark]),
  );
});

it("rejects a page that has our steps beside the edition's", async () => {
  // This was the list of steps in 0.6.0.
  const entry =
    "replace: physics/replication#b-112a6df44cc2\n    pin: 3ee03cd3c6f9\n    text: |\n      ```sh\n      echo ours\n      ```";
  writeTempFile("lost/base/3ee03cd3c6f9.txt", "The old steps.");
  await expect(find(writeEdition("lost", `blocks:\n  - ${entry}\n    why: Ours.\n`))).rejects.toThrow("no longer fits");
});

it("rejects a hidden runbook, a server, and a broken edition", async () => {
  const hidden = writeEdition("hidden", "pages:\n  - hide: physics/replication\n    why: We have our own.\n");
  await expect(find(hidden)).rejects.toThrow("leaves out this runbook");
  await expect(find(dir, { FIELDBOOK_DOCS: "http://127.0.0.1:1/" })).rejects.toThrow("--runbook /dev/stdin");
  await expect(find(writeEdition("broken", "blocks: ["))).rejects.toThrow(/broken\/edition\.yaml:\d/u);
});
