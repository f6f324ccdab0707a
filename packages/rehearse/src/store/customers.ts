import { EventEmitter } from "node:events";
import { hasFailed, readClock } from "../timeline/requests.ts";
import type { ClientRequest, RequestEvents, RequestSource } from "../timeline/requests.ts";
import type { Attempt, World } from "./world.ts";

interface AttemptSource extends Pick<World, "waitUntil"> {
  on(event: "attempt", listener: (attempt: Attempt) => void): unknown;
}

const maxRecentAttempts = 4000;
const maxDatabaseErrors = 1000;

/** Feeds the customers' attempts to the timeline and the PostgreSQL rules, in bounded memory. */
export class Customers extends EventEmitter<RequestEvents> implements RequestSource {
  /** With a bad release, three of every four orders succeed, so a short streak means nothing. */
  readonly healthyStreak = 60;
  /** The requests that the rule about new errors needs: each recovery, and database errors after the first. */
  readonly requests: ClientRequest[] = [];
  readonly #world: AttemptSource;
  readonly #recent: ClientRequest[] = [];
  #streak = 0;
  #phase: "setup" | "incident" | "checked" = "setup";

  constructor(world: AttemptSource) {
    super();
    this.#world = world;
    world.on("attempt", (attempt) => this.#record(attempt));
  }

  /** Waits for the healthy store to serve everyone, and forgets any failures from its startup. */
  async waitUntilHealthy(): Promise<void> {
    await this.#world.waitUntil(() => this.#isHealthy(), "This machine is too busy to run the healthy store");
    this.#recent.splice(0, this.#recent.findLastIndex(hasFailed) + 1);
  }

  /** Confirms that the incident has begun. */
  async finishSetup(): Promise<void> {
    const isFailing = (): boolean => this.#recent.slice(-100).filter(hasFailed).length >= 25;
    await this.#world.waitUntil(isFailing, "The incident didn't start");
    this.#phase = "incident";
  }

  async waitForCurrentResult(): Promise<void> {
    const now = readClock();
    await this.#world.waitUntil(() => this.#streak === 0 || this.#recent.at(-1)!.startedAt > now);
  }

  listLeadUp(): readonly ClientRequest[] {
    return this.#recent;
  }

  async isHealthyNow(): Promise<boolean> {
    await this.waitForCurrentResult();
    return this.#isHealthy();
  }

  /** Ends the timeline, so that it leaves out the grade's own reboots, peak, and stall. */
  reportService(isServed: boolean): void {
    this.#phase = "checked";
    this.emit("checked", isServed);
  }

  #isHealthy(): boolean {
    return this.#streak >= this.healthyStreak;
  }

  #isNeededByRule({ error }: ClientRequest): boolean {
    const last = this.requests.at(-1);
    if (error === undefined) return this.#isHealthy() && (last === undefined || hasFailed(last));
    return last !== undefined && error.includes("ERROR:") && this.requests.length < maxDatabaseErrors;
  }

  #record(request: ClientRequest): void {
    this.#streak = hasFailed(request) ? 0 : this.#streak + 1;
    if (this.#recent.push(request) > maxRecentAttempts) this.#recent.shift();
    if (this.#phase !== "incident") return;
    if (this.#isNeededByRule(request)) this.requests.push(request);
    this.emit("request", request);
  }
}
