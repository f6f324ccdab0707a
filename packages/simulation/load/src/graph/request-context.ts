import type { Microseconds } from "@fieldbook/kernel";
import type { RequestFields } from "./request-fields.ts";

/** The context that a request propagates to all of its downstream calls. */
export interface RequestContext {
  tenant: number;
  /** 0 is served first. */
  priority: number;
  /** The request's key. */
  item: number;
  /** Selects a shard: the key, or else the tenant, or else a value that differs for each request. */
  shardKey: number;
  /** The key for `one-of` draws. Unlike an attempt's key, it stays the same through retries at every level. */
  routeKey: number;
  /** In µs, or Infinity if there's none. */
  deadline: Microseconds;
  /** The multiplier on its work times. */
  weight: number;
  isPoison: boolean;
  /** 0 if the request isn't traced. */
  trace: number;
  /** `undefined` if its source has no population. */
  fields: RequestFields | undefined;
}

/** Copies a request's context to a downstream call. */
export function copyContext(from: Readonly<RequestContext>, to: RequestContext): void {
  to.tenant = from.tenant;
  to.priority = from.priority;
  to.item = from.item;
  to.shardKey = from.shardKey;
  to.routeKey = from.routeKey;
  to.deadline = from.deadline;
  to.weight = from.weight;
  to.trace = from.trace;
  to.fields = from.fields;
}
