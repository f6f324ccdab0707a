import type { CurveChart } from "../service-visualization.ts";

/** Returns a point for each integer from `from` to `to`. */
export const pointsOf = (
  from: number,
  to: number,
  value: (x: number) => number,
): CurveChart["series"][number]["points"] =>
  Array.from({ length: to - from + 1 }, (_, index) => ({ x: from + index, y: value(from + index) }));

/** Returns the comparison run's gray series, if there is one. */
export const controlSeries = <Comparison extends { readonly name: string }, Data>(
  comparisonRun: Comparison | undefined,
  toData: (run: Comparison) => Data,
) =>
  comparisonRun === undefined
    ? []
    : [{ label: comparisonRun.name, role: "control" as const, ...toData(comparisonRun) }];
