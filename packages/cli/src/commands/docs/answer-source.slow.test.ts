import { dirname } from "node:path";
import { expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();
const id = "answers/a-manual-failover";

it("prints an answer's source, which reads back as the edition's untested answer", { timeout: 240_000 }, async () => {
  const { out: source, code } = await runFieldbook("docs", "--source", "physics/replication#a-manual-failover");
  expect([code, source]).toEqual([0, expect.stringMatching(/^---\ntitle: A manual PostgreSQL failover\n.*basedOn: /s)]);
  writeTempFile("edition.yaml", "title: Ours\ncompany: Acme\nowner: Us\nbase: fieldbook\n");
  writeTempFile(`${id}.md`, source.replace('fence "$PRIMARY" && echo fenced', "echo fenced"));
  const { out } = await runFieldbook("docs", "--from", dir, id);
  expect(out).toMatch(/^### A manual PostgreSQL failover\n\n\*\*Test status:\*\* No automated test/);
  expect(out).toContain("\necho fenced\n");
  expect(source + out).not.toMatch(/We ran every step|Restored service|checked by a model|General advice/);
});

it("says who wrote a stock answer in the text output, but not in JSON or search", { timeout: 240_000 }, async () => {
  const edition = dirname(writeTempFile("stock/edition.yaml", "title: Ours\nowner: Platform\nbase: fieldbook\n"));
  const line = "General advice from Fieldbook, drafted by an AI model. Platform hasn’t reviewed or changed it.";
  const read = async (...args: string[]) => (await runFieldbook("docs", "--from", edition, ...args)).out;
  const { text } = JSON.parse(await read(id, "--json")) as { text: string };
  expect(await read(id)).toContain(text.replace("### A manual PostgreSQL failover\n\n", `$&${line}\n\n`));
  expect(await read("answers")).toContain(`### A manual PostgreSQL failover\n\n${line}\n\n`);
  expect(text + (await read("manual PostgreSQL failover"))).not.toContain("General advice");
});

it.each([
  [[], "--source needs an answer"],
  [["answers/a-manual-failovre"], id],
])("rejects --source %j", { timeout: 120_000 }, async (args, message) => {
  expect(await runFieldbook("docs", "--source", ...args)).toMatchObject({
    code: 2,
    out: "",
    err: expect.stringContaining(message) as string,
  });
});
