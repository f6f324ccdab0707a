import { FileError } from "@fieldbook/kernel";
import type { Labels } from "@fieldbook/slo";
import { parseSeriesName } from "./series-name.ts";
import type { MetricsFile } from "./metrics-file.ts";
import { nativeHistogram, parseSampleValue } from "./sample-value.ts";
import type { SeriesBuilder } from "./series-builder.ts";
import { toMilliseconds } from "../input/timestamp.ts";

/** Captures the series, value, and timestamp. Anything after that is an exemplar. */
const sampleLine =
  /^((?:[a-zA-Z_:][\w:]*)?(?:\{(?:[^"}]|"(?:[^"\\]|\\.)*")*\})?)\s+(\S+)(?:\s+([-+.\deE]+))?(?:\s+#.*)?$/;

/** Reads OpenMetrics or the Prometheus text format, which has timestamps in milliseconds. */
export function readMetricsText({ text, path, as }: MetricsFile, builder: SeriesBuilder): void {
  const writers = new Map<string, (time: number, value: number) => void>();
  let line = 0;
  for (const rawLine of text.split("\n")) {
    line += 1;
    const content = rawLine.trim();
    if (content === "" || content.startsWith("#")) continue;
    const location = { path, line };
    const reject = (problem: string, hint: string): never => {
      throw new FileError(location, problem, hint);
    };
    const [, name = "", value = "", time] =
      sampleLine.exec(content) ??
      reject("This isn't a valid OpenMetrics line.", 'Use requests_total{code="500"} 12 1764547200.');
    if (time === undefined) {
      reject("The sample has no timestamp.", "A single scrape isn't enough. Export a time range.");
    }
    let add = writers.get(name);
    if (add === undefined) {
      const labels: Labels =
        parseSeriesName(name) ?? reject(`"${name}" isn't a valid series name.`, "Quote the label values.");
      add = builder.series(as === undefined ? labels : { ...labels, __name__: as }, location).add;
      writers.set(name, add);
    }
    if (value.startsWith("{")) builder.skip(parseSeriesName(name)!, nativeHistogram);
    else
      add(
        toMilliseconds(Number(time)),
        parseSampleValue(value) ?? reject(`"${value}" isn't a number.`, "Fix the value."),
      );
  }
}

/** Matches a sample in promtool's output: `3 @[1796083200]`. */
const promtoolSample = /^(.+) @\[(\d+(?:\.\d+)?)\]$/;

/** Whether a line starts a series in the output of `promtool query range`. */
export const isPromtoolSeries = (line: string): boolean => /^(?:[a-zA-Z_:][\w:]*)?(?:\{.*\})? =>/.test(line);

/** Reads the text output of `promtool query range`. */
export function readPromtoolText({ text, path, as }: MetricsFile, builder: SeriesBuilder): void {
  let add: ((time: number, value: number) => void) | undefined;
  let labels: Labels = {};
  for (const [index, rawLine] of text.split("\n").entries()) {
    const content = rawLine.trim();
    const location = { path, line: index + 1 };
    if (content === "") continue;
    const reject = (problem: string): never => {
      throw new FileError(location, problem, "Have promtool print JSON instead: promtool query range -o json …");
    };
    if (isPromtoolSeries(content)) {
      const name = content.slice(0, content.indexOf(" =>"));
      labels = parseSeriesName(name) ?? reject(`"${name}" isn't a valid series name.`);
      if (!content.endsWith("=>")) reject("This is the result of an instant query, not a range query.");
      ({ add } = builder.series(as === undefined ? labels : { ...labels, __name__: as }, location));
      continue;
    }
    const [, value = "", time] = promtoolSample.exec(content) ?? reject("This isn't a sample.");
    if (/^(?:\{|Count:)/i.test(value)) builder.skip(labels, nativeHistogram);
    else add?.(toMilliseconds(Number(time)), parseSampleValue(value) ?? reject(`"${value}" isn't a number.`));
  }
}
