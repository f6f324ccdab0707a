import { expect, it, vi } from "vitest";
import { readMetricsHistory } from "./read-metrics.ts";

const read = (text: string, heapBytes?: number) =>
  readMetricsHistory([{ path: "history", text, as: undefined }], undefined, heapBytes).series;

const values = Array.from({ length: 500 }, (_, minute) => [1_780_272_000 + 60 * minute, String(minute)]);
const result = Array.from({ length: 20 }, (_, pod) => ({ metric: { pod: `"values":[${pod}\\` }, values }));
const response = JSON.stringify({ data: { result } });

it("parses a JSON export one series at a time", () => {
  const parse = vi.spyOn(JSON, "parse");
  const series = read(response);
  const longest = Math.max(...parse.mock.calls.map(([text]) => text.length));
  parse.mockRestore();
  expect(longest).toBe(JSON.stringify(values).length);
  expect(series.map(({ labels }) => labels)).toEqual(result.map(({ metric }) => metric));
  expect(series.map((item) => item.values.at(-1))).toEqual(result.map(() => 499));
});

it.each([
  ["inside a list of samples", '{"metric":{},\n"values":[\n[1,"1"],\n[2 "2"]]}'],
  ["after one", '{"metric":{},\n"values":[\n[1,"1"]\n] "a"}'],
])("reports the line of a syntax error %s", (_, text) => {
  expect(() => read(text)).toThrow(/history:4: This isn't valid JSON/);
});

it("rejects metrics that won't fit in memory, and allows more for a table", () => {
  const table = ["time,total", ...values].join("\n");
  expect(read(response, 4 * response.length)).toHaveLength(20);
  expect(() => read(response, response.length)).toThrow(/Export fewer series.*max-old-space-size/);
  expect(() => read(table, 4 * table.length)).toThrow(/MB of memory/);
});
