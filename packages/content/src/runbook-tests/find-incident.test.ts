import { chmodSync, renameSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { EditionDir } from "../editions/edition-dir.ts";
import { assemble, paths, useEdition, write, writeEdition } from "../editions/edition.fixture.ts";
import { IncidentFinder, loadTestIncident } from "./find-incident.ts";

useEdition();

const incident = ["setup", "request", "on=ours files=queue"].reduce(
  (text, options) => `${text}\n~~~sh fault ${options}\ntrue\n~~~\n`,
  "# Outage\n\n## Alert\n\nIt's down.\n",
);
const program = "work\n".repeat(10_000);

beforeEach(() => writeEdition("", { "pages/outage.md": incident, "pages/queue/worker.py": program }));

const findOutage = () =>
  new IncidentFinder(new EditionDir(paths.dir), paths.book).find("outage", { path: "a.md", line: 1 });

it.each(["testedBy: outage", "testedBy: gone", "tested_by: Ada"])(
  "lists the pages and reads the incident no more often for ten runbooks with %j than for one",
  (line) => {
    const [listPages, read] = [vi.spyOn(EditionDir.prototype, "listPages"), vi.spyOn(EditionDir.prototype, "read")];
    onTestFinished(() => void vi.restoreAllMocks());
    const countReads = (runbookCount: number): readonly number[] => {
      for (let index = 0; index < runbookCount; index += 1)
        write(`pages/fix-${index}.md`, `---\n${line}\n---\n# Fix\n`);
      vi.clearAllMocks();
      assemble();
      return [listPages.mock.calls.length, read.mock.calls.filter(([file]) => file === "pages/outage.md").length];
    };
    expect(countReads(1)).toEqual(countReads(10));
  },
);

it("reports a missing incident at each runbook that names it", () => {
  const finder = new IncidentFinder(new EditionDir(paths.dir), paths.book);
  for (const path of ["a.md", "b.md"]) expect(() => finder.find("gone", { path, line: 2 })).toThrow(`${path}:2`);
});

it("only holds an incident's files while it runs", () => {
  const found = findOutage();
  expect(JSON.stringify(found).length).toBeLessThan(program.length / 10);
  expect(loadTestIncident(new EditionDir(paths.dir), paths.book, found)).toMatchObject({
    files: [{ base64: btoa(program) }],
  });
});

it.each([
  ["edited", () => write("pages/queue/worker.py", "sleep")],
  ["added", () => write("pages/queue/empty.py", "")],
  ["renamed", (path: string) => renameSync(path, `${path}c`)],
  ["made executable", (path: string) => chmodSync(path, 0o755)],
])("doesn't run an incident after one of its files was %s", (_, change) => {
  const found = findOutage();
  change(join(paths.dir, "pages/queue/worker.py"));
  expect(() => loadTestIncident(new EditionDir(paths.dir), paths.book, found)).toThrow("This incident changed");
});

const withVariations = (...names: readonly string[]): string =>
  `## Alert\n\nIt's down.\n${names.map((name) => `\n~~~sh fault variation=${name}\ntrue\n~~~\n`).join("")}`;

const find = (name: string, dir = paths.dir) =>
  new IncidentFinder(new EditionDir(dir), paths.book).find(name, { path: "a.md", line: 1 });

it("finds a stock Markdown incident, and only reads its files to run it", () => {
  write("rehearsals/stuck.md", incident, paths.book);
  write("pages/stuck.md", "# A runbook with the same name\n");
  const found = find("stuck");
  write("rehearsals/queue/worker.py", program, paths.book);
  expect(loadTestIncident(new EditionDir(paths.dir), paths.book, found)).toMatchObject({
    isStock: true,
    files: [{ base64: btoa(program) }],
  });
});

it("prefers the edition's incident to a stock Markdown one, and counts the variations of each", () => {
  write("rehearsals/stuck.md", withVariations("a", "b"), paths.book);
  const stock = find("stuck");
  write("pages/stuck.md", withVariations("a", "b", "c"));
  expect([stock.variations, stock.file]).toEqual([2, undefined]);
  expect(find("stuck")).toMatchObject({ variations: 3, file: "pages/stuck.md" });
  write("pages/stuck.md", withVariations("a", "b"));
  expect(find("stuck").fingerprint).not.toBe(stock.fingerprint);
});

it("doesn't run a stock incident in place of a base edition's", () => {
  write("rehearsals/outage.md", withVariations("a"), paths.book);
  const team = join(paths.tmp, "team");
  write("edition.yaml", "title: Team\nowner: Acme\nbase: ours\n", team);
  expect(() => find("outage", team)).toThrow("which is a base edition's incident");
});
