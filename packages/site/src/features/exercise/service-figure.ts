import type { FailingRun } from "@fieldbook/exercises/course";
import { drawClaim } from "../../drawing/figures/claim/draw-claim.ts";

/** Charts requests and responses per second, and redraws when the container is resized. */
export function drawService(
  container: HTMLElement,
  { requests, successes, span }: Omit<Extract<FailingRun, { kind: "service" }>, "steps">,
  identity: { readonly id: string; readonly description: string },
): void {
  const drawing = {
    kind: "time",
    times: requests.map((_, second) => second),
    run: successes,
    runEnd: "successes",
    reference: { values: requests, end: "requests" },
    loss: "below",
    span,
  } as const;
  new ResizeObserver(() => {
    const width = container.clientWidth;
    if (width > 0) container.innerHTML = drawClaim(drawing, { ...identity, width, tones: ["ok", "gone"] });
  }).observe(container);
}
