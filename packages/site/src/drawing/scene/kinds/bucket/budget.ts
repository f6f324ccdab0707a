import type { BudgetPicture, StateEvent } from "@fieldbook/lab/internal";
import { countUntil } from "../../count-until.ts";
import { clamp, cross, formatLength, formatTime, path, rect, scatter, text } from "../../draw.ts";
import { isNarrow } from "../../kind.ts";
import type { DrawFrame, SceneView } from "../../kind.ts";
import { drawLevel, drawPile, drawWalls, findMark, listStates } from "./parts.ts";

const [rim, floor, zero, strip] = [26, 134, 256, 296];

const valueAt = (states: readonly StateEvent[], time: number): number =>
  Number(states[countUntil(states, "at", time) - 1]?.value ?? 0);

export function drawBudget({ rule, delay }: BudgetPicture, view: SceneView): DrawFrame {
  const { from, until, clock } = view;
  const [budget, timer] = [listStates(view, "budget"), listStates(view, "timer")];
  const [danger, page] = [findMark(view, "danger"), findMark(view, "page")];
  return (time, width) => {
    const narrow = isNarrow(width);
    const [bucket, alert] = narrow ? [4, 128] : [width * 0.1, width * 0.44];
    const [left, center, inner] = [valueAt(budget, time), bucket + 54, width - alert - 25];
    const isPaged = page !== undefined && page.at <= time;
    let svg = text(center, 15, "Error budget", "middle bold") + drawWalls(bucket, 108, rim, floor, 8);
    svg += drawPile(Math.max(0, Math.round(left)), [bucket, floor], 10, 10, "idle");
    if (left <= 0) svg += text(center, floor - 46, "empty", "middle bad big");
    if (danger && time > danger.at && time <= (danger.until ?? until)) {
      for (let k = 0; k < 4; k += 1)
        svg += cross(center + scatter(k + 1) * 10, floor + 12 + ((k / 4 + time / view.speed) % 1) * 18, 2.5);
    }
    const balance = `${Math.abs(Math.round(left))}% ${left < 0 ? "overspent" : "left"}`;
    svg += text(center, floor + 46, balance, left < 0 ? "middle bold bad" : "middle bold");

    // After the timer resets, its furthest point stays as a trail.
    const peak = Math.max(0, ...timer.filter(({ at }) => at <= time).map(({ value }) => Number(value)));
    const length = (value: number): number => (isPaged ? 1 : clamp(value / (delay || 1), 0, 1)) * inner;
    svg += text(alert, 15, "Alert", "bold") + rect(alert, rim, inner + 24, floor - rim, "box actor", 8);
    svg +=
      text(alert + 12, rim + 22, rule[0], "small") +
      text(alert + 12, rim + 38, rule[1], "small") +
      rect(alert + 12, rim + 52, inner, 20, "box", 3);
    svg +=
      rect(alert + 12, rim + 52, length(peak), 20, "box retry", 3) +
      rect(alert + 12, rim + 52, length(valueAt(timer, time)), 20, "retry", 3);
    const progress = `${peak > valueAt(timer, time) ? "Reset at" : "Timer:"} **${Math.min(peak, delay)}** of **${formatLength(delay, clock)}**`;
    svg += text(alert + 12, rim + 92, delay ? progress : "No delay", "muted small");
    const verdict = isPaged ? `Paged after ${formatTime(page.at, clock)}` : "Nobody is paged";
    svg += text(alert, floor + 46, verdict, isPaged ? "ok bold" : left < 0 ? "bad bold" : "muted");

    const x = (at: number): number => clamp((at - from) / (until - from), 0, 1) * width;
    if (danger) {
      const end = x(Math.min(time, danger.until ?? until));
      svg += rect(x(danger.at), zero - 50, end - x(danger.at), strip - zero + 32, "danger");
      if (time > danger.at) svg += text(x(danger.at), strip - 4, danger.label ?? "", "bad small");
    }
    const past = budget.filter(({ at }) => at >= from && at <= time);
    svg += drawLevel(
      past.map(({ at, value }) => [x(at), zero - clamp(Number(value), -45, 100) * 0.5]),
      zero,
    );
    svg +=
      path(`M0 ${zero}H${width}`, "rule") +
      text(0, zero - 55, "Budget left", "muted small") +
      text(0, zero + 14, "0%", "muted small");
    if (isPaged)
      svg +=
        path(`M${x(page.at)} ${zero - 50}V${zero + 22}`, "line ok", 2) +
        text(x(page.at) + 5, zero + 16, "page", "ok bold small");
    return { svg, height: strip + 2, readings: { balance, left, pages: Number(isPaged) } };
  };
}
