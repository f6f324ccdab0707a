import { avalanche } from "@fieldbook/kernel";
import type { Instance, Service } from "../services/service.ts";

/** Maps calls to the shards of a service. Retries and hedges stay on the call's shard. */
export class ShardRouter {
  readonly #service: Service;
  readonly #count: number;
  #replicas: Instance[][] | undefined = undefined;

  constructor(service: Service, count: number) {
    this.#service = service;
    this.#count = count;
    service.onRotationChanged.push(() => (this.#replicas = undefined));
  }

  /** Returns the instances in rotation that can serve a call. The calls of a fan-out go to consecutive shards. */
  candidates(shardKey: number, branch: number): readonly Instance[] {
    if (this.#replicas === undefined) {
      this.#replicas = Array.from({ length: this.#count }, () => []);
      for (const instance of this.#service.candidates(-1)) this.#replicas[this.#shardOf(instance)]!.push(instance);
    }
    return this.#replicas[(this.#hash(shardKey) + branch) % this.#count]!;
  }

  routes(key: number, instance: Instance): boolean {
    return this.#hash(key) === this.#shardOf(instance);
  }

  #hash(key: number): number {
    return (avalanche(key ^ 0x2545_f491) >>> 0) % this.#count;
  }

  /** A shard's replicas have consecutive numbers, which puts them in different zones. */
  #shardOf({ number }: Instance): number {
    const { instances } = this.#service.declaration;
    return number < instances ? Math.floor((number * this.#count) / instances) : number % this.#count;
  }
}
