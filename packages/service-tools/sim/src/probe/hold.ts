import type { Gate, Message } from "../model.ts";
import type { SimWorld } from "../world/sim-world.ts";

export const connectionOf = ({ id }: Message): string => id.split("/")[0]!;

/** Keeps one message back until it's released. */
export class Hold {
  readonly #world: SimWorld;
  #message: Message | undefined;
  #onRelease: (() => void) | undefined;
  #isReleased = false;

  constructor(world: SimWorld) {
    this.#world = world;
  }

  get isActive(): boolean {
    return this.#message !== undefined && !this.#isReleased;
  }

  /** Whether either side has closed the held connection. */
  get wasAbandoned(): boolean {
    const held = connectionOf(this.#message!);
    return this.#listLater().some((message) => connectionOf(message) === held && typeof message.segment === "string");
  }

  /** Whether a database owes a reply to a later call. */
  get blocksOthers(): boolean {
    const messages = this.#listLater().filter(({ protocol }) => protocol !== undefined);
    const last = new Map(messages.map((message) => [connectionOf(message), message]));
    return last.values().some(({ isRequest, segment }) => isRequest && typeof segment !== "string");
  }

  start(message: Message): Gate {
    this.#message = message;
    return (onRelease) => {
      if (this.#isReleased) this.#world.scheduler.after(0, undefined, onRelease);
      else this.#onRelease = onRelease;
    };
  }

  release(): void {
    const [{ scheduler }, message] = [this.#world, this.#message];
    this.#isReleased = true;
    if (this.#onRelease) scheduler.after(0, undefined, this.#onRelease);
    if (message?.fault === undefined || !("durationMs" in message.fault)) return;
    // The diagram shows how long the hold turned out to be.
    message.fault = { ...message.fault, durationMs: Math.round((scheduler.nowMicros - message.timeMicros) / 1000) };
  }

  #listLater(): Message[] {
    const { trace } = this.#world;
    return trace.slice(trace.lastIndexOf(this.#message!) + 1).flatMap((entry) => ("note" in entry ? [] : entry));
  }
}
