import { avalanche } from "./random.ts";
import type { Frozen } from "./cached-hash.ts";
import { rememberedHash } from "./cached-hash.ts";

const stringHashes = new Map<string, number>();
const maxStringHashes = 10_000;

/** Hashes a string to 32 bits, using FNV-1a over its UTF-16 code units and a final mix. Short strings are cached. */
export function hashText(text: string): number {
  const cached = stringHashes.get(text);
  if (cached !== undefined) return cached;
  let hash = 0x811c_9dc5;
  for (let index = 0; index < text.length; index += 1) hash = Math.imul(hash ^ text.charCodeAt(index), 0x0100_0193);
  const mixed = avalanche(hash ^ text.length);
  if (text.length <= 64) {
    if (stringHashes.size >= maxStringHashes) stringHashes.clear();
    stringHashes.set(text, mixed);
  }
  return mixed;
}

const numberBits = new DataView(new ArrayBuffer(8));

function hashNumber(value: number): number {
  if ((value | 0) === value) return avalanche(value ^ 0x51ed_270b);
  numberBits.setFloat64(0, Number.isNaN(value) ? NaN : value);
  return avalanche(numberBits.getInt32(0) ^ avalanche(numberBits.getInt32(4) ^ 0x27d4_eb2f));
}

/**
 * Hashes plain data (JSON values, Map, and Set) to 32 bits. The order of object keys and of Map and Set entries doesn't
 * matter, and −0 equals 0.
 *
 * @throws TypeError for a function, symbol, or class instance, because those can't be copied or compared.
 */
export function hashPlain(value: unknown): number {
  switch (typeof value) {
    case "number":
      return hashNumber(value === 0 ? 0 : value);
    case "string":
      return hashText(value);
    case "boolean":
      return value ? 0x3c6e_f372 : 0x1b87_3593;
    case "undefined":
      return 0x5bd1_e995;
    case "object":
      return value === null ? 0x2127_599b : hashObject(value);
    default:
      throw new TypeError(`Plain data can't contain a ${typeof value}.`);
  }
}

function hashObject(value: object): number {
  const cached = (value as Frozen)[rememberedHash];
  if (cached !== undefined) return cached;
  if (Array.isArray(value)) return hashArray(value);
  if (value instanceof Map) {
    let sum = 0x2545_f491;
    for (const [key, item] of value)
      sum = (sum + avalanche(hashPlain(key) ^ Math.imul(hashPlain(item), 0x9e37_79b1))) | 0;
    return avalanche(sum ^ value.size);
  }
  if (value instanceof Set) {
    let sum = 0x6c62_272e;
    for (const item of value) sum = (sum + avalanche(hashPlain(item))) | 0;
    return avalanche(sum ^ value.size);
  }
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null) {
    throw new TypeError(`Plain data can't contain class instances; got a ${value.constructor.name}.`);
  }
  return hashRecord(value as Readonly<Record<string, unknown>>);
}

function hashArray(array: readonly unknown[]): number {
  let hash = 0x165667b1;
  for (const item of array) {
    const cached = typeof item === "object" && item !== null ? (item as Frozen)[rememberedHash] : undefined;
    hash = avalanche(Math.imul(hash, 31) + (cached ?? hashPlain(item)));
  }
  return hash;
}

interface Shape {
  readonly keys: string[];
  readonly hashes: number[];
}

/** The most recently seen keys and their hashes for each object shape, indexed by the first key. */
const shapes = new Map<string, Shape>();
const maxShapes = 1_000;

function hashRecord(record: Readonly<Record<string, unknown>>): number {
  let sum = 0x1656_67b1;
  let shape: Shape | undefined;
  let position = 0;
  for (const key in record) {
    shape ??= getShape(key);
    if (position === shape.keys.length || shape.keys[position] !== key) {
      shape.keys[position] = key;
      shape.hashes[position] = hashText(key);
    }
    const item = record[key];
    if (item !== undefined) {
      sum = (sum + avalanche(shape.hashes[position]! ^ Math.imul(hashPlain(item), 0x9e37_79b1))) | 0;
    }
    position += 1;
  }
  return avalanche(sum);
}

/** Objects with the same first key usually have the same keys, so caching by shape avoids a lookup for each key. */
function getShape(first: string): Shape {
  let shape = shapes.get(first);
  if (shape === undefined) {
    if (shapes.size >= maxShapes) shapes.clear();
    shape = { keys: [], hashes: [] };
    shapes.set(first, shape);
  }
  return shape;
}

/** A hash over a sequence of 32-bit words, in two lanes; `digest` returns 16 hexadecimal digits. */
export class RunningHash {
  #lane1 = 0x243f_6a88;
  #lane2 = 0x85a3_08d3 | 0;
  #words = 0;

  add(word: number): void {
    this.#lane1 = Math.imul(this.#lane1 ^ word, 0x9e37_79b1);
    this.#lane1 = (this.#lane1 << 13) | (this.#lane1 >>> 19);
    this.#lane2 = (Math.imul(this.#lane2, 0x85eb_ca6b) + (word ^ this.#lane1)) | 0;
    this.#lane2 ^= this.#lane2 >>> 15;
    this.#words += 1;
  }

  digest(): string {
    return finalizeDigest(this.#lane1, this.#lane2, this.#words);
  }
}

/** Formats a hash's two lanes and its input length as 16 hexadecimal digits. */
export function finalizeDigest(lane1: number, lane2: number, length: number): string {
  const first = avalanche(lane1 ^ length) >>> 0;
  const second = avalanche(lane2 ^ Math.imul(first, 0xc2b2_ae35)) >>> 0;
  return first.toString(16).padStart(8, "0") + second.toString(16).padStart(8, "0");
}
