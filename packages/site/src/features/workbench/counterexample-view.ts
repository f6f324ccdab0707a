import { afterVerdict, count } from "@fieldbook/lab";
import type { Fault, Plan, Timeline } from "@fieldbook/lab";
import { make, makeButton } from "../../shared/dom.ts";
import { trackImport } from "../../shared/track-import.ts";
import { loadFigures } from "../claim/load-figures.ts";
import { FaultLanes } from "./fault-lanes.ts";
import type { CounterexampleEdit, EditEffect, CounterexampleData } from "./protocol.ts";
import type { ExportOptions } from "./results.ts";
import {
  linkFigureToLanes,
  milliseconds,
  createFigure,
  renderRun,
  saveFile,
  formatStatus,
  renderVerdictLine,
} from "./results.ts";
import type { SystemData } from "./system-data.ts";

/** Lanes are this many times as long as the run, so that faults can be moved later. */
const laneLengthFactor = 1.5;

/** Up to this many lanes fit on a phone without collapsing. */
const maxUncollapsedFaults = 3;

/** The run as originally shrunk or opened. Every edit is applied to it. */
interface Original {
  readonly plan: Plan;
  readonly seed: number;
  readonly faults: readonly Fault[];
  /** The end of the visible range, in µs. */
  readonly visibleUntil: number;
}

/** Shows a shrunk or opened run: its timeline, why each part is needed, and its editable faults. */
export class CounterexampleView {
  readonly element = make("section", { class: "wb-small", "aria-label": "Counterexample" });
  readonly status = make("p", { class: "wb-status claim-status", role: "status" });
  readonly #system: SystemData;
  readonly #exportOptions: ExportOptions;
  readonly #onEdit: (edit: CounterexampleEdit) => void;
  readonly #lanes: FaultLanes;
  readonly #head = make("div");
  readonly #body = make("div");
  readonly #restore = makeButton("Restore the original faults", () => this.#handleEdit(this.#original!.faults), {
    hidden: true,
  });
  #original: Original | undefined;
  /** The displayed run's faults. Rejected edits aren't used for comparison. */
  #faults: readonly Fault[] = [];

  /** @param onEdit Called after each fault edit. */
  constructor(system: SystemData, exportOptions: ExportOptions, onEdit: (edit: CounterexampleEdit) => void) {
    this.#system = system;
    this.#exportOptions = exportOptions;
    this.#onEdit = onEdit;
    this.#lanes = new FaultLanes(system, "Faults of the counterexample", (faults) => this.#handleEdit(faults));
    const editor = make("div", {}, this.status, this.#lanes.element, this.#restore);
    this.element.append(this.#head, editor, this.#body);
  }

  /** @param edit Present if only the faults have changed. */
  show(counterexample: CounterexampleData, edit?: EditEffect): void {
    const { run, replayed, timeline } = counterexample;
    if (edit === undefined) {
      const { plan, seed, faults, visualization } = run;
      const duration = visualization.kind === "space-time" ? visualization.duration : plan.healedAt;
      const visibleUntil = Math.min(plan.healedAt, Math.ceil(duration * laneLengthFactor));
      this.#original = { plan, seed, faults, visibleUntil };
      if (faults.length <= maxUncollapsedFaults) this.#lanes.element.open = true;
    }
    this.#showFaults(run.faults);
    this.#restore.hidden = edit === undefined;
    this.status.textContent = edit === undefined && replayed !== undefined ? replayed : formatStatus(run, edit);
    this.#head.replaceChildren(
      make("h3", {}, getHeading(counterexample, edit)),
      make("p", {}, `Seed ${run.seed}: ${formatEventCount(counterexample)}`),
    );
    const figure = createFigure(run.visualization, "wb-small");
    void loadFigures().then(({ showFigure }) => linkFigureToLanes(figure, showFigure(figure), run, this.#lanes));
    this.#body.replaceChildren(
      ...(timeline === undefined ? [] : renderTimeline(timeline)),
      ...this.#saveActions(counterexample),
      renderRun(run, figure.container, this.#exportOptions, timeline?.lines.length),
    );
  }

  /** Offers to save the run and, if the correct system fails, to discuss it. */
  #saveActions({ run, file }: CounterexampleData): HTMLElement[] {
    const { id } = this.#system;
    const name = `${id}.${run.verdict === "violated" ? "counterexample" : "run"}.json`;
    const postPrompt = make("div");
    // Mutants are expected to fail, so there's nothing to discuss.
    if (run.plan.mutant === undefined && run.verdict === "violated") {
      void trackImport(import("./post-counterexample.ts")).then(({ showPostPrompt }) =>
        showPostPrompt(postPrompt, id, file),
      );
    }
    const save = makeButton("Save to a file", () => saveFile(name, file));
    return [make("div", { class: "wb-actions" }, save), postPrompt];
  }

  #showFaults(faults: readonly Fault[]): void {
    const { plan, visibleUntil } = this.#original!;
    this.#faults = faults;
    this.#lanes.show(faults, { until: plan.healedAt, visibleUntil, nodes: plan.nodes });
  }

  #handleEdit(faults: readonly Fault[]): void {
    const { plan, seed } = this.#original!;
    this.#onEdit({ plan, seed, before: this.#faults, faults });
  }
}

function getHeading({ replayed, run }: CounterexampleData, edit: EditEffect | undefined): string {
  if (edit !== undefined) return "The same run with edited faults";
  if (replayed === undefined) return "The smallest run that fails the same way";
  return run.verdict === "violated" ? "The opened counterexample" : "The opened run";
}

function formatEventCount({ events, replays, complete, timeline }: CounterexampleData): string {
  if (timeline === undefined) return "no property is violated.";
  const replaysNote = replays === 0 ? "" : ` after ${count(replays)} replays`;
  const budgetNote = complete ? "" : " The budget ran out. A larger one may find a smaller run.";
  return `${count(events)} events matter${replaysNote}.${budgetNote}`;
}

/** Renders the timeline, why each part is needed, and how the correct system behaves. */
function renderTimeline({ lines, needed, control }: Timeline): HTMLElement[] {
  const events = lines.map(({ time, where, description }) =>
    make("li", {}, `${milliseconds(time)}, ${where} ${description}`),
  );
  const reasons = needed.map((description) => make("li", {}, description));
  return [
    make("ol", { class: "wb-timeline" }, ...events),
    ...(reasons.length === 0 ? [] : [make("h4", {}, "Why each part is needed"), make("ul", {}, ...reasons)]),
    ...(control === undefined
      ? []
      : [
          make("p", {}, "The correct system with the same faults and requests:"),
          renderVerdictLine(control.verdict, afterVerdict(control)),
        ]),
  ];
}
