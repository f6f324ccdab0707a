import { findResult, listSettings } from "./report.ts";
import type { Report, Result } from "./report.ts";

/** The result to show first, and the same test at the next setting where it wasn't observed. */
export interface Highlight {
  readonly observed: Result;
  readonly contrast?: Result;
}

/** The anomalies that most often cause application bugs. */
const preferredTests = ["lost update", "write skew"];

/** Picks an anomaly at the default setting if there is one, then one at any setting, then a fault. */
export function findHighlight(report: Report): Highlight | undefined {
  const [, ...settings] = listSettings(report);
  const observed = report.results.filter(({ outcome }) => outcome === "observed");
  for (const setting of [report.defaultSetting, ...settings]) {
    const scripted = observed.filter((result) => result.kind === "scripted" && result.setting === setting);
    const result = scripted.find(({ test }) => preferredTests.includes(test)) ?? scripted[0];
    if (result === undefined) continue;
    const stronger = settings
      .slice(settings.indexOf(result.setting))
      .map((item) => findResult(report, result.test, item));
    return { observed: result, contrast: stronger.find((candidate) => candidate?.outcome === "not observed") };
  }
  const fault = observed.find(({ kind }) => kind === "fault");
  const contrast = report.results.find(({ test, outcome }) => test === fault?.test && outcome === "not observed");
  return fault && { observed: fault, contrast };
}

/** Lists a timeline's transactions or clients, for its columns. */
export const listActors = ({ timeline }: Result): readonly string[] =>
  [...new Set(timeline.flatMap(({ actor }) => actor ?? []))].sort();

/** Describes how consistent repeated runs were, such as "5 of 5 runs". */
export function describeRuns({ runs, outcome }: Result): string {
  const total = runs.observed + runs["not observed"] + runs["no verdict"];
  return total === 1 ? "1 run" : `${runs[outcome]} of ${total} runs`;
}
