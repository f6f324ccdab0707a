import type { Body } from "../network/message.ts";
import type { PoisonMessage } from "./fault.ts";

/** Tracks the active poison messages. */
export class PoisonMessages {
  readonly #active = new Map<number, { readonly message: PoisonMessage; remaining: number }>();

  get size(): number {
    return this.#active.size;
  }

  begin(fault: number, message: PoisonMessage): void {
    this.#active.set(fault, { message, remaining: message.times ?? Infinity });
  }

  end(fault: number): void {
    this.#active.delete(fault);
  }

  /** Returns the fault that this message triggers and the resulting downtime, or undefined if it's harmless. */
  match(body: Body): { readonly fault: number; readonly downtime: number } | undefined {
    for (const [fault, poison] of this.#active) {
      const { message, field, value, downtime } = poison.message;
      if (poison.remaining === 0 || body.type !== message) continue;
      const actual = (body as unknown as Readonly<Record<string, unknown>>)[field];
      if (actual !== value && !(Array.isArray(actual) && actual.includes(value))) continue;
      poison.remaining -= 1;
      return { fault, downtime };
    }
    return undefined;
  }
}
