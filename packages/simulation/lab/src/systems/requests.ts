import { describeOperation } from "@fieldbook/check";
import type { Body, Run, TimedOperation } from "@fieldbook/engine";

/** Formats a run's operations by number, using the node's own descriptions where available. */
export class Requests {
  readonly #history: Run["history"];
  /** For each delivered request: its description, whether its key is just the target node, and its content. */
  readonly #delivered = new Map<
    number,
    { readonly description: string; readonly hasKey: boolean; readonly content: string }
  >();
  /** The nodes that received each request from its client. */
  readonly #recipients = new Map<number, Set<number>>();

  /** @param describeMessage Returns the receiver's description of a delivered message. */
  constructor({ history, handled }: Run, describeMessage: (event: Run["handled"][number]) => string | undefined) {
    this.#history = history;
    for (const event of handled) {
      const { body, cause, kind, label, endpoint } = event;
      const id = body?.msg_id ?? -1;
      const operation = history[id];
      if (kind !== "message" || handled[cause]?.kind !== "call" || operation === undefined) continue;
      this.#recipients.set(id, (this.#recipients.get(id) ?? new Set()).add(endpoint));
      const description = describeMessage(event) ?? label;
      this.#delivered.set(id, {
        description: description === label ? "" : description,
        hasKey: "key" in body! || operation.key !== endpoint,
        content: withoutMessageId(body!),
      });
    }
  }

  /** Formats a request without its result, such as "read key 0". */
  formatRequest(id: number): string {
    const operation = this.#history[id]!;
    const { description = "" } = this.#delivered.get(id) ?? {};
    return description === "" ? this.#formatWithoutResult(id, operation) : description;
  }

  /** Whether the client sent this request to the given node. */
  wasSentTo(id: number, node: number): boolean {
    return this.#recipients.get(id)?.has(node) ?? false;
  }

  /** Formats a request with its result, such as "read key 0 → 4". */
  formatResponse(id: number): string {
    const operation = this.#history[id]!;
    const result = this.#formatOperation(id, operation).slice(this.#formatWithoutResult(id, operation).length);
    return `${this.formatRequest(id)}${result.replace(/^:/, "")}`;
  }

  /** Formats a forwarded request, such as "c2's write key 0: 5". */
  formatForwarded(body: Body): string | undefined {
    for (const value of Object.values(body)) {
      if (typeof value !== "object" || value === null || !("src" in value) || !("body" in value)) continue;
      const { src, body: request } = value as { readonly src: unknown; readonly body: Body | null };
      // An external process uses its own ID for the request.
      const id = [...this.#delivered.keys()].findLast(
        (arrived) =>
          src === `c${this.#history[arrived]!.client + 1}` &&
          this.#delivered.get(arrived)!.content === withoutMessageId(request),
      );
      if (id !== undefined) return `c${this.#history[id]!.client + 1}'s “${this.formatRequest(id)}”`;
    }
    return undefined;
  }

  #formatWithoutResult(id: number, operation: TimedOperation): string {
    return this.#formatOperation(id, { ...operation, outcome: "open", output: undefined }).replace(/:? → \?$/, "");
  }

  #formatOperation(id: number, { key, ...operation }: TimedOperation): string {
    const hasKey = this.#delivered.get(id)?.hasKey ?? [...this.#delivered.values()].some((other) => other.hasKey);
    if (key === undefined || !hasKey) return describeOperation(operation);
    return describeOperation({ ...operation, key: `key ${String(key)}:` }).replace(": →", " →");
  }
}

/** External processes can send arbitrary data in place of a request. */
const withoutMessageId = (content: Body | null): string => JSON.stringify({ ...content, msg_id: undefined });
