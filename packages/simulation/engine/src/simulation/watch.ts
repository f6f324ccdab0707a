import type { Value } from "@fieldbook/check";
import type { Microseconds } from "@fieldbook/kernel";
import type { Body, Message } from "../network/message.ts";
import type { Run } from "./run.ts";
import type { HandledEvent, Observed, Watcher } from "./observed.ts";
import { WatcherError } from "./watcher-error.ts";
import { toFinding } from "../properties/violation.ts";
import type { Violation } from "../properties/violation.ts";

const none: ReadonlySet<never> = new Set();

/** Runs the watchers after each event and collects their violations. */
export class Watch<State> {
  /** The violation or exception that stopped the run. */
  alarm: Run["alarm"];
  /** The first violation from a lenient watcher. All lenient watchers are disabled after that. */
  brokenStep: Run["brokenStep"];
  /** The message that was handled. */
  message: Message | undefined;
  /** Other details of the event. */
  readonly event = {
    timer: undefined as string | undefined,
    sent: [] as Message[],
    clock: 0,
    deviation: undefined as string | undefined,
    handled: undefined as HandledEvent | undefined,
  };
  readonly #all: readonly Watcher<State>[];
  readonly #lenient: ReadonlySet<Watcher<State>>;
  /** The active watchers. */
  #watchers: readonly Watcher<State>[];

  constructor(watchers: readonly Watcher<State>[] = [], lenient: ReadonlySet<Watcher<State>> = none) {
    this.#all = watchers;
    this.#lenient = lenient;
    this.#watchers = watchers;
  }

  get active(): boolean {
    return this.#watchers.length > 0;
  }

  /** Presents an operator command as a message. */
  command(dest: string, type: string, data: Value): void {
    const body: Body & { readonly data: Value } = { type, data };
    this.message = { src: "operator", dest, body };
  }

  /**
   * Calls the watchers for a node that has just handled an event.
   *
   * @param onViolation Called with a watcher's violation.
   */
  check(
    node: Observed<State> & { readonly index: number },
    nodes: readonly Observed<State>[],
    time: Microseconds,
    onViolation: (node: number, watcher: number, found: Violation | string) => void,
  ): void {
    if (this.alarm !== undefined) return;
    let watchers = this.#watchers;
    // This runs after every event, and iterating over `entries` would allocate for each watcher.
    for (let index = 0; index < watchers.length; index += 1) {
      const watcher = watchers[index]!;
      let found: Violation | string | undefined;
      try {
        found = watcher(node, nodes, time, this.message, this.event);
      } catch (error) {
        throw new WatcherError(this.#all.indexOf(watcher), error);
      }
      if (found === undefined) continue;
      const violation = { watcher: this.#all.indexOf(watcher), ...toFinding(found), node: node.index };
      onViolation(node.index, violation.watcher, found);
      if (!this.#lenient.has(watcher)) {
        this.alarm = violation;
        return;
      }
      this.brokenStep = { ...violation, at: time };
      const isStrict = (other: Watcher<State>): boolean => !this.#lenient.has(other);
      // The remaining watchers still need to see this event.
      index = watchers.slice(0, index).filter(isStrict).length - 1;
      watchers = watchers.filter(isStrict);
      this.#watchers = watchers;
    }
  }

  /** Resets the event details. */
  resetEvent(): void {
    this.message = undefined;
    this.event.timer = undefined;
    this.event.deviation = undefined;
    this.event.sent.length = 0;
  }
}
