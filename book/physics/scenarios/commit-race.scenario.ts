import { EventQueue, keyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment, ValuesOf } from "@fieldbook/lab";
import { choice, integer } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";
import { createTimeline } from "../../modeling/timeline-recorder.ts";
import type { TimelineRecorder } from "../../modeling/timeline-recorder.ts";

const hours = 168;
const msPerHour = 3_600_000;

const parameters = {
  roundTrip: integer("round trip", { unit: "ms", min: 10, max: 1_000, default: 200 }, "For one request to the store."),
  spread: integer("jobs finish within", { unit: "ms", min: 100, max: 60_000, default: 2_000 }, "At random times."),
  commit: choice(
    "a job commits with",
    { check: "a check, then a put", recheck: "two checks, then a put", conditional: "a conditional put" },
    "check",
    "The store rejects a conditional put if the object exists.",
  ),
} as const;
type Values = ValuesOf<typeof parameters>;

/** A request, queued at the time it reaches the store. */
interface StoreRequest {
  readonly job: string;
  readonly version: number;
  /** At zero, the request is the put. */
  readonly checksLeft: number;
}

/** A linearizable store, and the jobs that commit to it. */
class CommitRace {
  /** Each manifest's author, by version. */
  readonly manifests = new Map<number, string>();
  acknowledged = 0;
  readonly #queue = new EventQueue<StoreRequest>();
  readonly #values: Values;
  readonly #timeline: TimelineRecorder | undefined;

  constructor(values: Values, timeline: TimelineRecorder | undefined) {
    this.#values = values;
    this.#timeline = timeline;
  }

  /** Commits for A, and for B `lag` ms later. */
  run(at: number, lag: number): void {
    const version = 8 + this.manifests.size;
    const checksLeft = this.#values.commit === "recheck" ? 2 : 1;
    this.#queue.push(at, { job: "A", version, checksLeft });
    this.#queue.push(at + lag, { job: "B", version, checksLeft });
    for (let request = this.#queue.pop(); request !== undefined; request = this.#queue.pop()) {
      const next = request.checksLeft > 0 ? this.#check(request) : this.#put(request);
      if (next !== undefined) this.#queue.push(this.#queue.now + this.#values.roundTrip, next);
    }
  }

  #check(request: StoreRequest): StoreRequest {
    const { job, version, checksLeft } = request;
    const isTaken = this.manifests.has(version);
    const [now, half, lane] = [this.#queue.now, this.#values.roundTrip / 2, `manifest-${version}`];
    const response = isTaken ? "taken" : "free";
    this.#timeline?.arrow(job, lane, [now - half, now], { label: "", tone: "idle" });
    this.#timeline?.arrow(lane, job, [now, now + half], {
      label: `${version} is ${response}|${response}`,
      tone: "idle",
    });
    this.#timeline?.mark(`${job}-${response}`, now);
    return { job, version: version + Number(isTaken), checksLeft: checksLeft - 1 };
  }

  #put(request: StoreRequest): StoreRequest | undefined {
    const { job, version } = request;
    const [now, half, lane] = [this.#queue.now, this.#values.roundTrip / 2, `manifest-${version}`];
    const previous = this.manifests.get(version);
    const isRejected = previous !== undefined && this.#values.commit === "conditional";
    const tone = previous === undefined ? "ok" : "bad";
    const timeline = this.#timeline;
    timeline?.arrow(job, lane, [now - half, now], { label: `put ${version}|put`, tone, isRejected });
    timeline?.arrow(lane, job, [now, now + half], { label: "", tone: "idle" });
    timeline?.moment(job, now + half, isRejected ? "412" : "200 OK|200", isRejected ? "retry" : "ok");
    timeline?.mark(isRejected ? "rejected" : previous === undefined ? `${job}-commits` : "overwrite", now);
    if (previous !== undefined) timeline?.mark("gap", now - 2 * half, now);
    // After a rejection, the job reads the winner's manifest before it builds on it.
    if (isRejected) return { ...request, checksLeft: 1 };
    this.manifests.set(version, job);
    this.acknowledged += 1;
    const label =
      previous === undefined ? `${job}’s commit` : `${job}’s commit replaces ${previous}’s|${job} replaces ${previous}`;
    timeline?.value(lane, now, `${label}|${job}`, tone);
    timeline?.value("acknowledged", now + half, this.acknowledged);
    timeline?.value("stored", now, this.manifests.size, previous === undefined ? undefined : "bad");
    return undefined;
  }
}

/** Two hourly jobs that commit to one table. */
export const commitRace: AnyExperiment = smallModel({
  id: "commit-race",
  title: "Two jobs commit to one table",
  summary:
    "Every hour for a week, two jobs finish at about the same time. Each checks for the next free manifest number " +
    "and writes a manifest with that name. The store is strongly consistent and never fails.",
  leavesOut: "Varying latency, and commits that change the same rows.",
  parameters,
  metrics: { lost: { label: "acknowledged commits lost in a week", unit: "", digits: 0 } },
  chart: { metric: "lost", parameter: "spread", at: [500, 1_000, 2_000, 5_000, 10_000] },
  measure(values, seed, record) {
    const random = keyedRandom(seed);
    const race = new CommitRace(values, record && createTimeline(record));
    for (let hour = 0; hour < hours; hour += 1) {
      const lag = Math.floor(values.spread * Math.abs(random.unit(1, hour) - random.unit(2, hour)));
      race.run(hour * msPerHour + Math.ceil(values.roundTrip / 2), lag);
    }
    return { lost: race.acknowledged - race.manifests.size };
  },
});
