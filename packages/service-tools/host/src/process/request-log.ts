import type { AnyBody } from "../workload.ts";
import { quote } from "./problem.ts";

/** The reason a request failed. */
interface Failure {
  readonly node: string;
  readonly message: string;
}

interface Request {
  readonly node: string;
  /** The body as the program received it. */
  readonly body: AnyBody;
  hasResponse: boolean;
}

/** Tracks one run's client requests and responses, to explain why requests failed. */
export class RequestLog {
  readonly #requests = new Map<string, Request>();
  /** The first error response for each request type. */
  readonly #rejections = new Map<string, Failure>();
  readonly #succeeded = new Set<string>();
  /** Each node's first response that matched no request. */
  readonly #unmatched = new Map<string, string>();
  readonly #responsiveNodes = new Set<string>();

  get size(): number {
    return this.#requests.size;
  }

  recordRequest(client: string, node: string, body: AnyBody): void {
    const key = `${client} ${body.msg_id}`;
    // A retry of the same operation still expects only one response.
    if (!this.#requests.has(key)) this.#requests.set(key, { node, body, hasResponse: false });
  }

  /** Returns a warning if the response is a duplicate or matches no request. */
  recordResponse(node: string, client: string, body: AnyBody): string | undefined {
    const { type, in_reply_to: id } = body;
    const request = this.#requests.get(`${client} ${id}`);
    if (request === undefined) {
      const reason =
        id === undefined
          ? "without “in_reply_to”. Set it to the request's “msg_id”."
          : `with ${quote(`"in_reply_to": ${JSON.stringify(id)}`)}, but ${client} sent no request with that “msg_id”.`;
      const warning = `${node} sent ${client} ${quote(type)} ${reason}`;
      if (!this.#unmatched.has(node)) this.#unmatched.set(node, warning);
      return warning;
    }
    if (request.hasResponse) {
      return `${node} responded to ${client} twice. The second response, ${quote(type)}, was ignored.`;
    }
    request.hasResponse = true;
    this.#responsiveNodes.add(node);
    const requestType = request.body.type;
    if (type !== "error") this.#succeeded.add(requestType);
    else if (!this.#rejections.has(requestType)) {
      const message = `${node} returned the error ${quote(JSON.stringify({ code: body["code"], text: body["text"] }))}.`;
      this.#rejections.set(requestType, { node, message });
    }
    return undefined;
  }

  /** Explains each request type that never succeeded. */
  failures(isBusy: (node: string) => boolean): ReadonlyMap<string, Failure> {
    const failures = new Map(this.#rejections);
    for (const { node, body, hasResponse } of this.#requests.values()) {
      const { type } = body;
      if (hasResponse || failures.has(type) || this.#succeeded.has(type)) continue;
      const message = this.#unmatched.get(node) ?? `${node} ${this.#explainSilence(node, body, isBusy)}.`;
      failures.set(type, { node, message });
    }
    for (const type of this.#succeeded) failures.delete(type);
    return failures;
  }

  /** Nodes that didn't respond to their last request, with the number of requests they missed in a row. */
  get unresponsive(): ReadonlyMap<string, number> {
    const missed = new Map<string, number>();
    for (const { node, hasResponse } of this.#requests.values()) {
      if (hasResponse) missed.delete(node);
      else missed.set(node, (missed.get(node) ?? 0) + 1);
    }
    return missed;
  }

  #explainSilence(node: string, body: AnyBody, isBusy: (node: string) => boolean): string {
    if (isBusy(node)) return "was still busy when the test ended. Look for an infinite loop";
    if (this.#responsiveNodes.has(node)) return `responded to other requests, but not ${quote(JSON.stringify(body))}`;
    return "didn't respond. Check that it flushes stdout after each line";
  }
}
