/** A message body. */
export interface MessageBody {
  readonly type: string;
  readonly [field: string]: unknown;
}

/** A message as a handler receives it. `src` is the sender. */
export interface Received<Content extends object> {
  readonly src: string;
  readonly body: Content;
}

/** The API that the reader's handlers can use, besides changing `state`. */
export interface ExerciseContext {
  readonly self: string;
  /** All servers, including this one. */
  readonly nodes: readonly string[];
  /** All other servers. */
  readonly peers: readonly string[];
  send(to: string, body: MessageBody): void;
  /** Responds to a request. */
  reply(request: Received<object>, body: MessageBody): void;
  /** Sends a request and passes the response to the named handler. */
  call(to: string, body: MessageBody, handler: string, data?: number): void;
  /** Returns a monotonic time in µs. */
  monotonic(): number;
  /** Returns a random integer from 0 to `bound` − 1. `label` names the decision. */
  random(bound: number, label: string): number;
}
