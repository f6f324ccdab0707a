import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import { microsecondsPerMillisecond } from "@fieldbook/kernel";

/** How long a device waits before retrying. Delays are integer microseconds, and ranges are uniform. */
export type ReconnectPolicy =
  /** From `min` to `max`, regardless of the number of failures. */
  | { readonly kind: "range"; readonly min: Microseconds; readonly max: Microseconds }
  /** min(`cap`, `base` · 2^(k − 1)) before the k-th retry, with no jitter. */
  | { readonly kind: "exponential"; readonly base: Microseconds; readonly cap: Microseconds }
  /** From 0 to min(`cap`, `base` · 2^(k − 1)) (Brooker, "Exponential Backoff And Jitter", 2015: full jitter). */
  | { readonly kind: "full-jitter"; readonly base: Microseconds; readonly cap: Microseconds }
  /** Decorrelated jitter, from the same source: from `base` to three times the previous delay, capped at `cap`. */
  | { readonly kind: "decorrelated"; readonly base: Microseconds; readonly cap: Microseconds }
  /**
   * From m · (k / 1000)^(n − 1) to m · (k / 1000)^n seconds before the n-th retry, constant from the tenth retry on
   * (TR-369, WebSocket MTP, the retry table above R-WS.20; R-NOT.2 has the same for notifications). The defaults are m
   * = 5 s and k = 2,000: 5–10 s first, 2,560–5,120 s last.
   */
  | { readonly kind: "tr-369"; readonly minimumWait: Microseconds; readonly multiplier: number };

/** TR-369's defaults. */
export const tr369Defaults: ReconnectPolicy = { kind: "tr-369", minimumWait: 5_000_000, multiplier: 2_000 };

/** The bounds stop growing after this many retries. */
const maxSteps = 64;
const tr369Steps = 10;

/**
 * Computes a policy's delays for all devices. It only stores per-device state if a delay depends on the previous one.
 */
export class ReconnectWaits {
  readonly #random: KeyedRandom;
  readonly #stream: number;
  readonly #minWaits = new Float64Array(maxSteps + 1);
  readonly #rangeSizes = new Float64Array(maxSteps + 1);
  readonly #decorrelated: { readonly base: number; readonly cap: number; readonly before: Uint32Array } | undefined;

  constructor(policy: ReconnectPolicy, devices: number, random: KeyedRandom, stream: number) {
    this.#random = random;
    this.#stream = stream;
    for (let retry = 1; retry <= maxSteps; retry += 1) {
      const [min, max] = waitBounds(policy, retry);
      this.#minWaits[retry] = min;
      this.#rangeSizes[retry] = max - min + 1;
    }
    this.#decorrelated =
      policy.kind === "decorrelated"
        ? { base: policy.base, cap: policy.cap, before: new Uint32Array(devices) }
        : undefined;
  }

  /**
   * @param retry Starts at 1 after each successful connection.
   * @param id Distinguishes one device's random values from each other.
   */
  wait(device: number, retry: number, id: number): Microseconds {
    const unit = this.#random.u32(this.#stream, device, id) / 0x1_0000_0000;
    if (this.#decorrelated !== undefined) {
      const { base, cap, before } = this.#decorrelated;
      const last = retry === 1 ? base : before[device]! * microsecondsPerMillisecond;
      const wait = Math.min(cap, base + Math.floor(unit * (Math.max(base, 3 * last) - base + 1)));
      before[device] = Math.ceil(wait / microsecondsPerMillisecond);
      return wait;
    }
    const step = retry < maxSteps ? retry : maxSteps;
    return this.#minWaits[step]! + Math.floor(unit * this.#rangeSizes[step]!);
  }
}

/**
 * Returns the minimum and maximum delay before a retry. For decorrelated jitter, this covers every possible history.
 */
export function waitBounds(policy: ReconnectPolicy, retry: number): readonly [Microseconds, Microseconds] {
  switch (policy.kind) {
    case "range":
      return [policy.min, policy.max];
    case "exponential": {
      const wait = computeExponentialDelay(policy.base, policy.cap, retry);
      return [wait, wait];
    }
    case "full-jitter":
      return [0, computeExponentialDelay(policy.base, policy.cap, retry)];
    case "decorrelated": {
      let max = policy.base;
      for (let step = 0; step < retry && max < policy.cap; step += 1) max *= 3;
      return [policy.base, Math.min(policy.cap, max)];
    }
    case "tr-369": {
      let min = policy.minimumWait;
      for (let step = 1; step < Math.min(retry, tr369Steps); step += 1) min *= policy.multiplier / 1_000;
      return [Math.round(min), Math.round((min * policy.multiplier) / 1_000)];
    }
  }
}

function computeExponentialDelay(base: Microseconds, cap: Microseconds, retry: number): Microseconds {
  let wait = base;
  for (let step = 1; step < retry && wait < cap; step += 1) wait *= 2;
  return Math.min(wait, cap);
}
