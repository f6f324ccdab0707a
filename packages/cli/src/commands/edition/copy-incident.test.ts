import { bookDir } from "@fieldbook/book/dir";
import { listStockIncidentFiles, loadStockIncident } from "@fieldbook/content/stock-incidents";
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { runFieldbookWith, useTempDir } from "../../fieldbook.fixture.ts";
import { findIncident } from "../rehearse/find-incident.ts";

const { dir, writeTempFile } = useTempDir();

function createEdition(name: string) {
  writeTempFile(`${name}/edition.yaml`, "title: Ours\nowner: Us\nbase: fieldbook\n");
  const environment = { FIELDBOOK_EDITION: join(dir, name), XDG_STATE_HOME: dir };
  const copy = (incident: string) => runFieldbookWith(environment, "edition", "copy-incident", incident);
  return { environment, copy, rehearsals: join(dir, name, "pages/rehearsals") };
}

it.each(listStockIncidentFiles(bookDir))("copies %s as an incident that plays the same way", async (name) => {
  const { environment, copy } = createEdition(name);
  const { code, out } = await copy(name);
  expect([code, out]).toEqual([0, expect.stringContaining(`fieldbook rehearse rehearsals/${name}\n`)]);
  const { blockTexts, files, variations } = loadStockIncident(bookDir, name);
  const copied = findIncident(`rehearsals/${name}`, environment).file!;
  expect([copied.blockTexts, copied.files, copied.variations]).toEqual([blockTexts, files, variations]);
  expect([copied.isStock, findIncident(name, environment).file?.isStock]).toEqual([undefined, true]);
});

it.each(["reconnect-storm.md", "reconnect-storm/notes.txt"])("copies nothing if %s exists", async (file) => {
  const name = `has-${file.slice(-2)}`;
  const { copy, rehearsals } = createEdition(name);
  const bystander = writeTempFile(`${name}/pages/rehearsals/${file}`, "ours");
  const before = readdirSync(rehearsals, { recursive: true });
  expect(await copy("reconnect-storm")).toMatchObject({
    code: 2,
    err: expect.stringContaining("already exists") as unknown,
  });
  expect([readdirSync(rehearsals, { recursive: true }), readFileSync(bystander, "utf8")]).toEqual([before, "ours"]);
});

it("doesn't write through a broken symlink", async () => {
  const { copy, rehearsals } = createEdition("linked");
  mkdirSync(rehearsals, { recursive: true });
  symlinkSync(join(dir, "elsewhere.md"), join(rehearsals, "reconnect-storm.md"));
  expect((await copy("reconnect-storm")).code).toBe(2);
  expect(existsSync(join(dir, "elsewhere.md"))).toBe(false);
});

it.each([
  [["reconect-storm", dir], 'Did you mean "reconnect-storm"?'],
  [["failover", dir], "isn't one of the incidents that are written in Markdown"],
  [["reconnect-storm", dir], "has no edition.yaml"],
])("rejects %j", async (args, message) => {
  const { code, err } = await runFieldbookWith({}, "edition", "copy-incident", ...args);
  expect([code, err]).toEqual([2, expect.stringContaining(message)]);
});
