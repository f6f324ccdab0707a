import type { Call } from "../../calls.ts";

/** One connection from the service to a store, or one call to an outside service. */
export class Link {
  static #count = 0;
  readonly id = String(Link.#count++);
  /** The process's name, such as "app1". */
  readonly sender: string;
  readonly to: string;
  /** The server's ID for the connection. */
  session = 0;
  /** A link is `waiting` while the server works, and `blocking` during a command that waits for data, such as BLPOP. */
  state: "idle" | "waiting" | "blocking" | "held" = "idle";
  /** The call that has no reply yet. */
  pending: { readonly call: Call; readonly sinceMs: number } | undefined;
  /** The number of messages that have arrived, including any that wait behind a held one. */
  received = 0;
  hasOpenWrites = false;
  isCut = false;
  readonly #close: (isReset: boolean) => void;

  constructor(sender: string, to: string, close: (isReset: boolean) => void) {
    this.sender = sender;
    this.to = to;
    this.#close = close;
  }

  cut(isReset = false): void {
    this.isCut = true;
    this.#close(isReset);
  }
}

/** The steps of one call, between which a trap can act. */
export interface Exchange {
  /** Resolves once the server has replied. */
  send(): Promise<void>;
  /** Like `send`, but it waits for `hold` just before the commit. */
  sendUncommitted?(hold: () => Promise<void>): Promise<void>;
  /** Like `send`, but the reply is a 503. */
  reject?(): Promise<void>;
  /** Passes the reply to the service. */
  deliver(): void;
}
