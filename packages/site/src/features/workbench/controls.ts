import { make, makeButton } from "../../shared/dom.ts";
import type { RunSetup } from "./setup.ts";
import { maxClients, maxOperations, maxSeed } from "./setup.ts";
import type { SystemData } from "./system-data.ts";

const nodesHint = "wb-nodes-hint";

type NumberField = "nodes" | "clients" | "operations" | "seed";

/** The form that configures a run. */
export class Controls {
  readonly element = make("form", { class: "wb-form", novalidate: true, "aria-label": "Run settings" });
  readonly #system: SystemData;
  readonly #mutant: HTMLSelectElement;
  readonly #comparison: HTMLSelectElement;
  readonly #faults: HTMLSelectElement;
  readonly #schedule: HTMLSelectElement;
  readonly #numbers: Readonly<Record<NumberField, HTMLInputElement>>;
  readonly #run = make("button", { type: "submit", class: "claim-run" }, "Run");
  readonly #error = make("p", { class: "claim-alert", role: "alert" });

  /** @param onRun Called when the reader requests a run. */
  constructor(system: SystemData, onRun: () => void) {
    this.#system = system;
    const mutants = system.mutants.map(({ id, description }) => make("option", { value: id, title: description }, id));
    this.#mutant = make("select", {}, make("option", { value: "" }, "the correct system"), ...mutants);
    this.#comparison = make(
      "select",
      {},
      make("option", { value: "" }, "nothing"),
      make("option", { value: "correct" }, "the correct system"),
      ...system.mutants.map(({ id }) => make("option", { value: id }, id)),
    );
    this.#faults = make(
      "select",
      {},
      make("option", { value: "swarm" }, "random (from the seed)"),
      make("option", { value: "calm" }, "none"),
    );
    this.#schedule = make(
      "select",
      {},
      make("option", { value: "" }, "random (from the seed)"),
      make("option", { value: "latencies", title: "Each message has its own latency." }, "by latency"),
      make(
        "option",
        {
          value: "priorities",
          title: "Links deliver in priority order, and the priorities change occasionally.",
        },
        "by priority",
      ),
    );
    const { nodes } = system.sizes;
    const number = (min: number, max: number): HTMLInputElement => make("input", { type: "number", min, max, step: 1 });
    this.#numbers = {
      nodes: number(nodes.min, nodes.max),
      clients: number(0, maxClients),
      operations: number(0, maxOperations),
      seed: number(0, maxSeed),
    };
    this.#build(onRun);
  }

  #build(onRun: () => void): void {
    const withLabel = (text: string, field: HTMLElement): HTMLElement =>
      make("label", { class: "wb-field" }, `${text} `, field);
    const { nodes, clients, operations, seed } = this.#numbers;
    const { description } = this.#system.sizes.nodes;
    if (description !== undefined) nodes.setAttribute("aria-describedby", nodesHint);
    const next = makeButton("Next seed", () => {
      seed.value = String((Number(seed.value) + 1) % (maxSeed + 1));
      onRun();
    });
    const random = makeButton("Random seed", () => {
      seed.value = String(crypto.getRandomValues(new Uint32Array(1))[0]);
      onRun();
    });
    this.element.append(
      withLabel("Run", this.#mutant),
      withLabel("compare with", this.#comparison),
      withLabel("faults", this.#faults),
      withLabel("deliveries", this.#schedule),
      withLabel("nodes", nodes),
      withLabel("clients", clients),
      withLabel("operations", operations),
      withLabel("seed", seed),
      make("div", { class: "wb-actions" }, this.#run, next, random),
      ...(description === undefined ? [] : [make("p", { class: "wb-hint", id: nodesHint }, description)]),
      this.#error,
    );
    this.element.addEventListener("submit", (event) => {
      event.preventDefault();
      onRun();
    });
    for (const select of [this.#mutant, this.#comparison, this.#faults, this.#schedule])
      select.addEventListener("change", onRun);
  }

  set(setup: RunSetup): void {
    this.#mutant.value = setup.mutant ?? "";
    this.#comparison.value = setup.beside ?? "";
    this.#faults.value = setup.weather;
    this.#schedule.value = setup.schedule ?? "";
    for (const [field, input] of Object.entries(this.#numbers)) input.value = String(setup[field as NumberField]);
  }

  /** Returns the form's values. If a number is invalid, reports it, focuses its field, and returns `undefined`. */
  read(): RunSetup | undefined {
    for (const [field, input] of Object.entries(this.#numbers)) {
      const value = Number(input.value);
      const isValid =
        input.value !== "" && Number.isInteger(value) && value >= Number(input.min) && value <= Number(input.max);
      input.setAttribute("aria-invalid", String(!isValid));
      if (isValid) continue;
      this.#error.textContent = `${field}: enter an integer from ${input.min} to ${input.max}. Nothing was run.`;
      input.focus();
      return undefined;
    }
    this.#error.textContent = "";
    const schedule = this.#schedule.value;
    const number = (field: NumberField): number => Number(this.#numbers[field].value);
    return {
      system: this.#system.id,
      mutant: this.#mutant.value || undefined,
      nodes: number("nodes"),
      clients: number("clients"),
      operations: number("operations"),
      seed: number("seed"),
      weather: this.#faults.value === "calm" ? "calm" : "swarm",
      schedule: schedule === "latencies" || schedule === "priorities" ? schedule : undefined,
      beside: this.#comparison.value || undefined,
    };
  }

  focusRun(): void {
    this.#run.focus({ preventScroll: true });
  }

  setSeed(seed: number): void {
    this.#numbers.seed.value = String(seed);
  }
}
