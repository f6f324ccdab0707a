import type { LaneData } from "./history-diagram.ts";

/**
 * Draws a whole history on a canvas, with a lane per client and time running left to right. The wheel, +, and − zoom.
 * Dragging and the arrow keys pan. The operation under the pointer is described below. The class must be
 * self-contained, because its source is embedded in standalone HTML files.
 */
export class LanesView {
  readonly #canvas: HTMLCanvasElement;
  readonly #description: HTMLElement;
  readonly #data: LaneData;
  readonly #marks: ReadonlyMap<number, number>;
  readonly #end: number;
  readonly #laneHeight = 26;
  /** Space for client names. */
  readonly #gutter = 110;
  #from: number;
  #to: number;
  #top = 0;
  #drag: { readonly x: number; readonly y: number } | undefined;

  constructor(canvas: HTMLCanvasElement, description: HTMLElement, data: LaneData) {
    this.#canvas = canvas;
    this.#description = description;
    this.#data = data;
    this.#marks = new Map(data.marked.map((index, position) => [index, position + 1]));
    this.#end = data.to.reduce<number>((last, to, index) => Math.max(last, to ?? data.from[index]!), 1);
    const visible = data.marked.length > 0 ? data.marked : [...data.from.keys()].slice(0, 50);
    const first = Math.min(...visible.map((index) => data.from[index]!));
    const last = Math.max(...visible.map((index) => data.to[index] ?? data.from[index]!));
    const margin = Math.max((last - first) * 0.15, 1);
    this.#from = first - margin;
    this.#to = last + margin;
    canvas.style.height = `${Math.min(data.lanes.length * this.#laneHeight + 4, innerHeight * 0.6)}px`;
    canvas.addEventListener("wheel", (event) => this.#onWheel(event), { passive: false });
    canvas.addEventListener("pointerdown", (event) => this.#onPointerDown(event));
    canvas.addEventListener("pointermove", (event) => this.#onPointerMove(event));
    canvas.addEventListener("pointerup", () => (this.#drag = undefined));
    canvas.addEventListener("keydown", (event) => this.#onKeyDown(event));
    new ResizeObserver(() => this.draw()).observe(canvas);
  }

  draw(): void {
    const { clientWidth: width, clientHeight: height } = this.#canvas;
    const context = this.#canvas.getContext("2d")!;
    const pixelRatio = devicePixelRatio;
    this.#canvas.width = width * pixelRatio;
    this.#canvas.height = height * pixelRatio;
    context.scale(pixelRatio, pixelRatio);
    const { color, borderColor, accentColor } = getComputedStyle(this.#canvas);
    const accent = accentColor === "auto" ? "#b3261e" : accentColor;
    context.font = "12px system-ui, sans-serif";
    context.textBaseline = "middle";
    const { lanes, lane, from, to, description } = this.#data;
    for (let index = 0; index < from.length; index += 1) {
      const startTime = from[index]!;
      const until = to[index] ?? this.#end + 1;
      if (until < this.#from || startTime > this.#to) continue;
      const y = lane[index]! * this.#laneHeight - this.#top;
      if (y < -this.#laneHeight || y > height) continue;
      const x = this.#x(startTime);
      const length = Math.max(1, this.#x(until) - x - 1);
      const mark = this.#marks.get(index);
      context.fillStyle = mark === undefined ? borderColor : accent;
      context.globalAlpha = to[index] === null ? 0.35 : mark === undefined ? 0.7 : 1;
      context.fillRect(x, y + 4, length, this.#laneHeight - 8);
      context.globalAlpha = 1;
      if (length < 30) continue;
      context.save();
      context.beginPath();
      const start = Math.max(this.#gutter, x);
      context.rect(start, y, x + length - start, this.#laneHeight);
      context.clip();
      context.fillStyle = mark === undefined ? color : "#fff";
      context.fillText(
        `${mark === undefined ? "" : `${mark}: `}${description[index]!}`,
        Math.max(0, x) + 4,
        y + this.#laneHeight / 2,
      );
      context.restore();
    }
    context.clearRect(0, 0, this.#gutter, height);
    context.fillStyle = color;
    lanes.forEach((name, row) => {
      const y = row * this.#laneHeight - this.#top;
      if (y > -this.#laneHeight && y < height) context.fillText(name.slice(0, 16), 4, y + this.#laneHeight / 2);
    });
  }

  #x(time: number): number {
    const available = this.#canvas.clientWidth - this.#gutter;
    return this.#gutter + ((time - this.#from) / (this.#to - this.#from)) * available;
  }

  #timeAt(x: number): number {
    const available = this.#canvas.clientWidth - this.#gutter;
    return this.#from + ((x - this.#gutter) / available) * (this.#to - this.#from);
  }

  /** @param factor Above 1 to zoom out, below 1 to zoom in. */
  #zoom(factor: number, around: number): void {
    const before = (around - this.#from) * factor;
    const after = (this.#to - around) * factor;
    if (before + after < 1e-3 || before + after > (this.#end + 2) * 4) return;
    this.#from = around - before;
    this.#to = around + after;
    this.draw();
  }

  #pan(x: number, y: number): void {
    const delta = (x / this.#canvas.clientWidth) * (this.#to - this.#from);
    this.#from += delta;
    this.#to += delta;
    const available = this.#data.lanes.length * this.#laneHeight - this.#canvas.clientHeight;
    this.#top = Math.max(0, Math.min(available, this.#top + y));
    this.draw();
  }

  #onWheel(event: WheelEvent): void {
    // Without a modifier key, let the page scroll as usual.
    if (!event.ctrlKey && !event.metaKey && !event.shiftKey) return;
    event.preventDefault();
    this.#zoom((event.deltaY || event.deltaX) > 0 ? 1.25 : 0.8, this.#timeAt(event.offsetX));
  }

  #onPointerDown(event: PointerEvent): void {
    this.#drag = { x: event.offsetX, y: event.offsetY };
    this.#canvas.setPointerCapture(event.pointerId);
  }

  #onPointerMove(event: PointerEvent): void {
    if (this.#drag !== undefined) {
      this.#pan(this.#drag.x - event.offsetX, this.#drag.y - event.offsetY);
      this.#drag = { x: event.offsetX, y: event.offsetY };
      return;
    }
    const { lane, from, to, description, lanes } = this.#data;
    const row = Math.floor((event.offsetY + this.#top) / this.#laneHeight);
    const time = this.#timeAt(event.offsetX);
    const tolerance = this.#timeAt(event.offsetX + 2) - time;
    const index = from.findIndex(
      (startTime, position) =>
        lane[position] === row && startTime - tolerance <= time && (to[position] ?? Infinity) + tolerance >= time,
    );
    this.#description.textContent = index < 0 ? "" : `${lanes[row]!}: ${description[index]!}`;
  }

  #onKeyDown(event: KeyboardEvent): void {
    const middle = (this.#from + this.#to) / 2;
    const step = this.#canvas.clientWidth / 8;
    const actions: Readonly<Record<string, () => void>> = {
      ArrowLeft: () => this.#pan(-step, 0),
      ArrowRight: () => this.#pan(step, 0),
      ArrowUp: () => this.#pan(0, -this.#laneHeight),
      ArrowDown: () => this.#pan(0, this.#laneHeight),
      "+": () => this.#zoom(0.8, middle),
      "-": () => this.#zoom(1.25, middle),
    };
    const action = actions[event.key];
    if (action === undefined) return;
    event.preventDefault();
    action();
  }
}
