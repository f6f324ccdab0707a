import type {
  ComparisonRun,
  AnyExperiment,
  AnyValues,
  ClaimFigure,
  Visualization,
  RunResult,
  PlaceholderValues,
} from "@fieldbook/lab";
import { computeMeanMetrics } from "./run-spec.ts";
import type { RunSpec, Measurement } from "./run-spec.ts";
import { formatCompact } from "./format-compact.ts";
import type { ClaimDrawing } from "../../drawing/figures/claim/claim-drawing.ts";
import { buildOperationsDrawing } from "./measure-operations.ts";
import { measureSweep } from "./measure-sweep.ts";
import { buildTimeDrawing } from "./measure-time.ts";

/**
 * Runs everything a claim's figure needs, starting with the main run. It's pure, so the browser and the build share it.
 */
export function* measureClaim(experiment: AnyExperiment, request: RunSpec): Generator<Measurement, void> {
  const { values, seed, figure, property } = request;
  const result = experiment.run(values, seed);
  const { metrics } = result;
  // The reader's parameters may be invalid for the other side, such as more fallbacks than dependencies.
  const comparison = experiment.validate(request.comparison.values) === undefined ? request.comparison : undefined;
  if (figure?.kind === "runs") {
    yield* countRuns(experiment, request, figure, result, comparison);
    return;
  }
  if (figure?.kind === "bars") {
    yield* measureBars(experiment, request, figure, result, comparison);
    return;
  }
  if (figure?.kind === "sweep") {
    yield* measureSweep(experiment, request, figure, result, comparison);
    return;
  }
  yield { result, metrics };
  const visualization = experiment.picture(values, seed, comparison, property);
  const drawing = buildDrawing(visualization, figure ?? chooseDefaultFigure(visualization), {
    texts: { parameters: experiment.parameters, values, metrics: experiment.metrics, measured: metrics },
    runOtherSide: () => comparison && experiment.picture(comparison.values, seed, undefined, property),
  });
  yield { result, metrics, drawing };
}

/** Yields each side's means, starting with the reader's side. */
function* measureBars(
  experiment: AnyExperiment,
  { values, seed, comparison: { name: otherName }, means, otherMeans }: RunSpec,
  { metrics, runs }: ClaimFigure & { kind: "bars" },
  result: RunResult,
  comparison: ComparisonRun<AnyValues> | undefined,
): Generator<Measurement, void> {
  type Means = Readonly<Record<string, number>>;
  const format = (name: string, side: Means): string =>
    side[name] === undefined ? "–" : formatCompact(side[name], experiment.metrics[name]!);
  const runMeans = means ?? computeMeanMetrics(experiment, { values, seed, runs, first: result.metrics });
  const bars = metrics.map((name) => {
    return { title: experiment.metrics[name]!.label, run: runMeans[name] ?? 0, runText: format(name, runMeans) };
  });
  yield { result, metrics: runMeans, drawing: { kind: "bars", bars, otherName } };
  if (comparison === undefined) return;
  const other = otherMeans ?? computeMeanMetrics(experiment, { values: comparison.values, seed, runs });
  const both = bars.map((bar, index) => {
    const name = metrics[index]!;
    return { ...bar, other: other[name] ?? 0, otherText: format(name, other) };
  });
  yield { result, metrics: runMeans, drawing: { kind: "bars", bars: both, otherName } };
}

/** Returns the default figure: the first part of the experiment's visualization. */
function chooseDefaultFigure(visualization: Visualization): ClaimFigure {
  if (visualization.kind === "space-time") return { kind: "operations" };
  const series = visualization.kind === "service" ? visualization.series : visualization;
  const panel = series.kind === "time-series" ? series.panels[0]?.title : undefined;
  return panel === undefined ? { kind: "picture" } : { kind: "time", panel };
}

interface DrawingInputs {
  readonly texts: PlaceholderValues;
  /** Runs the other side, if the figure needs it. */
  readonly runOtherSide: () => Visualization | undefined;
}

function buildDrawing(
  visualization: Visualization,
  figure: ClaimFigure,
  { texts, runOtherSide }: DrawingInputs,
): ClaimDrawing {
  if (figure.kind === "time") return buildTimeDrawing(visualization, figure, texts);
  if (figure.kind === "operations" && visualization.kind === "space-time")
    return buildOperationsDrawing(visualization, runOtherSide());
  return { kind: "picture", visualization };
}

/** Checks the property in each run, then does the same for the other side. */
function* countRuns(
  experiment: AnyExperiment,
  { values, seed, property = "" }: RunSpec,
  figure: ClaimFigure & { kind: "runs" },
  result: RunResult,
  comparison: ComparisonRun<AnyValues> | undefined,
): Generator<Measurement, void> {
  const { runs, violated: violatedText, held: heldText } = figure;
  const isViolated = (side: AnyValues, index: number): boolean =>
    experiment.run(side, seed + index, [property]).verdicts[property]?.verdict === "violated";
  const shared = { kind: "runs", runs, violatedText, heldText } as const;
  const measured = { result, metrics: result.metrics };
  let violated = 0;
  for (let index = 0; index < runs; index += 1) {
    if (isViolated(values, index)) violated += 1;
    const drawing = { ...shared, violated, held: index + 1 - violated };
    yield { ...measured, counts: { violations: violated, runs: index + 1 }, drawing };
  }
  const counts = { violations: violated, runs };
  const drawing = { ...shared, violated, held: runs - violated };
  if (comparison === undefined) {
    yield { ...measured, counts, drawing };
    return;
  }
  let otherViolated = 0;
  for (let index = 0; index < runs; index += 1) {
    if (isViolated(comparison.values, index)) otherViolated += 1;
    // Yield so that the worker can receive other requests.
    if (index + 1 < runs) yield { ...measured, counts, drawing };
  }
  const other = { violated: otherViolated, name: comparison.name };
  yield { ...measured, counts, drawing: { ...drawing, other } };
}
