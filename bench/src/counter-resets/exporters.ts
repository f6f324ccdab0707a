import type { Server } from "node:http";
import { createServer } from "node:http";

let state = 1;

/** Returns a number from 0 to 1. `createPods` sets the seed. */
function random(): number {
  state = (state * 48_271) % 2_147_483_647;
  return state / 2_147_483_647;
}

/** Samples the number of arrivals in one tick. */
function samplePoisson(mean: number): number {
  let count = 0;
  for (let time = -Math.log(random()); time < mean; time -= Math.log(random())) count += 1;
  return count;
}

/** Requests per second, by the seconds since the recording started and since the pod did. */
const shapes: Readonly<Record<string, (second: number, uptime: number) => number>> = {
  steady: () => 200,
  wave: (second) => 100 + 95 * Math.sin(second / 50),
  ramp: (second) => 1 + second / 2,
  bursty: () => (random() < 0.01 ? 3_000 : 2),
  "low-rate": () => 0.05,
  idle: () => 0,
  "idle-then-busy": (second) => (second < 400 ? 0 : 100),
  // A consumer that drains a backlog, or replays a log, as soon as it starts.
  "startup-burst": (_, uptime) => (uptime < 0.5 ? 2_000 : 5),
};

const restartModes = ["instant", "downtime", "missed-scrapes"] as const;

export interface Pod {
  readonly service: string;
  readonly name: string;
  readonly mode: (typeof restartModes)[number];
  /** Seconds into the recording. */
  readonly restarts: readonly number[];
  readonly downtime: number;
  startedAt: number;
  /** Good and bad requests, by shape. */
  counts: Map<string, [number, number]>;
}

/** The query steps to export, in seconds. Prometheus scrapes once a second. */
export const steps = [0.5, 1, 2, 4, 15, 60];

const errorRate = 0.002;
const tick = 0.25;

function countRequests(pod: Pod, second: number, duration: number): void {
  for (const [shape, getRate] of Object.entries(shapes)) {
    const mean = getRate(second, second - pod.startedAt) * duration;
    const [good, bad] = pod.counts.get(shape) ?? [0, 0];
    pod.counts.set(shape, [good + samplePoisson(mean * (1 - errorRate)), bad + samplePoisson(mean * errorRate)]);
  }
}

/** Creates services of 2, 3, and 8 pods for each restart mode, with pods that are new or 2,000 scrapes old. */
export function createPods(seconds: number, seed: number): Pod[] {
  state = seed;
  const services = restartModes.flatMap((mode) =>
    [0, 2_000].flatMap((age) => [2, 3, 8].map((size) => ({ mode, age, size }))),
  );
  return services.flatMap(({ mode, age, size }) =>
    Array.from({ length: size }, (_, index) => {
      // The first pod restarts once, the second twice, and the rest of them half the time.
      const length = index < 2 ? index + 1 : Math.round(random());
      const restarts = Array.from({ length }, () => 10 + random() * (seconds - 40));
      const downtime = mode === "downtime" ? 2 + random() * 20 : 0;
      const service = `${mode}-${size}-${age === 0 ? "new" : "old"}`;
      const pod: Pod = { service, name: `p${index}`, mode, restarts, downtime, startedAt: -age, counts: new Map() };
      for (let second = -age; second < 0; second += 1) countRequests(pod, second + age / 4, 1);
      return pod;
    }),
  );
}

const isDown = (pod: Pod, second: number): boolean => second < pod.startedAt;

/** Serves each pod's counters at `/INDEX`. Closing the server stops the traffic. */
export function servePods(pods: readonly Pod[]): Server {
  const start = performance.now();
  let second = 0;
  const timer = setInterval(() => {
    for (; second + tick <= (performance.now() - start) / 1_000; second += tick) {
      for (const pod of pods) {
        if (pod.restarts.some((at) => at >= second && at < second + tick)) {
          pod.counts = new Map();
          pod.startedAt = second + pod.downtime;
        }
        if (!isDown(pod, second)) countRequests(pod, second, tick);
      }
    }
  }, tick * 1_000);
  return createServer((request, response) => {
    const pod = pods[Number(request.url?.slice(1))];
    if (pod === undefined || isDown(pod, second) || (pod.mode === "missed-scrapes" && random() < 0.03)) {
      response.writeHead(503).end();
      return;
    }
    const lines = [...pod.counts].flatMap(([shape, [good, bad]]) => [
      `http_requests_total{shape="${shape}",code="200"} ${good}\n`,
      `http_requests_total{shape="${shape}",code="500"} ${bad}\n`,
    ]);
    response.writeHead(200, { "content-type": "text/plain; version=0.0.4" }).end(lines.join(""));
  }).on("close", () => clearInterval(timer));
}
