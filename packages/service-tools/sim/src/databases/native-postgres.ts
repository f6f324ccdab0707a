import { setTimeout as sleep } from "node:timers/promises";
import { pause } from "@fieldbook/processes";
import type { ProcessClock } from "@fieldbook/processes";
import { endsRequest, frameType, splitFrames } from "@fieldbook/processes/traffic";
import type { Delivery } from "../model.ts";
import { BackendMonitor, signalBackend } from "./backend-process.ts";
import { takeClock } from "./lockstep.ts";
import type { Link } from "./lockstep.ts";
import { PostgresServer } from "./postgres.ts";

/** The server process behind one connection. */
interface Backend {
  readonly pid: number;
  readonly monitor: BackendMonitor;
  clock?: ProcessClock;
  state: "idle" | "busy" | "in-transaction";
  /** The number of pipelined requests that have no ReadyForQuery yet. */
  unanswered: number;
  /** Whether the client has sent part of another request. */
  isMidRequest: boolean;
  /** The start of an incomplete message from the client. */
  input: Buffer;
}

/**
 * With its clock stopped just short of a timeout, a waiting backend wakes every few microseconds to set its alarm again.
 * It counts as idle once this many checks have found every backend waiting, with no output.
 */
const maxQuietChecks = 20;

function countRequests(backend: Backend, bytes: Buffer): void {
  const { frames, rest } = splitFrames(Buffer.concat([backend.input, bytes]));
  backend.input = rest;
  for (const frame of frames) {
    if (endsRequest(frame)) backend.unanswered++;
    // COPY data belongs to the query before it.
    if (!"dcf".includes(frameType(frame))) backend.isMidRequest = !endsRequest(frame);
  }
}

function countResponse(backend: Backend, ready: Buffer): void {
  backend.unanswered = Math.max(0, backend.unanswered - 1);
  if (backend.unanswered > 0 || backend.isMidRequest) return;
  backend.state = ready.includes("I", 5) ? "idle" : "in-transaction";
}

function release({ monitor, clock }: Backend): void {
  monitor.close();
  clock?.close();
}

/** Sets each backend's real clock, and watches `/proc` to see when it's idle. */
export class NativePostgres extends PostgresServer<Backend> {
  readonly mode = "native";

  protected async addBackend(link: Link, pid: number): Promise<void> {
    const backend: Backend = {
      pid,
      monitor: new BackendMonitor(pid),
      state: "idle",
      unanswered: 0,
      isMidRequest: false,
      input: Buffer.alloc(0),
    };
    this.backends.set(link, backend);
    await this.#waitUntilIdle();
    backend.clock = await takeClock(pid, this.nowMicros);
  }

  protected releaseBackends(): void {
    for (const backend of this.backends.values()) release(backend);
  }

  protected async cancel(backend: Backend | undefined): Promise<void> {
    if (backend) signalBackend(backend.pid, "SIGINT");
    await this.#waitUntilIdle();
  }

  protected async send(link: Link, backend: Backend, delivery: Delivery): Promise<void> {
    const waiting = [...this.backends.values()].filter((other) => other !== backend && other.state === "busy");
    await this.tick(backend.state === "idle" ? waiting : [...waiting, backend]);
    // Backends that wait for a lock would race with the one that releases it, so they resume one at a time.
    for (const { pid } of waiting) signalBackend(pid, "SIGSTOP");
    for (const { monitor } of waiting) while (!["stopped", "gone"].includes(monitor.readIdleMark() ?? "")) pause(0.05);
    backend.clock?.set(this.nowMicros);
    backend.state = "busy";
    if (typeof delivery !== "string") countRequests(backend, delivery);
    await this.forward(link, delivery);
    await this.#waitUntilIdle();
    for (const { pid } of waiting) {
      signalBackend(pid, "SIGCONT");
      await this.#waitUntilIdle();
    }
  }

  /** Returns once every backend is idle and none ran between two checks. */
  async #waitUntilIdle(): Promise<void> {
    let quietChecks = 0;
    for (let previous: string | undefined; this.attachment !== undefined;) {
      const marks = [...this.backends].map(([link, backend]) => {
        const mark = backend.monitor.readIdleMark();
        if (mark === "gone" && this.backends.delete(link)) release(backend);
        return mark;
      });
      const current = marks.includes(undefined) ? undefined : marks.join();
      if (current === undefined) await Promise.race([this.nextRead(), sleep(1)]);
      else if (current === previous) return;
      // A backend may only be waiting because its output didn't fit in the socket.
      else if (await this.drain()) quietChecks = 0;
      else if (++quietChecks === maxQuietChecks) return;
      previous = current;
    }
  }

  /**
   * Deadlock detection and timeouts run on SIGALRM and compare against the virtual clock. A real alarm can fire at any
   * time, so a waiting backend's clock never moves without an alarm from here right after.
   */
  protected async tick(backends = [...this.backends.values()].filter(({ state }) => state !== "idle")): Promise<void> {
    for (const backend of backends) {
      if (![...this.backends.values()].includes(backend)) continue;
      backend.clock?.set(this.nowMicros);
      signalBackend(backend.pid, "SIGALRM");
      await this.#waitUntilIdle();
    }
  }

  protected needsTicks(): boolean {
    return [...this.backends.values()].some(({ state }) => state !== "idle");
  }

  protected override mask(link: Link, bytes: Buffer): Buffer {
    const [backend, frames] = [this.backends.get(link), this.takeFrames(link, bytes)];
    for (const frame of frames) if (backend && frameType(frame) === "Z") countResponse(backend, frame);
    return this.maskFrames(frames);
  }
}
