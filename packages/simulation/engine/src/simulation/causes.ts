import type { Microseconds } from "@fieldbook/kernel";
import type { Body } from "../network/message.ts";
import type { HandledEvent } from "./run.ts";

type Draft = { -readonly [Field in keyof HandledEvent]: HandledEvent[Field] };

/** Records each handled event and its cause. */
export class Causes {
  readonly handled: Draft[] = [];
  /** Index of the event being handled; −1 between events. */
  current = -1;
  /** The time after which states are no longer compared. */
  readonly until: Microseconds;

  constructor(until: Microseconds = Infinity) {
    this.until = until;
  }

  /** @param nameOrBody The event's name or message. */
  begin(
    endpoint: number,
    time: Microseconds,
    kind: HandledEvent["kind"],
    nameOrBody: string | Body,
    cause: number,
    deliveryKey: number,
    copy: number,
    inner = false,
  ): void {
    this.current = this.handled.length;
    const [label, body] = typeof nameOrBody === "string" ? [nameOrBody, undefined] : [nameOrBody.type, nameOrBody];
    this.handled.push({ endpoint, time, kind, label, body, cause, changed: false, inner, deliveryKey, copy });
  }

  log(text: string): void {
    const event = this.handled[this.current];
    if (event !== undefined) event.logged = [...(event.logged ?? []), text];
  }

  end(changed: boolean): void {
    const event = this.handled[this.current];
    if (event !== undefined) event.changed = changed;
    this.current = -1;
  }

  /** @param label A description of the event. */
  record(endpoint: number, time: Microseconds, kind: HandledEvent["kind"], label: string): void {
    const { current } = this;
    this.begin(endpoint, time, kind, label, -1, -1, 0);
    this.end(true);
    this.current = current;
  }
}
