import { expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const { writeTempFile } = useTempDir();

type FormatCells = (requests: number, isHeldOut: boolean) => string;

/** Runs the command on five hours of traffic that peaks at 1,500 requests per row. */
async function runWhatIf(formatCells: FormatCells, flags: string) {
  const rows = Array.from({ length: 300 }, (_, minute) => {
    const requests = 900 - Math.round(600 * Math.cos(minute / 24));
    return `${1_796_083_200 + 60 * minute},${formatCells(requests, Math.floor(minute / 10) % 3 === 1)}`;
  });
  const file = writeTempFile("shop.csv", ["time,requests,errors,p50_ms,p95_ms", ...rows].join("\n"));
  const { code, out, err } = await runFieldbook("whatif", "--history", file, ...flags.split(" "));
  return { code, out: out.replaceAll(/\s+/g, " "), err };
}

it.each([
  ["counts that are read as rates", "41,120", "rates", /peaks at 1,\d{3} .* use --numbers counts/],
  ["latencies in the wrong unit", "41000,120000", "counts", /succeed\. Check the latencies' units/],
])("names the file and the flags that contradict %s", async (_, latencies, numbers, hint) => {
  const flags = `--numbers ${numbers} --servers 8 --timeout 2s`;
  const { code, err } = await runWhatIf((requests) => `${requests},0,${latencies}`, flags);
  expect([code, err]).toEqual([2, expect.stringMatching(/shop\.csv: .* with --servers 8 and --timeout 2s, none/)]);
  expect(err).toMatch(hint);
});

it.each<[string, FormatCells, string]>([
  ["every request failed", (requests) => `${requests},${requests},41,120`, "No request succeeds in the model"],
  [
    "the held-out rows have no latencies",
    (requests, isHeldOut) => `${requests},0,${isHeldOut ? "," : "41,120"}`,
    "The model can't be validated",
  ],
  [
    "the held-out rows have no requests",
    (requests, isHeldOut) => `${isHeldOut ? 0 : requests},0,41,120`,
    "The model can't be validated",
  ],
  ["the percentiles are far apart", (requests) => `${requests},0,1,10000000`, "At low load, the latency percentiles"],
  ["the counts are far too high", (requests) => `${requests * 1e9},0,41,120`, "over a million requests"],
])("explains why there's no prediction if %s", async (_, formatCells, reason) => {
  const { code, out, err } = await runWhatIf(formatCells, "--numbers counts --servers 8 --timeout 2s");
  expect([code, out], err).toEqual([2, expect.stringContaining(reason)]);
});
