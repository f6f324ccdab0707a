import { readFileSync, symlinkSync } from "node:fs";
import { join, relative } from "node:path";
import { expect, it } from "vitest";
import { runFieldbookWith, useTempDir } from "../../fieldbook.fixture.ts";
import type { Task } from "./container/protocol.ts";
import { reportResult } from "./container/rehearse-in-container.ts";
import { createTerminal } from "./container/stand-in-engine.fixture.ts";
import { findIncident } from "./find-incident.ts";
import { Progress } from "./progress.ts";

const { dir, writeTempFile } = useTempDir();
const incident = "# A locked table\n\n## Alert\n\nDown.\n\n~~~sh fault\ntrue\n~~~\n";

function createEdition(name: string, pages: Readonly<Record<string, string | Uint8Array>>, base = "fieldbook") {
  writeTempFile(`${name}/edition.yaml`, `title: Ours\nowner: Us\nbase: ${base}\n`);
  for (const [file, text] of Object.entries(pages)) writeTempFile(`${name}/pages/${file}`, text);
  const environment = { FIELDBOOK_EDITION: join(dir, name), XDG_STATE_HOME: dir };
  const list = async () => {
    const { out } = await runFieldbookWith(environment, "rehearse", "--json");
    return JSON.parse(out) as Record<"editionIncidents" | "incidents", { name: string; passed?: number }[]>;
  };
  /** Reports a pass as a container would. */
  const pass = (argument: string, task: Partial<Task> = {}) =>
    reportResult(
      { incident: findIncident(argument, environment).file!, seeds: [0], options: {}, ...task },
      { code: 0, hasPlayed: true },
      { terminal: createTerminal().terminal, isJson: false, progress: new Progress(environment) },
    );
  return { environment, list, pass };
}

it("lists the edition's incidents first, including broken ones", async () => {
  const { environment } = createEdition("listed", {
    "a.md": incident.replace("fault", "fault on=gateway"),
    "b.md": incident.replace("true", "fi"),
    "draft.md": `---\ndraft: true\n---\n${incident}`,
    "latin1.md": Buffer.from([0xe9, 0x0a]),
    "plain.md": "# No fault here\n",
    "postmortems/it's locked.md": incident,
  });
  const { code, out } = await runFieldbookWith(environment, "rehearse");
  expect(code).toBe(0);
  expect(out).toMatch(
    /^Your edition's incidents:\n\na\n +Can't be played\..*a\.md:7:.*\nb\n.*b\.md:8:.*\n'postmortems\/it.*locked'\n +Down\n +0 of 1 passed\n\nFieldbook's incidents:\n\nblocked-table/su,
  );
  expect(out).toMatch(/^Next: +fieldbook rehearse (?:--container )?'postmortems\/it/mu);
  expect(out).not.toMatch(/^(?:draft|plain|latin1)/mu);
});

it("lists a base edition's incidents, unless a page replaces them", async () => {
  createEdition("parent", { "kept.md": incident, "replaced.md": incident });
  const { editionIncidents } = await createEdition("child", { "replaced.md": "# Text\n" }, "parent").list();
  expect(editionIncidents.map(({ name }) => name)).toEqual(["kept"]);
});

it("lists and finds the stock incidents in a broken edition", async () => {
  const { environment } = createEdition("broken", {}, "[");
  const { code, out, err } = await runFieldbookWith(environment, "rehearse");
  expect([code, out, err]).toEqual([
    0,
    expect.stringMatching(/^blocked-table/u),
    expect.stringContaining("edition.yaml"),
  ]);
  expect(findIncident("redis-full", environment).name).toBe("redis-full");
});

it("takes a page's name and every path to it for the same incident", () => {
  const { environment } = createEdition("named", { "postmortems/v1.2.md": incident });
  const path = join(dir, "named/pages/postmortems/v1.2.md");
  symlinkSync(join(dir, "named"), join(dir, "link"));
  const pages = [
    ...["postmortems/v1.2", "postmortems/v1.2.md", "pages/postmortems/v1.2.md"].map((name) =>
      findIncident(name, environment),
    ),
    ...[path, relative(".", path), path.replace("named", "link")].map((name) => findIncident(name, {})),
  ].map(({ file }) => file?.page);
  expect(pages[0]?.name).toBe("postmortems/v1.2");
  expect(new Set(pages.map((page) => page?.key)).size).toBe(1);
});

it("suggests the edition's names", () => {
  const { environment } = createEdition("typo", { "postmortems/locked.md": incident });
  expect(() => findIncident("postmortems/lockd", environment)).toThrow('Did you mean "postmortems/locked"?');
});

it("keeps passes apart, and keeps the ones that were saved before", async () => {
  const saved = { "redis-full": ["no-ttl"], future: { best: 1 } };
  const file = writeTempFile("fieldbook/rehearsals.json", JSON.stringify(saved));
  const pages = { "checkout.md": incident, "locked.md": incident, "tested.md": incident };
  const [ours, theirs] = [createEdition("a/handbook", pages), createEdition("b/handbook", pages)];
  await ours.pass("locked");
  await ours.pass("pages/checkout");
  await ours.pass("tested", { runbook: { name: "fix.md" } });
  await ours.pass(writeTempFile("a/handbook/elsewhere.md", incident));
  const { editionIncidents, incidents } = await ours.list();
  expect(editionIncidents).toMatchObject([
    { name: "pages/checkout", passed: 1 },
    { name: "locked", passed: 1 },
    { name: "tested", passed: 0 },
  ]);
  expect(incidents.filter(({ passed }) => passed !== 0)).toMatchObject([{ name: "redis-full" }]);
  expect((await theirs.list()).editionIncidents.map(({ passed }) => passed)).toEqual([0, 0, 0]);
  const passes = JSON.parse(readFileSync(file, "utf8")) as object;
  expect(passes).toMatchObject(saved);
  expect(Object.keys(passes).filter((key) => key !== "passedOn")).toHaveLength(4);
  const { out } = await runFieldbookWith(ours.environment, "rehearse", "--link", "https://example.org/tracks/a/");
  expect(out.match(/(?<=[:&])[^:&]+(?=%3A)/gu)).toEqual(["pages%2Fcheckout", "locked", "redis-full"]);
});

it("lets an edition's page keep a name that a stock Markdown incident has too", async () => {
  const { environment } = createEdition("clash", { "reconnect-storm.md": incident });
  expect(findIncident("reconnect-storm", environment).summary).toBe("A locked table");
  expect(findIncident("reconnect-storm", {}).file?.isStock).toBe(true);
  const { out } = await runFieldbookWith(environment, "rehearse");
  expect(out.match(/^reconnect-storm/gmu)).toHaveLength(1);
});
