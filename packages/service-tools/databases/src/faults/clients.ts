import { setTimeout as sleep } from "node:timers/promises";
import type { Value } from "@fieldbook/check";
import { getErrorMessage, Recorder, Rejected } from "../recorder.ts";
import type { CallOutcome } from "../recorder.ts";
import { findAnomaly } from "../report/check-history.ts";
import type { CheckedHistory, Run } from "../report/report.ts";
import type { Sandbox } from "../sandbox.ts";
import type { ReplicatedSet } from "./fault.ts";

/** How long a strong setting gets to respond during a fault, if its server can't report that it's waiting. */
const responseTimeoutSeconds = 2;

/** A request that may still be in flight. */
export interface Call {
  readonly actor: string;
  readonly action: string;
  /** Never rejects. */
  readonly outcome: Promise<CallOutcome>;
}

/** Records clients' requests to a set of numbers, and the faults between them. */
export class Clients {
  readonly #sandbox: Sandbox;
  readonly #recorder = new Recorder();

  constructor(sandbox: Sandbox) {
    this.#sandbox = sandbox;
  }

  /** Adds a line to the timeline. Without an actor, it's a fault or a recovery. */
  log(text: string, actor?: string): void {
    this.#recorder.timeline.push({ actor, text });
  }

  add(actor: string, value: number, request: () => Promise<unknown>): Call {
    const send = (): Promise<undefined> => request().then(() => undefined);
    return this.#call({ actor, action: `adds ${value}` }, "add", value, send);
  }

  read(actor: string, server: string, request: () => Promise<readonly number[]>): Call {
    const send = async (): Promise<Value> => (await request()).toSorted((a, b) => a - b);
    return this.#call({ actor, action: `reads from ${server}` }, "read", null, send);
  }

  #call(call: Omit<Call, "outcome">, f: string, value: Value, send: () => Promise<Value | undefined>): Call {
    const complete = this.#recorder.invoke(f, value);
    const finish = (outcome: CallOutcome, text: string, result?: Value): CallOutcome => {
      complete(outcome, result);
      this.log(`${call.action} → ${text}`, call.actor);
      return outcome;
    };
    const outcome = send().then(
      (result) => finish("ok", result === undefined ? "acknowledged" : JSON.stringify(result), result),
      (error: unknown) =>
        error instanceof Rejected
          ? finish("fail", `rejected: ${error.message}`)
          : finish("info", `outcome unknown: ${getErrorMessage(error)}`),
    );
    return { ...call, outcome };
  }

  /** Requires a request to succeed, because a database that's down can't show an anomaly. */
  async expectOk({ actor, action, outcome }: Call): Promise<void> {
    if ((await outcome) === "ok") return;
    const step = this.#recorder.timeline.findLast((candidate) => candidate.actor === actor);
    throw new Error(`A required request failed: ${actor} ${step?.text ?? action}`);
  }

  /**
   * Waits until a request returns or blocks.
   *
   * @returns How we know that it blocked, or undefined if it returned.
   */
  async returnsOrBlocks(call: Call, isWaiting?: () => Promise<boolean>): Promise<string | undefined> {
    let hasReturned = false;
    const returned = call.outcome.then(() => (hasReturned = true));
    if (isWaiting === undefined)
      await Promise.race([returned, sleep(responseTimeoutSeconds * 1000, false, { ref: false })]);
    else await this.#sandbox.waitFor("the request returns or blocks", async () => hasReturned || isWaiting());
    if (hasReturned) return undefined;
    const evidence =
      isWaiting === undefined ? `got no response in ${responseTimeoutSeconds} s` : "blocked on the replica";
    this.log(`${call.action} → ${evidence}`, call.actor);
    return evidence;
  }

  /** Waits until the replica has applied a write. */
  async replicate(servers: ReplicatedSet, value: number): Promise<void> {
    await this.#sandbox.waitFor(`the replica has write ${value}`, () => isOnReplica(servers, value));
  }

  /** @param detail What the database did instead, if there's no anomaly. */
  check(model: CheckedHistory["model"], detail: string): Run {
    const { events, timeline } = this.#recorder;
    const history = { model, events };
    const anomaly = findAnomaly(history);
    return {
      outcome: anomaly === undefined ? "not observed" : "observed",
      detail: anomaly ?? detail,
      timeline,
      history,
    };
  }
}

const isOnReplica = async (servers: ReplicatedSet, value: number): Promise<boolean> =>
  (await (servers.readLocal?.() ?? servers.read())).includes(value);

/** Checks that the fault is real. Otherwise a strong setting would get credit for surviving nothing. */
export async function assertNotReplicated(servers: ReplicatedSet, value: number): Promise<void> {
  if (await isOnReplica(servers, value)) throw new Error("The fault had no effect: the replica received the write.");
}
