// Runs the stubs and fakes behind the proxy, and can take them back to an earlier state.
import { createServer, request } from "node:http";
import type { IncomingHttpHeaders } from "node:http";
import { duplexPair } from "node:stream";
import { buffer } from "node:stream/consumers";
import { setImmediate } from "node:timers/promises";
import type { Fakes } from "../../outside/fakes.ts";
import { OutsideServices } from "../../outside/outside-services.ts";

export interface HttpCall {
  readonly method: string;
  readonly path: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

export type HttpReply = Pick<HttpCall, "headers" | "body"> & { readonly status: number };

export class Stubs {
  readonly services: OutsideServices;
  readonly #server = createServer((...call) => this.services.handle(...call));
  #history: HttpCall[] = [];

  constructor(fakes: Fakes) {
    this.services = new OutsideServices(fakes);
    this.services.reset();
  }

  /** Returns `undefined` if a fake closes the connection. */
  async call(call: HttpCall): Promise<HttpReply | undefined> {
    const { body, ...options } = call;
    const [near, far] = duplexPair();
    this.#history.push(call);
    this.#server.emit("connection", far);
    far.on("close", () => void setImmediate().then(() => near.destroy()));
    const reply = await new Promise<HttpReply | undefined>((resolve) => {
      const close = (): void => resolve(undefined);
      const outgoing = request({ ...options, createConnection: () => near }, (incoming) => {
        const { statusCode, headers } = incoming;
        buffer(incoming).then((bytes) => resolve({ status: statusCode!, headers, body: bytes }), close);
      });
      outgoing.on("error", close).end(body);
    });
    // The write is recorded a turn after the response.
    await setImmediate();
    far.destroy();
    return reply;
  }

  /** Returns a function that restores the current state. A fake's memory can't be copied, so its calls are replayed. */
  save(): () => Promise<void> {
    const history = [...this.#history];
    return async () => {
      this.#history = [];
      this.services.reset();
      for (const call of history) await this.call(call);
      this.services.save();
    };
  }
}
