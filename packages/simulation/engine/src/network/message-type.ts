import type { Frozen } from "@fieldbook/kernel";
import { avalanche, copyPlain, hashPlain, hashText, rememberedHash, spreadOf } from "@fieldbook/kernel";
import type { Body } from "./message.ts";

/**
 * Copies and hashes the message bodies of one type. They usually have the same keys, so key hashes are cached by
 * position. Key order doesn't affect the hash.
 */
export class MessageType {
  /** Makes a shallow copy. */
  readonly copy: (body: Body) => Body;
  readonly type: string;
  /** The type's ID within the run, from 1 in order of first use. Lookups by ID are faster than by name. */
  readonly number: number;
  readonly #typeHash: number;
  readonly #keys: string[] = [];
  readonly #hashes: number[] = [];

  constructor(type: string, number: number) {
    this.type = type;
    this.number = number;
    this.#typeHash = hashText(type);
    this.copy = spreadOf(this.#typeHash);
  }

  /**
   * Replaces the body's nested values with copies, so that it shares nothing with the sender.
   *
   * @param body An object that the caller owns exclusively.
   * @returns A hash of its content.
   * @throws TypeError naming the field that isn't plain data.
   */
  seal(body: Body): number {
    const keys = this.#keys;
    const hashes = this.#hashes;
    const fields = body as unknown as Record<string, unknown>;
    let sum = 0x1656_67b1;
    let position = 0;
    for (const key in fields) {
      // Comparing with undefined even once would make this a slow, generic comparison.
      if (position === keys.length || keys[position] !== key) {
        keys[position] = key;
        hashes[position] = hashText(key) | 1;
      }
      const value = fields[key];
      let bits: number;
      if (typeof value === "number" && (value | 0) === value) bits = value;
      else if (typeof value === "string") bits = value === this.type ? this.#typeHash : hashText(value);
      else bits = sealField(fields, key, value);
      // Each key has an odd multiplier, so the sum depends on which key holds which value.
      sum = (sum + Math.imul(hashes[position]!, bits ^ 0x51ed_270b)) | 0;
      position += 1;
    }
    return avalanche(sum);
  }
}

/** Replaces a field's value with a copy if it's mutable and returns its hash. */
function sealField(fields: Record<string, unknown>, key: string, value: unknown): number {
  if (typeof value === "object" && value !== null) {
    const cached = (value as Frozen)[rememberedHash];
    if (cached !== undefined) return cached;
    fields[key] = copyPlain(value, key);
  } else if (typeof value !== "boolean" && value !== undefined) {
    // Throws if the value isn't plain data.
    copyPlain(value, key);
  }
  return hashPlain(value);
}

/** The message types used in a run. */
export class MessageTypes {
  readonly #types = new Map<string, MessageType>();
  /** The most recently used type, cached because broadcasts send the same type repeatedly. */
  #last = new MessageType("", 0);

  get(type: string): MessageType {
    if (this.#last.type === type) return this.#last;
    let messageType = this.#types.get(type);
    if (messageType === undefined) {
      messageType = new MessageType(type, 1 + this.#types.size);
      this.#types.set(type, messageType);
    }
    this.#last = messageType;
    return messageType;
  }
}
