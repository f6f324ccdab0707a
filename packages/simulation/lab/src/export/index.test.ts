import { describe, expect, it } from "vitest";
import { ExportError, exportFormats, exportRun } from "./index.ts";
import type { ExportFormatId } from "./index.ts";
import { simulateKeyValue } from "./testing/recorded-runs.ts";

describe("exportRun", () => {
  const run = simulateKeyValue(1);

  it("writes each format deterministically", () => {
    const texts = exportFormats.map(({ id }) => exportRun(run, id));
    expect(new Set(texts).size).toBe(4);
    expect(exportFormats.map(({ id }) => exportRun(simulateKeyValue(1), id))).toEqual(texts);
  });

  it("describes what opens each format, and uses distinct file extensions", () => {
    expect(new Set(exportFormats.map(({ ending }) => ending)).size).toBe(exportFormats.length);
    for (const { description } of exportFormats) expect(description).toMatch(/\.$/);
  });

  it("rejects an unrecorded run with a hint", () => {
    for (const { id } of exportFormats) {
      expect(() => exportRun(simulateKeyValue(1, {}), id)).toThrow("{ record: true }");
    }
  });

  it("rejects an unknown format and lists the valid ones", () => {
    expect(() => exportRun(run, "zipkin" as ExportFormatId)).toThrow(ExportError);
    expect(() => exportRun(run, "zipkin" as ExportFormatId)).toThrow("otlp, perfetto, shiviz, jepsen");
  });
});
