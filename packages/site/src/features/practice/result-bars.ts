/** Runs the results that an answer quotes, on the same seeds as the evidence, and draws them as bars. */
import { capitalize } from "@fieldbook/kernel/internal";
import { make } from "../../shared/dom.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { fitScale, renderScale } from "../claim/bar-scale.ts";
import { getPropertyName } from "../claim/claim-data.ts";
import type { ClaimData } from "../claim/claim-data.ts";
import { matchesSide } from "../claim/comparison.ts";
import type { Settings } from "../claim/figure.ts";
import type { SideResult } from "../claim/measure-sides.ts";
import { request } from "../claim/run-client.ts";

export interface Quoted extends Settings {
  /** A metric, or `violations`. */
  readonly of: string;
  /** The number as the answer writes it. */
  readonly text: string;
  readonly label: string | undefined;
}

function measure(data: ClaimData, { side, values }: Quoted, onResult: (result: SideResult) => void): Promise<void> {
  const stored = matchesSide(data, side, values) ? data.results?.[side === "claim" ? 0 : 1] : undefined;
  if (stored !== undefined) {
    onResult(stored);
    return Promise.resolve();
  }
  const { experiment, seed, seeds: runs } = data;
  const spec = { experiment, seed, firstSeed: 1, runs, values, comparison: { values, name: "" }, figure: undefined };
  return new Promise((resolve, reject) => {
    request(
      { kind: "frames", ...spec, property: getPropertyName(data) },
      {
        onFrame: ({ results: [result], isFinal }) => {
          if (result !== undefined) onResult(result);
          if (isFinal) resolve();
        },
        onRejected: (message) => reject(new Error(message)),
      },
    );
  });
}

/** Uses the answer's precision, so that the bar and the sentence show the same number. */
function formatAmount({ text }: Quoted, value: number, unit = ""): string {
  const digits = /\.(\d+)/.exec(text)?.[1]!.length ?? 0;
  const number = value.toLocaleString("en-US", { minimumFractionDigits: digits, maximumFractionDigits: digits });
  return `${number}${/^[%/]/.test(unit) ? "" : " "}${unit}`.trim();
}

/** Returns the value of a full bar: the total that the claim's figure declares, or else a scale that fits them all. */
function findGroupScale({ view, metrics }: ClaimData, of: string, group: readonly Quoted[]): number {
  const longest = Math.max(...group.map(({ text }) => Number(text.replaceAll(/[^\d.]/g, "")) || 0));
  const declared = view.parts.find((part) => part.of === of)?.total;
  const total =
    declared === undefined ? 0 : Math.max(...group.map(({ values }) => Number(values[declared] ?? declared)));
  return total > 0 && longest <= total ? total : fitScale(longest, metrics[of]!.unit);
}

function drawGroup(board: HTMLElement, data: ClaimData, of: string, group: readonly Quoted[]): Promise<void>[] {
  const metric = data.metrics[of];
  // Without a metric, the bars show the percentage of runs that failed.
  const max = metric === undefined ? 100 : findGroupScale(data, of, group);
  // A lone number has no scale to draw it on.
  const hasBars = group.length > 1 || metric === undefined || metric.unit === "%";
  board.append(make("p", { class: "predict-metric" }, capitalize(metric?.label ?? uiText.practice.failedRuns)));
  return group.map((quoted) => {
    const amount = make("b", {}, "…");
    const row = make("div", { class: "predict-row" }, make("span", {}, quoted.label ?? ""), amount);
    if (hasBars) row.append(make("i"));
    if (hasBars && quoted === group.at(-1)) row.insertAdjacentHTML("beforeend", renderScale(max, metric?.unit ?? "%"));
    board.append(row);
    return measure(data, quoted, ({ means, violations, runs }) => {
      const value = of === "violations" ? violations : means[of];
      if (value === undefined) return;
      row.style.setProperty("--actual", String(Math.min(1, value / (metric === undefined ? runs : max))));
      amount.textContent =
        metric === undefined ? uiText.practice.count(value, runs) : formatAmount(quoted, value, metric.unit);
    });
  });
}

export async function drawResults(board: HTMLElement, data: ClaimData, quoted: readonly Quoted[]): Promise<void> {
  const runs = [...Map.groupBy(quoted, ({ of }) => of)].flatMap(([of, group]) => drawGroup(board, data, of, group));
  const status = make("p", { class: "predict-basis" }, uiText.running);
  board.append(status);
  try {
    await Promise.all(runs);
    status.textContent = uiText.practice.simulated;
    board.dataset["state"] = "done";
  } catch (error) {
    status.textContent = (error as Error).message;
    board.dataset["state"] = "invalid";
  }
}
