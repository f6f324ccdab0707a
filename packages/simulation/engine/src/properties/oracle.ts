/** Runs the correct node as a test oracle for a mutant, comparing the two on every event. */
import { copyPlain, hashPlain } from "@fieldbook/kernel";
import type { Setting } from "./deviation.ts";
import { findDeviation } from "./deviation.ts";
import type { Body } from "../network/message.ts";
import type { Bookkeeping, NodeHost } from "../nodes/node-context.ts";
import type { NodeDefinition } from "../nodes/node.ts";
import type { Watch } from "../simulation/watch.ts";

/** The correct implementation. */
export interface ReferenceImplementation<Definition, Config> {
  /** Maps each version of the mutant node to its correct counterpart. */
  readonly nodes: ReadonlyMap<Definition, Definition>;
  readonly config: Config;
}

/** Receives the first deviation. */
export interface DeviationSink<State> {
  readonly watch: Pick<Watch<State>, "brokenStep" | "event">;
}

export class Oracle<State extends object, Requests extends Body, Replies extends Body, Config> {
  readonly #correct: ReferenceImplementation<NodeDefinition<State, Requests, Replies, Config>, Config> &
    DeviationSink<State>;
  readonly #host: NodeHost;
  readonly #bookkeeping: Bookkeeping;
  readonly #settings: readonly Setting[];
  /** A field that the mutant lost in a crash but the correct node persists. */
  #lostField: string | undefined;

  /** @param config The mutant's config. */
  constructor(
    correct: ReferenceImplementation<NodeDefinition<State, Requests, Replies, Config>, Config> & DeviationSink<State>,
    config: Config,
    host: NodeHost,
    bookkeeping: Bookkeeping,
  ) {
    this.#correct = correct;
    this.#host = host;
    this.#bookkeeping = bookkeeping;
    this.#settings = [...correct.nodes.values()].flatMap((node) =>
      findChangedSettings(node, config, correct.config, host),
    );
  }

  /** Reports a deviation if the correct node would handle this event differently. Identical handlers are skipped. */
  compare(
    mutant: NodeDefinition<State, Requests, Replies, Config>,
    state: State,
    getHandler: (node: NodeDefinition<State, Requests, Replies, Config>) => unknown,
    event: readonly unknown[],
  ): void {
    const correct = this.#correct.nodes.get(mutant);
    // Only the first deviation is reported.
    if (correct === undefined || this.#correct.watch.brokenStep !== undefined) return;
    const handlers = { actual: getHandler(mutant), expected: getHandler(correct) };
    if (handlers.actual === handlers.expected && this.#settings.length === 0) return;
    const difference = findDeviation(this.#host, this.#bookkeeping, correct, {
      handlers,
      state,
      event,
      settings: this.#settings,
    });
    if (difference !== undefined) this.#correct.watch.event.deviation = difference;
  }

  /**
   * Records state lost in a crash, to report on restart.
   *
   * @param mutantDurable The mutant's durable fields.
   */
  crash(
    mutant: NodeDefinition<State, Requests, Replies, Config>,
    state: State,
    mutantDurable: readonly string[],
  ): void {
    const correct = this.#correct.nodes.get(mutant);
    if (correct === undefined) return;
    const { config } = this.#correct;
    const [current, fresh] = [state, correct.init(config, this.#host.self, this.#host.nodes)].map(copyFields);
    const durable = typeof correct.durable === "function" ? correct.durable(config) : correct.durable;
    this.#lostField = durable.find(
      (field) =>
        field in current! && !mutantDurable.includes(field) && hashPlain(current![field]) !== hashPlain(fresh![field]),
    );
  }

  /** Records that the disk was erased. */
  wipe(): void {
    this.#lostField = undefined;
  }

  start(): void {
    if (this.#lostField === undefined) return;
    this.#correct.watch.event.deviation = `${this.#host.self} lost \`${this.#lostField}\` in a crash, but it must be durable.`;
    this.#lostField = undefined;
  }
}

const copyFields = (state: object): Readonly<Record<string, unknown>> => ({ ...state });

/** Returns the state fields that `init` sets differently under the correct config, usually just `config`. */
function findChangedSettings<State extends object, Requests extends Body, Replies extends Body, Config>(
  { init }: NodeDefinition<State, Requests, Replies, Config>,
  mutant: Config,
  correct: Config,
  { self, nodes }: NodeHost,
): readonly Setting[] {
  if (hashPlain(mutant) === hashPlain(correct)) return [];
  const correctState = copyFields(init(correct, self, nodes));
  return Object.entries(init(mutant, self, nodes))
    .map(([field, mutantValue]) => ({
      field,
      mutantValue: copyPlain<unknown>(mutantValue, self),
      correctValue: copyPlain(correctState[field], self),
    }))
    .filter((setting) => hashPlain(setting.mutantValue) !== hashPlain(setting.correctValue));
}
