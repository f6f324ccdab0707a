import type { AttemptEvent, BalancerPicture } from "@fieldbook/lab/internal";
import { countUntil } from "../../count-until.ts";
import { count, cross, dot, path, rect, text } from "../../draw.ts";
import { isNarrow } from "../../kind.ts";
import type { DrawFrame, SceneView } from "../../kind.ts";
import type { FindFault } from "./fault.ts";

const [top, pitch] = [26, 27];

export function drawBalancer(picture: BalancerPicture, view: SceneView, findFault: FindFault): DrawFrame {
  const { servers, load, sample = 500 } = picture;
  const attempts = view.events.filter((event) => event.kind === "attempt");
  const responses = attempts.toSorted((a, b) => a.end - b.end);
  const longest = attempts.reduce((max, { at, end }) => Math.max(max, end - at), 0);
  const [middle, bottom, travel] = [
    top + (servers * pitch) / 2 - 2,
    top + servers * pitch,
    Math.min(60, view.speed * 0.6),
  ];
  const rowY = (server: number): number => top + server * pitch + 11;
  return (time, width) => {
    const narrow = isNarrow(width);
    const [left, exit, rowX, rowWidth] = narrow ? [1, 35, 78, width - 166] : [46, 126, width * 0.37, width * 0.29];
    const [radius, gap, barX, bend] = [narrow ? 3.5 : 4.25, narrow ? 9 : 11.5, rowX + rowWidth + 10, (exit + rowX) / 2];
    const scale = width - barX - 36;
    const arrived = countUntil(attempts, "at", time);
    const done = countUntil(responses, "end", time);
    const recent = responses.slice(Math.max(0, done - sample), done);
    const inFlight = attempts
      .slice(countUntil(attempts, "at", time - longest), arrived)
      .filter(({ end }) => end > time);
    let svg =
      text(rowX, 13, narrow ? "In flight" : "Requests in flight", "muted") +
      text(barX, 13, narrow ? "Traffic" : "Share of traffic", "muted");
    for (let server = 0; server < servers; server += 1) {
      const [fault, y] = [findFault(server, time), rowY(server)];
      const share = recent.filter((attempt) => attempt.server === server).length / (recent.length || 1);
      const row = inFlight.filter((attempt) => attempt.server === server).slice(0, (rowWidth - 28) / gap);
      const tone = fault ? "bad bold" : "muted";
      svg +=
        path(
          `M${exit} ${middle}C${bend} ${middle} ${bend} ${y} ${rowX} ${y}`,
          fault ? "line bad faint" : "wire",
          1 + share * 20,
        ) +
        rect(rowX, y - 11, rowWidth, 22, fault ? "box bad" : "box", 5) +
        text(rowX + 14, y + 4.5, `${server + 1}`, `middle ${tone}`) +
        row
          .map(({ outcome }, slot) =>
            outcome === "ok" ? dot(rowX + 32 + slot * gap, y, "ok", radius) : cross(rowX + 32 + slot * gap, y, 3),
          )
          .join("") +
        rect(barX, y - 7, share * scale, 14, fault ? "bad" : "idle", 2) +
        text(barX + Math.max(share, 1 / servers) * scale + 5, y + 4.5, `${Math.round(share * 100)}%`, tone);
      if (fault?.label && row.length < 3) svg += text(rowX + rowWidth - 6, y + 4.5, fault.label, "bad bold end small");
    }
    const fair = barX + scale / servers;
    svg += path(`M${fair} ${top - 3}V${bottom + 9}`, "rule") + text(fair + 5, bottom + 10, "fair share", "muted small");
    // A call takes no time in the model, so a dot travels just before it arrives.
    for (const { at, server = 0 } of attempts.slice(arrived, countUntil(attempts, "at", time + travel))) {
      const u = 1 - (at - time) / travel;
      const x = (1 - u) ** 3 * exit + 3 * (1 - u) * u * bend + u ** 3 * rowX;
      svg += dot(x, middle + (rowY(server) - middle) * (3 * u * u - 2 * u ** 3), "ok", radius);
    }
    svg += text(0, bottom + 10, load, "bold small");
    const center = (left + exit) / 2;
    svg += rect(left, middle - 30, exit - left, 60, "box actor", 8);
    svg += narrow
      ? text(center, middle + 5, "LB", "middle bold")
      : text(center, middle - 3, "Load", "middle bold") +
        text(center, middle + 13, "balancer", "middle bold") +
        path(`M0 ${middle}H${left}`, "wire", 6);
    return {
      svg: svg + drawResponses(recent, width, bottom + 32),
      height: bottom + 56,
      readings: { failed: measureErrorRate(recent) },
    };
  };
}

const measureErrorRate = (responses: readonly AttemptEvent[]): number =>
  Math.round((responses.filter(({ outcome }) => outcome !== "ok").length / (responses.length || 1)) * 100);

function drawResponses(responses: readonly AttemptEvent[], width: number, y: number): string {
  const shown = isNarrow(width) ? 25 : 50;
  const failed = measureErrorRate(responses);
  const summary = responses.some(({ outcome }) => outcome !== "ok")
    ? `${failed}% of the last ${count(responses.length)} failed`
    : "No errors";
  const marks = responses
    .slice(-shown)
    .map(({ outcome }, index) => (outcome === "ok" ? dot : cross)(((index + 0.5) * width) / shown, y + 16));
  return (
    text(0, y, "Responses", "muted") + text(width, y, summary, failed ? "end bold bad" : "end bold") + marks.join("")
  );
}
