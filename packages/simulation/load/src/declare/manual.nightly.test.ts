import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import type { AnyVariant } from "./kinds.ts";
import { formatManualTables } from "./manual-tables.ts";
import { arrivals } from "./read-source.ts";
import { backoff, balance } from "./read-call.ts";
import { distribution } from "./read-distribution.ts";
import { graph } from "./read-graph.ts";
import { queueOrder, shedding, step } from "./read-service.ts";
import { readServiceGraph } from "./read-service-graph.ts";
import { incidentKinds } from "./read-environment.ts";

/** Checks that the manual and its examples match the parser. */

const docs = new URL("../../../../../docs/", import.meta.url);
const readDoc = (name: string): string => readFileSync(fileURLToPath(new URL(name, docs)), "utf8");
const manual = readDoc("reference/service-graph.md");

const indent = (text: string, prefix: string): string => text.trimEnd().replaceAll(/^(?=.)/gm, prefix);

/** A graph that declares every name used in the manual's snippets. */
const buildGraphYaml = (parts: {
  readonly call?: string;
  readonly service?: string;
  readonly graph?: string;
}): string => `
name: Base
duration: 10 min
sources:
  shoppers:
    arrivals: poisson 10/s
    keys: 100
    population: [{ clients: 100, fields: { app: v1 } }]
    calls:
${indent(parts.call ?? "to: shop", "      ")}
services:
  shop:
${indent(parts.service ?? "instances: 1\nconcurrency: 1\nsteps: [{ work: 1 ms }]", "    ")}
${["database", "stock", "prices", "index"].map((name) => `  ${name}: { instances: 1, concurrency: 1, steps: [{ work: 1 ms }] }`).join("\n")}
${parts.graph ?? ""}
`;

const buildServiceYaml = (steps: string): string => `instances: 1\nconcurrency: 1\nsteps:\n${indent(steps, "  ")}`;

const blocks = [...manual.matchAll(/```yaml(?: (\S+))?\n(.*?)```/gs)].map(([, label = "", text = ""]) => ({
  label,
  text,
}));

/** Gives a key one row, however many kinds have it. */
function mergeKinds(table: string): string {
  if (!table.startsWith("| Kind | Key |")) return table;
  const rows = table.split("\n").map((row) => row.slice("| ".length).split(" | "));
  const groups = Map.groupBy(rows, (cells) => cells.slice(1).join(" | "));
  return [...groups].map(([rest, group]) => `| ${group.map(([kind]) => kind).join(", ")} | ${rest}`).join("\n");
}

/**
 * Corrects the parser's descriptions. Editing them in the parser would expire the evidence of every claim that reads a
 * graph, including the evidence in users' editions. Move these corrections into the parser the next time it changes.
 */
const applyCorrections = (tables: string): string =>
  tables
    .replaceAll("The first delay; it doubles with each retry.", "The initial delay, before any jitter.")
    .replace("message is delivered again.", "message is redelivered. At least 10 ms.")
    .replace(
      "; `for` with a duration can be used instead.",
      ". You can give a duration with `for` instead. `cache-flush` needs neither.",
    );

/** The manual shows units once, under Syntax, instead of in every row. */
const expectedTables = applyCorrections(formatManualTables(graph))
  .replaceAll(/ such as (?:250 ms|40\/s)/g, "")
  .split("\n\n")
  .map(mergeKinds)
  .join("\n\n");

describe("the service graph manual", () => {
  it.each(blocks.map(({ label, text }, index) => [`${index + 1} (${label})`, label, text] as const))(
    "has valid YAML in block %s",
    (_, label, text) => {
      const yaml = label === "steps" ? buildGraphYaml({ service: buildServiceYaml(text) }) : text;
      expect(() => readServiceGraph(yaml, "block.yaml")).not.toThrow();
    },
  );

  it("starts with an example that matches its file", () => {
    for (const { label, text } of blocks.filter((block) => block.label.endsWith(".yaml"))) {
      expect(text).toBe(readDoc(label.replace(/^docs\//, "")));
    }
    expect(blocks[0]?.label).toBe("docs/examples/shop.yaml");
  });

  it("has a generated table for every type", () => {
    // The formatter pads table cells.
    const normalize = (text: string): string => text.replaceAll(/ +/g, " ").replaceAll(/-{3,}/g, "---").trim();
    expect(normalize(manual.slice(manual.indexOf("### A service graph")))).toBe(normalize(expectedTables));
  });

  it("links to a TypeScript example that runs", () => {
    const name = "examples/shop-objective.ts";
    expect(manual).toContain(`(../${name})`);
    const output = execFileSync(process.execPath, [fileURLToPath(new URL(name, docs))], { encoding: "utf8" });
    expect(output).toContain("simulated: 98.33% good, 1674% of the budget spent, paged for 30 minutes");
    expect(output).toContain("recorded: 99.89% good, 111% of the budget spent, paged for 0 minutes");
  });

  it("quotes errors accurately", () => {
    const text = readDoc("examples/shop.yaml")
      .replace("poisson 300/s", "possion 300/s")
      .replace("instances: 4", "instances: 4.5");
    const quoted = /## Errors.*?```\n(.*?)```/s.exec(manual)?.[1]?.trim().split("\n") ?? [];
    expect(quoted).toHaveLength(2);
    for (const line of quoted) expect(() => readServiceGraph(text, "shop.yaml")).toThrow(line);
  });
});

describe("the examples", () => {
  const files = readdirSync(fileURLToPath(new URL("examples/", docs))).filter(
    (name) => name.endsWith(".yaml") && !/(-slo|\.drill)\.yaml$/.test(name),
  );

  it.each(files)("%s parses", (name) => {
    expect(readServiceGraph(readDoc(`examples/${name}`), name).name).not.toBe("");
  });

  /** Each kind's example, embedded in a file. */
  const embedders: readonly (readonly [Readonly<Record<string, AnyVariant>>, (example: string) => string])[] = [
    [arrivals.variants, (example) => buildGraphYaml({}).replace("poisson 10/s", example)],
    [distribution.variants, (example) => buildGraphYaml({ call: `to: shop\nnetwork: ${example}` })],
    [backoff.variants, (example) => buildGraphYaml({ call: `to: shop\nretry: { attempts: 2, backoff: ${example} }` })],
    [balance.variants, (example) => buildGraphYaml({ call: `to: shop\nbalance: ${example}` })],
    [
      queueOrder.variants,
      (example) => buildGraphYaml({ service: `${buildServiceYaml("- work: 1 ms")}\nqueue: { order: ${example} }` }),
    ],
    [
      shedding.variants,
      (example) => buildGraphYaml({ service: `${buildServiceYaml("- work: 1 ms")}\nshedding: ${example}` }),
    ],
    [step.variants, (example) => buildGraphYaml({ service: buildServiceYaml(`- ${example}`) })],
    [
      incidentKinds.variants,
      (example) =>
        buildGraphYaml({
          graph: `zones: { eu-a: {} }\ncredentials: { token: { lifetime: 1 h, renewAt: 50 %, retryAfter: 1 s } }\nincidents: [${example}]`,
        }),
    ],
  ];
  const examples = embedders.flatMap(([variants, embed]) =>
    Object.entries(variants).map(([kind, { example }]) => [kind, example, embed(example)] as const),
  );

  it.each(examples)("have a valid example for the kind %s: %s", (kind, _, text) => {
    expect(JSON.stringify(readServiceGraph(text, "example.yaml"))).toContain(`"kind":"${kind}"`);
  });
});
