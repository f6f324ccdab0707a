import { formatManualTables } from "@fieldbook/load/declare";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { createDrillFileReader } from "./drill-file.ts";
import { readDrill } from "./index.ts";

const root = new URL("../../../../", import.meta.url);
const readText = (path: string): string => readFileSync(fileURLToPath(new URL(path, root)), "utf8");

describe("the drills manual", () => {
  const manual = readText("docs/reference/drill.md");

  it("shows an example that matches its file and parses", () => {
    const [, name = "", text = ""] = /```yaml (\S+)\n(.*?)```/s.exec(readText("docs/guides/drill.md")) ?? [];
    expect(text).toBe(readText(name));
    expect(readDrill(text, name, (graph) => readText(`docs/examples/${graph}`)).customers).toBe("shoppers");
  });

  it("shows only valid responses", () => {
    const documented = readText("docs/examples/slow-search.drill.yaml");
    const responses = [...manual.matchAll(/^\| .* \| `(\{ action.*\})`/gm)].map(([, response = ""]) => response);
    expect(responses.length).toBeGreaterThan(4);
    for (const response of responses) {
      const text = `${documented}responses: [${response}]\n`;
      expect(
        () => readDrill(text, "a.drill.yaml", (graph) => readText(`docs/examples/${graph}`)),
        response,
      ).not.toThrow();
    }
  });

  it("has a generated table for every drill-specific type", () => {
    const normalizeTable = (text: string): string => text.replaceAll(/ +/g, " ").replaceAll(/-{3,}/g, "---").trim();
    const graphTables = readText("docs/reference/service-graph.md");
    const tables = formatManualTables(createDrillFileReader({ incidents: [], rollouts: [] }))
      .split(/\n\n(?=### )/)
      .filter((table) => !graphTables.includes(`\n${table.split("\n", 1)[0]!}\n`))
      .map((table) => table.replaceAll(/\]\(#(an-incident|a-rollout)\)/g, "](service-graph.md#$1)"));
    expect(normalizeTable(manual.slice(manual.indexOf("### A drill")))).toBe(normalizeTable(tables.join("\n\n")));
  });
});
