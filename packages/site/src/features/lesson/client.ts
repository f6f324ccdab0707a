import { trackImport } from "../../shared/track-import.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { copyLink } from "../scene/copy-link.ts";
import { decodeBugLink, encodeBugLink } from "./bug-link.ts";
import { drawClusterFigure } from "./cluster-figure.ts";
import { laneEdges, drawLanesFigure, timeToX } from "./lanes-figure.ts";
import type { LessonData, NarratedScene } from "./lesson-data.ts";
import { listEventTimes, describeEvents } from "./scene-state.ts";
import { describeSymbols } from "./legend.ts";
import { renderStepList } from "./step-list.ts";
import type { SystemData } from "../workbench/system-data.ts";
import { make, makeButton } from "../../shared/dom.ts";

/** The average playback time per step and the minimum per scene, in ms. Runs range from a few ms to a second. */
const stepDurationMs = 7_000;
const minSceneMs = 10_000;
/** How long each event is shown with reduced motion, in ms. */
const eventHoldMs = 900;
const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

/** Plays a recorded run with its narration, keeping all figures on one clock. */
class FieldbookLesson extends HTMLElement {
  #data!: LessonData;
  #scene!: NarratedScene;
  /** The bug on screen, if it isn't the lesson. */
  #mutant: string | undefined;
  #events: readonly number[] = [];
  #time = 0;
  #stopPlayback: (() => void) | undefined;
  #width = 0;

  connectedCallback(): void {
    if (this.dataset["lesson"] === undefined) return;
    this.#data = JSON.parse(this.dataset["lesson"]) as LessonData;
    delete this.dataset["lesson"];
    this.dataset["live"] = "true";
    this.#slider.addEventListener("input", () => {
      this.#pause();
      const { value, max, step } = this.#slider;
      // The slider's last stop may fall short of the end, where the violation appears.
      this.#seek(Number(max) - Number(value) < Number(step) ? Number(max) : Number(value));
    });
    this.#part("play").addEventListener("click", () =>
      this.#stopPlayback === undefined ? this.#play() : this.#pause(),
    );
    this.#part("next").addEventListener("click", () => {
      this.#pause();
      this.#seek(this.#nextEvent());
      this.#part("event").textContent = describeEvents(this.#scene.record, this.#time);
    });
    this.#part("back").addEventListener("click", () => {
      this.#show(undefined);
      history.replaceState(history.state, "", location.pathname + location.search);
    });
    this.#part("steps").addEventListener("click", ({ target }) => {
      const step = (target as Element).closest("button");
      if (step === null) return;
      this.#seek(this.#scene.steps[Number(step.value)]!.at);
      if (reducedMotion.matches) this.#pause();
      else this.#play();
    });
    document.addEventListener("click", ({ target }) => {
      const bug = (target as Element).closest<HTMLElement>("[data-mutant]");
      if (bug === null) return;
      this.#playBug(bug.dataset["mutant"]);
      history.replaceState(history.state, "", encodeBugLink({ mutant: this.#mutant }));
    });
    addFailingRuns();
    this.#show(undefined);
    new ResizeObserver(() => this.#layout()).observe(this);
    // An exercise also has this player, for a run that no URL can name.
    if (this.closest("fieldbook-exercise") === null) this.#enableLinks();
  }

  #enableLinks(): void {
    const getLink = (): string =>
      new URL(encodeBugLink({ mutant: this.#mutant, time: this.#time }), location.href).href;
    const button = makeButton(uiText.copyLink, () => void copyLink(button, getLink()), { class: "scene-link" });
    // Another row of controls wouldn't fit on a laptop screen.
    this.after(make("p", { class: "ls-share not-content" }, button));
    addEventListener("hashchange", () => this.#followLink());
    this.#followLink();
  }

  #followLink(): void {
    const linked = decodeBugLink(location.hash);
    if (linked === undefined) return;
    const { mutant, time } = linked;
    if (mutant !== undefined && !Object.hasOwn(this.#data.bugs, mutant)) {
      this.#part("event").textContent = `The link is for the bug "${mutant}", which isn't on this page.`;
      return;
    }
    this.#playBug(mutant);
    if (time === undefined) return;
    this.#seek(Math.max(time, this.#scene.record.from));
    this.#pause();
  }

  #part(name: string): HTMLElement {
    return this.querySelector<HTMLElement>(`.ls-${name}`)!;
  }

  get #slider(): HTMLInputElement {
    return this.querySelector("input")!;
  }

  /** Plays a bug's run, or jumps to its end if the reader prefers reduced motion. */
  #playBug(mutant: string | undefined): void {
    this.#show(mutant);
    this.scrollIntoView({ block: "start", behavior: reducedMotion.matches ? "auto" : "smooth" });
    this.#part("play").focus({ preventScroll: true });
    if (reducedMotion.matches) {
      this.#seek(this.#scene.record.until);
      this.#pause();
    } else this.#play();
  }

  #show(mutant: string | undefined): void {
    const scene = mutant === undefined ? this.#data.lesson : this.#data.bugs[mutant]!;
    this.#mutant = mutant;
    this.#stopPlayback?.();
    this.#scene = scene;
    const { record, steps } = scene;
    this.#events = listEventTimes(record);
    Object.assign(this.#slider, { min: record.from, max: record.until });
    this.#part("steps").innerHTML = renderStepList(steps);
    this.#part("back").hidden = scene === this.#data.lesson;
    this.#part("event").textContent = "";
    this.#part("symbols").textContent = describeSymbols(record);
    this.#time = record.from;
    this.#width = 0;
    this.#layout();
    this.#pause();
  }

  /** Redraws the figures for the available width. */
  #layout(): void {
    const width = this.#part("lanes").clientWidth;
    if (width === this.#width || width === 0) return;
    this.#width = width;
    this.#part("lanes").innerHTML = drawLanesFigure(this.#scene.record, this.#scene.steps, width);
    this.style.setProperty("--lanes-start", `${laneEdges.left}px`);
    this.style.setProperty("--lanes-end", `${laneEdges.right}px`);
    this.#seek(this.#time);
  }

  get #step(): number {
    return Math.max(
      0,
      this.#scene.steps.findLastIndex(({ at }) => at <= this.#time),
    );
  }

  /** The step's end time. Playback pauses there so that the reader can see the result. */
  get #end(): number {
    const { steps, record } = this.#scene;
    const next = steps[this.#step + 1];
    return next === undefined ? record.until : next.at - 0.1;
  }

  #seek(time: number): void {
    const { record, steps } = this.#scene;
    this.#time = Math.min(time, record.until);
    const step = this.#step;
    this.#slider.value = String(this.#time);
    const elapsed = `${Math.round(this.#time - record.from)} ms`;
    this.#slider.setAttribute("aria-valuetext", `${elapsed}: ${steps[step]!.title}`);
    this.#part("clock").textContent = elapsed;
    const cluster = this.#part("cluster");
    cluster.innerHTML = drawClusterFigure(record, this.#time, cluster.clientWidth, steps[step]!.at);
    const x = timeToX(record, this.#time, this.#width);
    this.querySelector(".ls-now")!.setAttribute("transform", `translate(${x})`);
    for (const [index, item] of this.querySelectorAll(".ls-steps li").entries()) {
      item.classList.toggle("ls-current", index === step);
      const button = item.querySelector("button")!;
      if (index === step) button.setAttribute("aria-current", "step");
      else button.removeAttribute("aria-current");
    }
  }

  /** Real milliseconds of playback per simulated millisecond. */
  get #timeScale(): number {
    const { steps, record } = this.#scene;
    return Math.max(minSceneMs, steps.length * stepDurationMs) / (record.until - record.from);
  }

  #nextEvent(): number {
    return this.#events.find((time) => time > this.#time) ?? this.#scene.record.until;
  }

  /**
   * Plays to the end of the step, or plays the next step if already there. With reduced motion, jumps between events.
   */
  #play(): void {
    this.#pause();
    this.#part("event").textContent = "";
    const { steps, record } = this.#scene;
    if (this.#time >= this.#end) this.#seek(steps[this.#step + 1]?.at ?? record.from);
    const end = this.#end;
    const timeScale = this.#timeScale;
    const resume = (next: (now: number) => void): void => {
      if (reducedMotion.matches) {
        const timer = setTimeout(() => next(performance.now()), eventHoldMs);
        this.#stopPlayback = () => clearTimeout(timer);
      } else {
        const frame = requestAnimationFrame(next);
        this.#stopPlayback = () => cancelAnimationFrame(frame);
      }
    };
    let last = performance.now();
    const tick = (now: number): void => {
      this.#seek(
        Math.min(end, reducedMotion.matches ? this.#nextEvent() : this.#time + Math.max(0, now - last) / timeScale),
      );
      last = now;
      if (this.#time >= end) this.#pause();
      else resume(tick);
    };
    resume(tick);
    this.#part("play").textContent = "Pause";
  }

  #pause(): void {
    this.#stopPlayback?.();
    this.#stopPlayback = undefined;
    const isLast = this.#step === this.#scene.steps.length - 1;
    this.#part("play").textContent = this.#time < this.#end ? "Play" : isLast ? "Play again" : "Next step";
  }
}

customElements.define("fieldbook-lesson", FieldbookLesson);

/** Offers a failing run for each bug in the workbench's list, if the page has one. */
function addFailingRuns(): void {
  const workbench = document.querySelector<HTMLElement>("fieldbook-workbench");
  if (workbench === null) return;
  const system = JSON.parse(workbench.dataset["workbench"]!) as SystemData;
  for (const item of document.querySelectorAll("#mutants + ul > li")) {
    const mutant = item.querySelector("strong")!.textContent;
    const timeline = make("div", { role: "status" });
    const details = make("details", {}, make("summary", {}, "The violation"), timeline);
    const show = (): void =>
      void trackImport(import("./show-failing-run.ts")).then(({ showFailingRun }) =>
        showFailingRun(system, mutant, timeline),
      );
    details.addEventListener("toggle", show, { once: true });
    item.append(details);
  }
}
