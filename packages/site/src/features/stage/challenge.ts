import type { Goal, QueueStep, QueueValues } from "@fieldbook/book/stages";
import type { AnyValues } from "@fieldbook/lab";
import type { QueuePicture, SceneEvent } from "@fieldbook/lab/internal";
import type { Stage } from "../../drawing/scene/stage.ts";
import { matches } from "../scene/facts.ts";
import { limitValues } from "../scene/slider.ts";
import { measureQueue, simulateQueue } from "./queue-model.ts";
import type { History } from "./queue-model.ts";
import { getGroups, margin, stageRun } from "./step-run.ts";

const second = 1_000;

/** A goal is tested against this much of the recent past. */
const readingMs = 2 * second;

/** One attempt at a hands-on step: what the reader changed and when, and the goals that they've met. */
export class Challenge {
  readonly #step: QueueStep;
  #history: History;
  #chart: QueuePicture["chart"];
  #events: readonly SceneEvent[] | undefined;
  #checkedUntil: number;
  #heldSeconds = 0;
  #goalsMet = 0;

  constructor(step: QueueStep) {
    if (step.picture.kind !== "queue") throw new TypeError(`The hands-on step "${step.title}" needs a queue picture.`);
    this.#step = step;
    this.#history = [{ ...step.values, at: 0 }];
    this.#chart = step.picture.chart;
    this.#checkedUntil = step.from;
  }

  get values(): AnyValues {
    return this.#history.at(-1)!;
  }

  get goalsMet(): number {
    return this.#goalsMet;
  }

  /** The reader's changes, each with all the values from that time on. */
  get changes(): readonly { readonly at: number; readonly values: AnyValues }[] {
    return this.#history.slice(1).map(({ at, ...values }) => ({ at, values }));
  }

  /** Changes some values from `time` on. */
  change(changes: AnyValues, time: number): void {
    const values = limitValues(this.#step.sliders ?? [], { ...this.values, ...changes }) as QueueValues;
    this.#history = [...this.#history.filter(({ at }) => at < time), { ...values, at: time }];
    this.#events = undefined;
  }

  /** Checks the goals up to `time`. Returns whether the chart has moved on, so that the stage has to be rebuilt. */
  advance(time: number): boolean {
    const before = this.#chart;
    while (this.#checkedUntil + second <= time) {
      this.#checkedUntil += second;
      this.#checkGoal();
      const { from, until } = this.#chart;
      if (this.#checkedUntil < until) continue;
      const shift = (until - from) / 4;
      this.#chart = { ...this.#chart, from: from + shift, until: until + shift };
      this.#events = undefined;
    }
    return this.#chart !== before;
  }

  buildStage(isCompact: boolean): Stage {
    const picture = { ...this.#step.picture, chart: this.#chart } as QueuePicture;
    return stageRun({ ...this.#step, picture }, this.values, { events: this.#simulate(), metrics: {} }, isCompact);
  }

  #simulate(): readonly SceneEvent[] {
    const { from, until } = this.#chart;
    const { seed = 1 } = this.#step;
    const options = { from: from - margin, until: until + margin, seed, groups: getGroups(this.#step) };
    return (this.#events ??= simulateQueue(this.#history, options));
  }

  #checkGoal(): void {
    const goal = this.#step.challenge?.goals[this.#goalsMet];
    if (goal === undefined) return;
    this.#heldSeconds = this.#holds(goal) ? this.#heldSeconds + 1 : 0;
    if (this.#heldSeconds < (goal.seconds ?? 2)) return;
    this.#goalsMet += 1;
    this.#heldSeconds = 0;
  }

  #holds({ when }: Goal): boolean {
    const until = this.#checkedUntil;
    const period = { from: until - readingMs, until, groups: getGroups(this.#step) };
    const state: AnyValues = { ...this.values, ...measureQueue(this.#simulate(), period, this.#step.values.timeoutMs) };
    return matches(when, state);
  }
}
