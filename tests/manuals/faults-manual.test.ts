import { checks, clientSettings, experimentNames, resolveConfig } from "@fieldbook/faults";
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { formatClientsPage } from "../../tools/http-clients-page.ts";
import { readConfirmations } from "../../tools/manuals/http-clients.ts";
import { repoPath } from "../../tools/shared/paths.mjs";
import { chapters } from "../../tools/book/snippets.ts";

const read = (path: string): string => readFileSync(repoPath(path), "utf8");
const manual = read("docs/guides/faults.md") + read("docs/reference/faults.md");

it.each(Object.entries(checks))("%s links to a section and a checklist item that exist", (_, { section, item }) => {
  const [chapter, id] = section.split("/#");
  const ids = chapters.find((page) => page.id === chapter)!.blocks.map((block) => block.id);
  expect(ids).toContain(id);
  if (item !== undefined) expect(read("book/readiness.yaml")).toContain(`#${item}\n`);
});

it("the manual covers every experiment and check", () => {
  expect([...experimentNames, ...Object.keys(checks)].filter((name) => !manual.includes(`\`${name}\``))).toEqual([]);
});

it("every config in the manual is valid", () => {
  const configs = [...manual.matchAll(/```yaml\n(.*?)```/gs)].map(([, text]) => text!);
  const flags = { command: ["./shop"], request: ["GET /"], dependency: ["API_URL"] };
  expect(configs.length).toBeGreaterThan(4);
  for (const text of configs) expect(() => resolveConfig({ path: "faults.yaml", text }, flags)).not.toThrow();
});

it("docs/reference/http-clients.md matches the stored results (to regenerate it, run tools/http-clients-page.ts)", () => {
  expect(read("docs/reference/http-clients.md")).toBe(formatClientsPage());
});

it.each(clientSettings)(
  "the advice for $id turned a failure into a pass (see tools/confirm-client-settings.ts)",
  ({ id, fixes }) => {
    const confirmed = readConfirmations().filter(
      ({ client, advised, before, after }) =>
        client === id && advised && before.startsWith("failed") && after.startsWith("passed"),
    );
    expect(confirmed).toMatchObject(
      fixes.flatMap((fix) => fix.checks.map((check) => ({ check, setting: fix.setting }))),
    );
  },
);
