import { hashPlain } from "./hash.ts";
import { rememberedHash } from "./cached-hash.ts";

/**
 * Deep-freezes plain data and caches its hash. Nodes can share frozen data safely, so the engine sends and stores it
 * without copying. Use it for data that's written once and passed around often, such as log entries.
 *
 * @returns The same object.
 * @throws TypeError for a Map, a Set, or anything that isn't plain data.
 * @example
 * state.log.push(frozen({ term, command }));
 */
export function frozen<Data extends object>(data: Data): Data {
  if (rememberedHash in data) return data;
  const hash = hashPlain(data);
  freezeChildren(data);
  Object.defineProperty(data, rememberedHash, { value: hash });
  return Object.freeze(data);
}

function freezeChildren(data: object): void {
  if (data instanceof Map || data instanceof Set) throw new TypeError("A Map or Set can't be frozen.");
  for (const child of Object.values(data) as readonly unknown[]) {
    if (typeof child !== "object" || child === null || rememberedHash in child) continue;
    freezeChildren(child);
    Object.freeze(child);
  }
}
