import { join } from "node:path";
import { expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";
import { readDocs } from "./read-docs.ts";
import { createUser } from "./site.fixture.ts";

const { dir, writeTempFile } = useTempDir();
const chapter =
  "# Queues\n\n**Review status:** None.\n\n## Shedding\n\nReject early.\n\n### Priority\n\nPayments first.\n\n<!-- Question: Who goes ahead? -->\n## Topics\n\nUse pub/sub.\n<!-- Renamed: fan-out topics -->\n";

function writeDocs(name: string, url: string, chapterDir = ""): string {
  writeTempFile(
    `${name}/llms.txt`,
    `# Ours\n\n- [Queues](${url}${chapterDir}load/queues.md): A.\n- [Symptoms](${url}${chapterDir}what-breaks.md): C.\n- [Run](${url}docs/guides/run.md): B.\n`,
  );
  writeTempFile(`${name}/${chapterDir}load/queues.md`, chapter);
  writeTempFile(`${name}/${chapterDir}what-breaks.md`, "# Symptoms\n\n## Disk full\n\nCheck logs.\n");
  writeTempFile(`${name}/docs/guides/run.md`, "# Run\n\nPass a seed.\n");
  return join(dir, name);
}

const site = writeDocs("site", "./");
const user = createUser(dir);
const docs = (...args: string[]) => user.docs(site, ...args);

it.each([
  ["package", "", "book/"],
  ["root", "/", ""],
  ["under-docs", "https://a.example/docs/", ""],
  ["under-book", "https://a.example/x/book/", ""],
])("reads the same IDs from the %s layout", (name, url, chapterDir) => {
  expect([...readDocs(writeDocs(name, url, chapterDir)).pages.keys()]).toEqual([
    "load/queues",
    "what-breaks",
    "docs/guides/run",
  ]);
});

it("lists the pages", async () => {
  expect((await docs()).out).toBe("Ours\nload/queues      Queues\nwhat-breaks      Symptoms\ndocs/guides/run  Run\n");
});

it("answers a question", async () => {
  expect(JSON.parse((await docs("when", "to", "reject", "--json")).out)).toEqual({
    handbook: "Ours",
    results: [
      { id: "load/queues#shedding", title: "Queues – Shedding", heading: "Shedding", excerpt: "Reject early." },
    ],
  });
});

it.each([
  "load/queues#shedding",
  "../load/queues.md#shedding",
  "https://a.example/handbook/load/queues/?found=x#shedding",
])("prints %s with its subsections and the review status", async (id) => {
  expect((await docs(id)).out).toBe(
    "## Shedding\n\nReject early.\n\n### Priority\n\nPayments first.\n\n**Review status:** None.\n\n(Ours, load/queues#shedding)\n",
  );
});

it.each([
  [["guides/run"], 0, "Pass a seed."],
  [["docs/guides/run.md"], 0, "Pass a seed."],
  [["load/queues#fan-out"], 0, "Use pub/sub.\n\n**Review"],
  [["pub/sub"], 0, "load/queues#topics"],
  [["who goes ahead"], 0, "load/queues#priority"],
  [["the disk is full"], 0, "what-breaks#disk-full"],
  [["https://a.example/what-breaks/#disk-full"], 0, "Check logs."],
  [["seed for tomato plants"], 0, "No close match in Ours."],
  [['"early reject"'], 0, "No section has that exact phrase"],
  [["answers/nope"], 2, "has no page answers/nope"],
  [["xylophone"], 1, "Nothing in Ours matches"],
  [["../site/llms.txt"], 1, "Nothing in Ours matches"],
  [["load/queues#nope"], 2, "load/queues#topics"],
  [["load/shed"], 2, "load/queues#shedding"],
  [["--from", dir], 2, "has no llms.txt"],
])("%j exits with %i", async (args, exitCode, text) => {
  const { code, out, err } = await docs(...args);
  expect([code, out + err]).toEqual([exitCode, expect.stringContaining(text)]);
});

writeTempFile(
  "edition/llms.txt",
  "# Ours\n\n- [DB](/load/db.md): A.\n- [Failover](/pages/db/runbooks/failover.md): B.\n",
);
writeTempFile("edition/pages/db/runbooks/failover.md", "# Failover\n\nPage us.\n");
writeTempFile(
  "edition/load/db.md",
  `# DB

### Freeing space

<!-- ID: full -->
<!-- Answer: yes -->
<!-- Error: table "<name>" is full -->

Grow it.

**Warning:** Delete nothing.

#### Later

Add an alert.
<!-- Renamed: answers/full full -->
`,
);
const editionDocs = (...args: string[]) => user.docs(join(dir, "edition"), ...args);

it("answers a pasted error with the title, the first paragraph, and the warning", async () => {
  const error = '12:00:01 ERROR: table "orders" is full';
  expect((await editionDocs(error)).out).toMatch(
    /^Freeing space\n {2}load\/db#full\n {2}Explains: table "<name>" is full\n {2}Grow it\.\n {2}Warning: Delete nothing\.\n/,
  );
  expect(JSON.parse((await editionDocs(error, "--json")).out)).toMatchObject({
    results: [{ id: "load/db#full", excerpt: "Grow it.\nWarning: Delete nothing." }],
  });
});

it.each([
  ["load/db#full", "load/db#full", "### Freeing space\n\nGrow it."],
  ["answers/full", "load/db#full", "Grow it."],
  ["https://a.example/x/answers/full/#b-12ab", "load/db#full", "Grow it."],
  ["https://a.example/answers/full/#later", "load/db#later", "Add an alert."],
  ["pages/db/runbooks/failover", "pages/db/runbooks/failover", "Page us."],
])("reads %s as %s", async (input, id, text) => {
  expect(JSON.parse((await editionDocs(input, "--json")).out)).toMatchObject({
    id,
    text: expect.stringContaining(text) as string,
  });
});

it("never has an assistant download a package that has Fieldbook's name", async () => {
  const { out } = await runFieldbook("docs", "--skill");
  expect(new Set(out.match(/\bnpx \S+/g))).toEqual(new Set(["npx --no-install"]));
});
