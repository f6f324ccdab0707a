import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import { hashPlain } from "@fieldbook/kernel";
import type { Body } from "../network/message.ts";
import { isDefiniteError, isError } from "../network/message.ts";
import type { TimedOperation } from "../simulation/run.ts";
import { validateRetry } from "../plans/plan.ts";
import { TraceKind } from "../simulation/trace-kind.ts";
import type { ScriptedCall } from "../simulation/run-input.ts";
import { createOperationDraws } from "./workload.ts";
import type { Completion, Invocation, OperationDraws, Workload } from "./workload.ts";

/** The simulation services that clients depend on. */
export interface ClientHost {
  readonly names: readonly string[];
  time(): Microseconds;
  /** Schedules `call(client)`, or `retry(client, failedCall)` for a retry. */
  scheduleCall(client: number, at: Microseconds, failedCall?: number): void;
  /** Schedules `handleTimeout(client, operation)` after the workload's timeout. */
  timeout(client: number, operation: number): void;
  send(client: number, node: number, body: Body): void;
  trace(kind: number, client: number, operation: number, content: number): void;
}

interface Client<Requests extends Body> {
  /** Changes after an indeterminate operation, as in Jepsen: the old process's call may still take effect. */
  process: number;
  k: number;
  next: Invocation<Requests> | undefined;
  /** The client's scripted operations, in order. Undefined if the workload generates them. */
  readonly script: readonly ScriptedCall[] | undefined;
  /** Whether the client has dropped its remaining operations and is only probing for recovery. */
  probing: boolean;
  /** The operation types that have failed since probing began. */
  readonly failedTypes: Set<string>;
  finished: boolean;
  /** The first failed call since the client's last successful reply, if any. */
  failingSince: Microseconds | undefined;
  /** The last error since probing began. */
  lastError: string | undefined;
  /** The history index of the pending operation, or −1. */
  waiting: number;
  /** The number of attempts for the pending operation, and the node that got the last one. */
  attempts: number;
  node: number;
  /** The number of calls so far, which also serves as the call ID. */
  calls: number;
  /** When the current call times out. */
  deadline: Microseconds;
}

/** How many operations to scan for a type that must be retried. Enough for a type that makes up 10% of the workload. */
const maxSkipped = 1_000;

type Draft = { -readonly [Field in keyof TimedOperation]: TimedOperation[Field] };

/** The clients' workload and limits. */
interface ClientOptions<Requests extends Body, Replies extends Body> {
  readonly workload: Workload<Requests, Replies>;
  readonly script?: readonly ScriptedCall[];
  readonly operations?: number;
  readonly recovery?: { readonly from: Microseconds };
}

/** Drives a system's clients and records their history. */
export class Clients<Requests extends Body, Replies extends Body> {
  readonly #workload: Workload<Requests, Replies>;
  readonly #operations: number;
  /** Infinity if the run has no recovery phase. */
  readonly #healedAt: Microseconds;
  readonly #random: KeyedRandom;
  readonly #host: ClientHost;
  readonly #clients: Client<Requests>[];
  readonly #history: Draft[] = [];
  #active: number;

  constructor(plan: ClientOptions<Requests, Replies>, random: KeyedRandom, host: ClientHost) {
    this.#workload = plan.workload;
    if (plan.workload.retry !== undefined) validateRetry(plan.workload.retry);
    this.#operations = plan.operations ?? Infinity;
    this.#healedAt = plan.recovery?.from ?? Infinity;
    this.#random = random;
    this.#host = host;
    this.#clients = host.names.map((_, process) => ({
      process,
      k: 0,
      next: undefined,
      script: plan.script?.filter(({ client }) => client === process),
      probing: false,
      failedTypes: new Set(),
      finished: false,
      failingSince: undefined,
      lastError: undefined,
      waiting: -1,
      attempts: 0,
      node: 0,
      calls: 0,
      deadline: 0,
    }));
    this.#active = host.names.length;
  }

  /** Whether all clients have finished. */
  get done(): boolean {
    return this.#active === 0;
  }

  /** Returns a label, such as "c2's read", for each client that's still waiting for the system to recover. */
  listUnanswered(): string[] {
    return this.#clients.flatMap(({ finished, failedTypes: pendingTypes, next }, index) => {
      if (finished) return [];
      const kinds = pendingTypes.size > 0 ? [...pendingTypes] : next === undefined ? [] : [next.f];
      return [`${this.#host.names[index]!}${kinds.length > 0 ? `'s ${kinds.join(" and ")}` : ""}`];
    });
  }

  /** Returns the most recent time at which an unfinished client started waiting. */
  waitingSince(): Microseconds {
    return Math.max(
      ...this.#clients.map(({ finished, failingSince: since }) => (finished ? 0 : (since ?? this.#host.time()))),
    );
  }

  /** The distinct errors that the waiting clients received. */
  lastErrors(): string[] {
    const errors = this.#clients.flatMap(({ finished, lastError }) =>
      finished || lastError === undefined ? [] : [lastError],
    );
    return [...new Set(errors)];
  }

  history(): readonly TimedOperation[] {
    return this.#history;
  }

  start(): void {
    for (const client of this.#clients.keys()) this.#scheduleNext(client);
  }

  #draws(client: number, k: number): OperationDraws {
    return createOperationDraws(this.#random, client, k);
  }

  #scheduleNext(index: number): void {
    const client = this.#clients[index]!;
    const scripted = client.script?.find(({ k }) => k >= client.k);
    if (scripted !== undefined) client.k = scripted.k;
    else if (client.script !== undefined || client.k >= this.#operations || this.#host.time() >= this.#healedAt) {
      if (this.#healedAt === Infinity) return this.#finish(client);
      client.probing = true;
      client.k = Math.max(client.k, this.#operations);
    }
    this.#skipToFailedType(client, index);
    client.next = this.#workload.next(index, client.k, this.#draws(index, client.k));
    if (client.next === undefined) return this.#finish(client);
    client.k += 1;
    const notBefore = client.probing ? this.#healedAt : (scripted?.at ?? 0);
    assertValidInvocation(client.next);
    const after = this.#host.time() + (client.script === undefined ? client.next.think : 0);
    this.#host.scheduleCall(index, Math.max(after, notBefore, client.next.notBefore ?? 0));
  }

  /** Retries failed operation types first, so that recovery doesn't depend on generating a rare type again. */
  #skipToFailedType(client: Client<Requests>, index: number): void {
    if (client.failedTypes.size === 0) return;
    for (let k = client.k; k < client.k + maxSkipped; k += 1) {
      const next = this.#workload.next(index, k, this.#draws(index, k));
      if (next === undefined) return;
      if (!client.failedTypes.has(next.f)) continue;
      client.k = k;
      return;
    }
  }

  #finish(client: Client<Requests>): void {
    client.next = undefined;
    client.finished = true;
    this.#active -= 1;
  }

  /** A probing client is done once it has a reply, and one for every operation type that failed earlier. */
  #continue(index: number, succeeded: boolean): void {
    const client = this.#clients[index]!;
    if (client.probing && client.next !== undefined) {
      if (succeeded) client.failedTypes.delete(client.next.f);
      else client.failedTypes.add(client.next.f);
    }
    if (succeeded && client.failedTypes.size === 0) client.failingSince = undefined;
    if (client.probing && succeeded && client.failedTypes.size === 0) this.#finish(client);
    else this.#scheduleNext(index);
  }

  /** Sends the client's next operation. */
  call(index: number, order: number): void {
    const client = this.#clients[index]!;
    const invocation = client.next!;
    client.failingSince ??= this.#host.time();
    const id = this.#history.length;
    this.#history.push({
      client: index,
      k: client.k - 1,
      process: client.process,
      f: invocation.f,
      ...(invocation.key === undefined ? {} : { key: invocation.key }),
      input: invocation.input,
      output: undefined,
      called: order,
      returned: Infinity,
      outcome: "open",
      calledAt: this.#host.time(),
      returnedAt: Infinity,
    } satisfies TimedOperation);
    client.waiting = id;
    this.#host.trace(TraceKind.call, index, id, hashPlain([invocation.f, invocation.key, invocation.input]));
    client.attempts = 0;
    this.#send(index, invocation.node);
  }

  #send(index: number, node: number): void {
    const client = this.#clients[index]!;
    client.attempts += 1;
    client.calls += 1;
    client.node = node;
    client.deadline = this.#host.time() + this.#workload.timeout;
    this.#host.timeout(index, client.waiting);
    this.#host.send(index, node, { ...client.next!.body, msg_id: client.waiting });
  }

  /** Schedules a retry of the pending operation. Returns false if no attempts remain. */
  #scheduleRetry(index: number): boolean {
    const client = this.#clients[index]!;
    const { attempts, wait } = this.#workload.retry ?? { attempts: 1, wait: 0 };
    if (client.attempts >= attempts) return false;
    // No timeout applies until the retry is sent.
    client.deadline = Infinity;
    this.#host.scheduleCall(index, this.#host.time() + wait, client.calls);
    return true;
  }

  /** @param failedCall The ID of the failed call. Another reply may have arrived since. */
  retry(index: number, failedCall: number): void {
    const client = this.#clients[index]!;
    if (client.waiting < 0 || client.calls !== failedCall) return;
    const { servers = [client.node] } = this.#workload;
    this.#send(index, servers[(servers.indexOf(client.node) + 1) % servers.length]!);
  }

  /** Handles a reply. Returns false if the operation has already timed out or completed. */
  receive(index: number, body: Body, order: number): boolean {
    const client = this.#clients[index]!;
    if (client.waiting < 0 || body.in_reply_to !== client.waiting) return false;
    const invocation = client.next!;
    const completion = this.#completion(invocation, body, client.attempts);
    if (client.probing && isError(body)) client.lastError = body.text;
    if (!outcomes.has(completion?.outcome)) {
      const got = JSON.stringify(completion) ?? "nothing";
      throw new TypeError(
        `The workload's \`complete\` must return { outcome: "ok", "fail", or "open", output }; got ${got}.`,
      );
    }
    if (isError(body) && !wasProcessed(body, completion) && this.#scheduleRetry(index)) return true;
    const operation = this.#history[client.waiting]!;
    operation.outcome = completion.outcome;
    operation.output = completion.output;
    if (completion.outcome !== "open") {
      operation.returned = order;
      operation.returnedAt = this.#host.time();
    } else {
      client.process += this.#clients.length;
    }
    this.#host.trace(TraceKind.return, index, client.waiting, hashPlain([completion.outcome, completion.output]));
    client.waiting = -1;
    const showsRecovery = isError(body) || (this.#workload.serves?.(invocation, body as Replies) ?? true);
    this.#continue(index, showsRecovery && wasProcessed(body, completion));
    return true;
  }

  /** @param attempts Attempts so far. After a retry, one attempt may be rejected while another takes effect. */
  #completion(invocation: Invocation<Requests>, body: Body, attempts: number): Completion {
    if (isError(body)) {
      const completion = this.#workload.refused?.(invocation, body);
      return completion ?? { outcome: isDefiniteError(body) && attempts === 1 ? "fail" : "open", output: undefined };
    }
    return this.#workload.complete(invocation, body as Replies);
  }

  /** Handles a timeout. The operation stays indeterminate, and the client continues as a new process. */
  handleTimeout(index: number, operation: number): void {
    const client = this.#clients[index]!;
    if (client.waiting !== operation || this.#host.time() < client.deadline) return;
    if (this.#scheduleRetry(index)) return;
    this.#host.trace(TraceKind.timeout, index, operation, 0);
    client.waiting = -1;
    client.process += this.#clients.length;
    this.#continue(index, false);
  }
}

/** Validates at runtime, because user workloads may not be type-checked. */
function assertValidInvocation(invocation: Invocation): void {
  const { think, body, node } = invocation;
  if (!Number.isSafeInteger(think) || think < 0) {
    throw new RangeError(`The workload's \`think\` must be a whole number of µs; got ${think}.`);
  }
  if (typeof (body as Partial<Body> | undefined)?.type === "string" && Number.isSafeInteger(node) && node >= 0) return;
  const got = JSON.stringify(invocation);
  throw new TypeError(
    `The workload's \`next\` must return { f, input, body: { type, … }, node, think }, where node is an index; got ${got}.`,
  );
}

/** The valid outcomes, for workloads that aren't type-checked. */
const outcomes: ReadonlySet<unknown> = new Set(["ok", "fail", "open"]);

/** Maelstrom's `txn-conflict` error: the transaction was aborted and can be retried. */
const transactionConflict = 30;

/** Whether the system processed the request. A failed compare-and-set counts, but a retryable error doesn't. */
function wasProcessed(body: Body, completion: Completion): boolean {
  return isError(body) ? body.code >= 20 && body.code !== transactionConflict : completion.outcome !== "open";
}
