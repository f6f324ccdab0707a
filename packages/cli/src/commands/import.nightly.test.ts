import { readServiceGraph } from "@fieldbook/load";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();

const original = writeTempFile(
  "shop.yaml",
  `name: Shop
duration: 10 s
sources:
  users: { arrivals: poisson 50/s, calls: web }
services:
  web:
    instances: 2
    concurrency: 50
    steps:
      - work: 5 ms
      - fan-out: index
        count: 3
      - call: { to: ads, share: 30% }
  index: { instances: 3, concurrency: 50, steps: [{ work: log-normal median 20 ms p99 100 ms }] }
  ads: { instances: 1, concurrency: 50, steps: [{ work: 8 ms }] }
`,
);

describe("fieldbook import", () => {
  it("recovers a graph from its own traces", async () => {
    const traces = writeTempFile("traces.json", (await runFieldbook("simulate", original, "--format", "otlp")).out);
    const { code, out } = await runFieldbook("import", traces);
    expect(code).toBe(0);
    const { web, index } = readServiceGraph(out, "graph.yaml").services;
    expect(web!.steps).toMatchObject([
      { time: { value: 5_000 } },
      { kind: "fan-out", count: 3 },
      { call: { to: "ads", share: expect.closeTo(0.3, 1) as number } },
    ]);
    const near = (time: number, tolerance: number): unknown =>
      expect.toSatisfy((measured: number) => Math.abs(measured / time - 1) <= tolerance);
    const [step] = index!.steps;
    const values = step?.kind === "work" && step.time.kind === "empirical" ? step.time.values : [];
    const percentiles = [0.5, 0.99].map((rank) => values[Math.floor(rank * values.length)]);
    expect(percentiles).toEqual([near(20_000, 0.1), near(100_000, 0.2)]);
  });

  it("counts a retry below a load generator's span as the same request", async () => {
    const createSpan = (trace: number, id: string, service: string, [start, end]: readonly [number, number]) => ({
      traceID: String(trace),
      spanID: id,
      operationName: "GET /",
      processID: service,
      references: service === "k6" ? [] : [{ refType: "CHILD_OF", traceID: String(trace), spanID: "a" }],
      startTime: 1_000 * (100 * trace + start),
      duration: 1_000 * (end - start),
      tags: [{ key: "span.kind", value: service === "k6" ? "client" : "server" }],
    });
    const data = Array.from({ length: 20 }, (_, trace) => ({
      traceID: String(trace),
      processes: { k6: { serviceName: "k6" }, web: { serviceName: "web" } },
      spans: [
        createSpan(trace, "a", "k6", [0, 20]),
        ...(trace === 0 ? [createSpan(trace, "b", "web", [0, 1])] : []),
        createSpan(trace, "c", "web", [2, 14]),
      ],
    }));
    const { out } = await runFieldbook("import", writeTempFile("retry.json", JSON.stringify({ data })), "--json");
    const { sources, services } = readServiceGraph((JSON.parse(out) as { text: string }).text, "graph.yaml");
    expect([Object.keys(sources), Object.keys(services)]).toEqual([["users"], ["web"]]);
  });

  it("writes a file that runs, reports its guesses, and doesn't overwrite", async () => {
    const compose = writeTempFile(
      "compose.yaml",
      "services: { web: { ports: [80], links: [db] }, db: {}, adminer: {} }",
    );
    const output = join(dir, "imported.yaml");
    expect((await runFieldbook("import", compose, "-o", output)).out).toMatch(
      /Unknown:.*web → db.*Guessed:.*Left out:.*adminer/s,
    );
    expect((await runFieldbook("simulate", output, "--runs", "1")).code).toBe(0);
    expect((await runFieldbook("import", compose, "-o", output)).err).toContain("already exists");
    const json: unknown = JSON.parse((await runFieldbook("import", compose, "--json")).out);
    expect(json).toMatchObject({ format: "compose", text: readFileSync(output, "utf8") });
  });

  it("only reports a Compose file's structure until it has a capacity", async () => {
    const compose = writeTempFile("two.yaml", "services: { web: { links: [db], scale: 2 }, db: {}, mail: {} }");
    const { out: text } = await runFieldbook("import", compose, "--entry", "web", "--depends-on");
    const search = ["simulate", writeTempFile("outline.yaml", text), "--weak-spots", "--threads", "1", "--json"];
    const getReport = async (...args: string[]): Promise<unknown> =>
      JSON.parse((await runFieldbook(...search, ...args)).out);
    const structure = { status: "structure-only", singlePointsOfFailure: ["db"], weakSpots: [], runs: 0 };
    expect(await getReport()).toMatchObject(structure);
    expect(await getReport("--set", "services.web.instances=3")).toMatchObject(structure);
    expect(await getReport("--set", "services.db.concurrency=8", "--budget", "1")).toMatchObject({
      status: "out-of-budget",
    });
    expect((await runFieldbook(...search)).code).toBe(2);
    const unreached = writeTempFile("down.yaml", `${text}incidents: [{ down: mail, at: 0 s, for: 5 min }]`);
    expect((await runFieldbook("simulate", unreached)).err).toContain("No request reaches mail yet");
  });

  it("exits 2 on a file that it can't use", async () => {
    for (const [file, message] of [
      [writeTempFile("notes.txt", "hello"), "Can't import notes.txt."],
      [original, "already a service graph"],
      [join(dir, "missing.json"), "no such file"],
    ] as const) {
      const { code, err } = await runFieldbook("import", file);
      expect(code).toBe(2);
      expect(err).toContain(message);
    }
  });
});

it.each(["traces.jsonl", "compose.yaml"].entries().toArray())(
  "prints what the guide shows (%i: %s)",
  async (index, name) => {
    const docs = join(import.meta.dirname, "../../../../docs");
    const { out } = await runFieldbook(
      "import",
      join(docs, "examples/import", name),
      "-o",
      join(dir, `guide-${index}.yaml`),
    );
    const blocks = [...readFileSync(join(docs, "guides/import.md"), "utf8").matchAll(/```text\n(.*?)…\n```/gs)];
    for (const excerpt of blocks[index]![1]!.split("…\n")) expect(out).toContain(excerpt);
  },
);
