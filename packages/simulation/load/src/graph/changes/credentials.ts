import type { Microseconds } from "@fieldbook/kernel";
import { avalanche } from "@fieldbook/kernel";
import type { Caller } from "../clients/caller.ts";
import type { CallSite } from "../clients/call-site.ts";
import type { Client } from "../clients/client.ts";
import type { Credential } from "../declaration.ts";
import { noFailure } from "../observation/request-stats.ts";
import type { Call } from "../records.ts";
import { origins } from "../records.ts";
import { graphStreams } from "../streams.ts";
import type { World } from "../world.ts";

/** One client's own copy of a credential. */
interface HeldCredential {
  readonly name: string;
  readonly config: Credential;
  readonly client: Client;
  readonly site: CallSite;
  readonly number: number;
  renewals: number;
  isExpired: boolean;
}

/** Certificates and tokens. Each client of a call that needs one holds and renews its own. */
export class Credentials {
  readonly #world: World;
  readonly #declared: Readonly<Record<string, Credential>>;
  readonly #stopped = new Set<string>();
  /** Renewals in progress, keyed by call ID. */
  readonly #renewing = new Map<number, HeldCredential>();
  /** Call sites for issuers, keyed by credential name. */
  readonly issuerSites = new Map<string, CallSite>();
  /** Set after construction, because the two depend on each other. */
  caller!: Caller;

  constructor(world: World, declared: Readonly<Record<string, Credential>>) {
    this.#world = world;
    this.#declared = declared;
  }

  /** Gives a new client the credential that its call presents. */
  issue(site: CallSite, client: Client, index: number): void {
    const name = site.config.credential;
    const config = name === undefined ? undefined : this.#declared[name];
    if (name === undefined || config === undefined) return;
    const held: HeldCredential = { name, config, client, site, number: index, renewals: 0, isExpired: false };
    const startsFresh = config.issued === "together" || this.#world.now > 0;
    const age = startsFresh ? 0 : Math.floor(this.#randomUnit(held) * config.lifetime * config.renewAt);
    this.#recordIssue(held, this.#world.now - age);
  }

  #randomUnit({ site, number, renewals }: HeldCredential): number {
    return this.#world.random.unit(graphStreams.credential, site.index, number, renewals);
  }

  #recordIssue(held: HeldCredential, at: Microseconds): void {
    const { config, client } = held;
    held.renewals += 1;
    client.credentialExpiresAt = at + config.lifetime;
    const due = at + config.lifetime * (config.renewAt + (config.jitter ?? 0) * this.#randomUnit(held));
    this.#world.scheduleCallback(Math.round(Math.max(this.#world.now, due)), () => this.#renew(held));
    const { credentialExpiresAt } = client;
    this.#world.scheduleCallback(credentialExpiresAt, () => {
      if (client.credentialExpiresAt !== credentialExpiresAt) return;
      held.isExpired = true;
      this.#world.logEvent("credential", held.name, `${formatHolderName(held)}'s ${held.name} has expired.`);
    });
  }

  #renew(held: HeldCredential): void {
    const site = this.issuerSites.get(held.name);
    if (this.#stopped.has(held.name)) return this.#retry(held);
    if (site === undefined) return this.#onRenewed(held);
    const call = this.#world.calls.take();
    call.origin = origins.renewal;
    call.source = undefined;
    call.parent = undefined;
    call.user = 0;
    call.fromZone = -1;
    call.key = avalanche(
      held.number ^ Math.imul(held.site.index + 1, 0x9e37_79b1) ^ Math.imul(held.renewals, 0x85eb_ca6b),
    );
    call.tenant = 0;
    call.priority = 0;
    call.item = 0;
    call.shardKey = call.key;
    call.routeKey = call.key;
    call.deadline = Infinity;
    call.weight = 1;
    call.isPoison = false;
    call.trace = 0;
    call.fields = undefined;
    this.#renewing.set(call.id, held);
    this.caller.begin(call, site, 0);
  }

  /** Handles the result of a call to an issuer. */
  renewalEnded(call: Readonly<Call>, failure: number): void {
    const held = this.#renewing.get(call.id)!;
    this.#renewing.delete(call.id);
    if (failure === noFailure) this.#onRenewed(held);
    else this.#retry(held);
  }

  #retry(held: HeldCredential): void {
    held.renewals += 1;
    this.#world.scheduleCallback(this.#world.now + held.config.retryAfter, () => this.#renew(held));
  }

  #onRenewed(held: HeldCredential): void {
    if (held.isExpired) {
      held.isExpired = false;
      this.#world.logEvent("credential", held.name, `${formatHolderName(held)} has a new ${held.name}.`);
    }
    this.#recordIssue(held, this.#world.now);
  }

  stop(name: string): void {
    this.#stopped.add(name);
  }

  resume(name: string): void {
    this.#stopped.delete(name);
  }
}

const formatHolderName = ({ site, number }: HeldCredential): string =>
  site.from.isSource ? site.from.name : `${site.from.name}-${number + 1}`;
