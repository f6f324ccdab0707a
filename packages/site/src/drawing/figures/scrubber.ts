import type { SpaceTimeDiagram } from "@fieldbook/lab";
import { drawSizes } from "./draw-visualization.ts";
import { formatMilliseconds } from "./milliseconds.ts";
import { resolveExtent, hasFocus, createSpaceTimeView } from "./space-time-view.ts";
import type { Extent, SpaceTimeView } from "./space-time-view.ts";
import { drawStatesTable, chooseInitialTime } from "./states-table.ts";
import { formatCoord } from "./svg.ts";
import { describeEvents } from "./describe-events.ts";
import type { DescribedEvent } from "./describe-events.ts";

const sizes = ["wide", "narrow"] as const;

/** The maximum number of simultaneous events to list. The rest are counted. */
const maxListedEvents = 3;

/**
 * Adds time controls to a space-time diagram from `drawVisualization`: a slider, previous and next buttons, event
 * descriptions, a cursor line, a node state table, and a button to show the whole run.
 */
export class Scrubber {
  readonly #diagram: SpaceTimeDiagram;
  readonly #id: string;
  readonly #box: HTMLElement;
  readonly #states: HTMLElement;
  readonly #events: readonly DescribedEvent[];
  readonly #slider = make("input", "scrubber-time");
  readonly #now = make("output", "scrubber-now");
  readonly #extentButton = createButton("Show the whole run", "", () => this.#toggleExtent());
  #extent: Extent;
  #views: readonly SpaceTimeView[];
  #stops: readonly number[] = [];
  /** This scrubber and any that it's synchronized with. */
  #synchronized: readonly Scrubber[] = [this];

  /** @param root The element containing `drawVisualization(diagram, id)` for a space-time diagram. */
  constructor(root: HTMLElement, diagram: SpaceTimeDiagram, id: string) {
    this.#diagram = diagram;
    this.#id = id;
    this.#box = root.querySelector<HTMLElement>(".figure-box")!;
    this.#states = root.querySelector<HTMLElement>(".figure-initial-states")!;
    this.#events = describeEvents(diagram);
    this.#extent = resolveExtent(diagram, "focus");
    this.#views = this.#buildViews();
  }

  /** Adds the controls below the figure. */
  attach(): void {
    this.#box.after(this.#bar(), this.#now);
    this.#frame(chooseInitialTime(this.#diagram));
  }

  /** Returns the current view of one of the figures. */
  getView(svg: SVGSVGElement): SpaceTimeView {
    return this.#views[svg.closest(".figure-narrow") === null ? 0 : 1]!;
  }

  /** Synchronizes two scrubbers to the same range and time. */
  syncWith(other: Scrubber): void {
    this.#synchronized = other.#synchronized = [this, other];
    // Use the earlier time, since a violation in one run comes before the end of the other.
    this.#goTo(Math.min(Number(this.#slider.value), Number(other.#slider.value)));
  }

  #bar(): HTMLElement {
    this.#slider.type = "range";
    this.#slider.step = "any";
    this.#slider.setAttribute("aria-label", "Simulation time");
    this.#slider.addEventListener("input", () => this.#goTo(Number(this.#slider.value)));
    const bar = make("div", "scrubber");
    bar.append(
      createButton("‹", "Previous event", () => this.#step(-1)),
      this.#slider,
      createButton("›", "Next event", () => this.#step(1)),
    );
    if (hasFocus(this.#diagram)) bar.append(this.#extentButton);
    return bar;
  }

  #toggleExtent(): void {
    const extent = this.#extent === "focus" ? "whole" : "focus";
    for (const item of this.#synchronized) item.#setExtent(extent);
  }

  #setExtent(extent: Extent): void {
    this.#extent = extent;
    this.#extentButton.textContent = extent === "focus" ? "Show the whole run" : "Show the contradiction";
    this.#views = this.#buildViews();
    this.#box.innerHTML = drawSizes(this.#diagram, this.#id, extent);
    this.#frame(Number(this.#slider.value));
  }

  readonly #buildViews = (): SpaceTimeView[] =>
    sizes.map((size) => createSpaceTimeView(this.#diagram, this.#extent, size));

  /** Fits the slider to the view and moves to the nearest visible time. */
  #frame(time: number): void {
    const { from, to } = this.#views[0]!;
    const inside = this.#events.filter((event) => event.time >= from && event.time <= to);
    this.#stops = [...new Set([from, ...inside.map((event) => event.time), to])];
    this.#slider.min = String(from);
    this.#slider.max = String(to);
    this.#moveTo(Math.min(to, Math.max(from, time)));
  }

  #step(direction: 1 | -1): void {
    const now = Number(this.#slider.value);
    const next = direction === 1 ? this.#stops.find((stop) => stop > now) : this.#stops.findLast((stop) => stop < now);
    if (next !== undefined) this.#goTo(next);
  }

  #goTo(time: number): void {
    for (const item of this.#synchronized) item.#moveTo(time);
  }

  #moveTo(time: number): void {
    this.#slider.value = String(time);
    this.#show(time);
  }

  #show(time: number): void {
    for (const [index, size] of sizes.entries()) {
      const line = this.#box.querySelector(`.figure-${size} .st-cursor`);
      const y = formatCoord(this.#views[index]!.toY(time));
      line?.setAttribute("y1", y);
      line?.setAttribute("y2", y);
    }
    const description = this.#describeEvents(time);
    this.#now.textContent = `${formatMilliseconds(time)} ms${description === "" ? "" : `: ${description}`}`;
    this.#slider.setAttribute("aria-valuetext", this.#now.textContent);
    this.#states.innerHTML = drawStatesTable(this.#diagram, time);
  }

  #describeEvents(time: number): string {
    const current = this.#events.filter((event) => event.time === time).map(({ description }) => description);
    const more = current.length - maxListedEvents;
    return [...current.slice(0, maxListedEvents), ...(more > 0 ? [`${more} more`] : [])].join("; ");
  }
}

function make<Name extends keyof HTMLElementTagNameMap>(name: Name, className: string): HTMLElementTagNameMap[Name] {
  const element = document.createElement(name);
  element.className = className;
  return element;
}

function createButton(text: string, label: string, onClick: () => void): HTMLButtonElement {
  const element = make("button", "scrubber-button");
  element.type = "button";
  element.textContent = text;
  if (label !== "") element.setAttribute("aria-label", label);
  element.addEventListener("click", onClick);
  return element;
}
