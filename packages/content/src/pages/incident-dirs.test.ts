import { join } from "node:path";
import { expect, it } from "vitest";
import { assemble, paths, useEdition, writeEdition } from "../editions/edition.fixture.ts";

useEdition();

const createIncident = (options: string): string =>
  `# Stuck\n\n## Alert\n\nDown.\n\n${[options, "setup", "request", "stored"].map((meta) => `~~~sh fault ${meta}\nx\n~~~\n`).join("\n")}`;

const incident = createIncident('on=ours name="The build queue" hosts="a b" files=queue within=3');

it("reports nothing for an incident with its files", () => {
  writeEdition("", { "pages/stuck.md": incident, "pages/queue/README.md": "# Secret", "pages/queue/notes.txt": "a" });
  const { pages, warnings, notices } = assemble();
  expect(pages.map(({ id }) => id)).toEqual(["pages/stuck"]);
  expect(warnings).toEqual([]);
  expect(notices).toEqual([expect.stringMatching(/queue\/README\.md: .*files= in pages\/stuck\.md/u)]);
});

it.each([
  ["is valid", incident],
  ["is a draft", `---\ndraft: true\n---\n${incident}`],
  ["has CRLF and a BOM", `\uFEFF${incident.replaceAll("\n", "\r\n")}`],
  ["has no alert", incident.replace("## Alert", "")],
  ["has no target", createIncident("files=queue")],
  ["has an unknown option", createIncident("on=ours hots=a files='./Queue/'")],
  ["has a path", createIncident("on=ours files=../ops/queue")],
  ["is indented", incident.replaceAll(/^/gmu, "    ")],
])("publishes a bystander, but nothing from the directory of an incident that %s", (_, text) => {
  const uses = ["queue", "queue-2"].map((dir) => `[a](${dir}/README.md) [b](${dir}/deep/run.py) ![c](${dir}/a.png)`);
  writeEdition("", {
    "pages/ops/stuck.md": text,
    "pages/ops/links.md": `${uses.join("\n\n")} ![d](queue/b.svg)`,
    "pages/ops/queue/README.md": "# Secret",
    "pages/ops/queue/SUMMARY.md": "- [Secret](README.md)",
    "pages/ops/queue/deep/run.py": "secret",
    "pages/ops/queue/a.png": "secret",
    "pages/ops/queue/b.svg": "<svg>secret</svg>",
    "pages/ops/queue-2/README.md": "# Bystander",
    "pages/ops/queue-2/deep/run.py": "1",
    "pages/ops/queue-2/a.png": "2",
    "pages/queue/README.md": "# Namesake",
  });
  const { pages, contents, files, warnings } = assemble();
  expect(pages.map(({ title }) => title)).toEqual(expect.arrayContaining(["Bystander", "Namesake"]));
  expect(JSON.stringify([pages, contents])).not.toMatch(/secret|data:image/iu);
  expect([...files.values()].toSorted()).toEqual(
    ["a.png", "deep/run.py"].map((file) => join(paths.dir, "pages/ops/queue-2", file)),
  );
  expect(warnings.filter(({ hint }) => hint.includes("files= in pages/ops/stuck.md"))).toHaveLength(4);
});

it.each([
  ["Sam's queue", `files="Sam's queue"`],
  ["build_queue", String.raw`files=build\_queue`],
  ["queue", 'name="The file=1 export" files=queue'],
  ["queue", "files=old files=queue"],
])("doesn't publish %s, given %s", (name, options) => {
  writeEdition("", { "pages/stuck.md": createIncident(`on=ours ${options}`), [`pages/${name}/README.md`]: "# Secret" });
  expect(assemble().pages.map(({ id }) => id)).toEqual(["pages/stuck"]);
});

it.each(["", "incidents/"])("doesn't publish an image from an incident in /%s", (parent) => {
  writeEdition("", {
    [`${parent}stuck.md`]: incident,
    [`${parent}queue/a.png`]: "secret",
    [`${parent}other/a.png`]: "1",
    "pages/a.md": `![a](../${parent}queue/a.png) ![b](../${parent}other/a.png)`,
  });
  expect([...assemble().files.values()]).toEqual([join(paths.dir, parent, "other/a.png")]);
});

it("keeps the pages around an incident that names its own directory", () => {
  writeEdition("", { "pages/ops/stuck.md": createIncident("on=ours files=."), "pages/ops/a.md": "# A" });
  expect(assemble().pages).toHaveLength(2);
});
