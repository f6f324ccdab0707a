import type { QueuePicture, SceneEvent } from "@fieldbook/lab/internal";
import { expect, test } from "vitest";
import type { SceneView } from "../../kind.ts";
import { drawQueue } from "./queue.ts";

const picture: QueuePicture = {
  kind: "queue",
  room: 40,
  workers: 1,
  timeout: 1_000,
  labels: { clients: "<Clients>", load: "", queue: "Queue", workers: "Server", comparison: "Wait: #" },
  chart: { shows: "time", from: 0, until: 4_000, step: 500, max: 3_000 },
};
const events: SceneEvent[] = [
  { kind: "mark", at: 0, until: 2_000, name: "danger", label: "slow period" },
  { kind: "attempt", at: 100, start: 2_100, end: 3_000, outcome: "late" },
];
const draw = (step: SceneView["step"], time: number, shown = events): string =>
  drawQueue(picture, { step, events: shown, clock: { unit: "ms", show: "s" }, from: 0, until: 4_000, speed: 1_000 })(
    time,
    600,
  ).svg;

test("a request is abandoned at its timeout, and serving it is waste", () => {
  expect(draw("why", 1_000)).not.toContain("client left");
  expect(draw("why", 1_200)).toContain("client left");
  expect(draw("why", 2_500)).toContain("all wasted");
  expect(draw("why", 2_000)).toContain('class="bold bad">1.9 s');
});

test("the abandoned count leaves out requests whose clients are still waiting", () => {
  const attempts = Array.from({ length: 40 }, (_, index): SceneEvent => {
    return { kind: "attempt", at: index < 30 ? 0 : 1_000, start: 3_000, end: 3_000, outcome: "late" };
  });
  expect(draw("why", 1_500, attempts)).toContain(">30 abandoned<");
});

test("the dangerous period is labeled", () => {
  expect(draw("why", 0)).toContain("slow period");
});

test("labels stay text", () => expect(draw("why", 0)).not.toContain("<Clients>"));
