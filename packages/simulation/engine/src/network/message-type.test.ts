import { frozen } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import type { Body } from "./message.ts";
import { MessageTypes } from "./message-type.ts";

interface Entries extends Body {
  readonly type: "entries";
  readonly entries: readonly { readonly term: number }[];
}

const entries = (...terms: number[]): Entries => ({ type: "entries", entries: terms.map((term) => ({ term })) });

/** Returns the outgoing copy of a body and its hash. */
function seal(body: Entries, types = new MessageTypes()): { readonly body: Entries; readonly hash: number } {
  const messageType = types.get(body.type);
  const copy = messageType.copy(body) as Entries;
  return { hash: messageType.seal(copy), body: copy };
}

describe("a message", () => {
  it("is deep-copied", () => {
    const original = entries(1, 2);
    const { body } = seal(original);
    expect(body).toEqual(original);
    expect(body).not.toBe(original);
    expect(body.entries).not.toBe(original.entries);
    expect(body.entries[0]).not.toBe(original.entries[0]);
  });

  it("shares frozen data, which doesn't affect its hash", () => {
    const shared = { type: "entries", entries: frozen([{ term: 1 }]) } as const;
    const partlyFrozen = { type: "entries", entries: [frozen({ term: 1 })] } as const;
    expect(seal(shared).body.entries).toBe(shared.entries);
    expect(seal(partlyFrozen).body.entries).not.toBe(partlyFrozen.entries);
    expect(seal(partlyFrozen).body.entries[0]).toBe(partlyFrozen.entries[0]);
    expect([seal(shared).hash, seal(partlyFrozen).hash]).toEqual([seal(entries(1)).hash, seal(entries(1)).hash]);
  });

  it("has a content hash that ignores key order and earlier messages", () => {
    const types = new MessageTypes();
    const { hash } = seal(entries(1), types);
    expect(seal({ entries: [{ term: 1 }], type: "entries" }, types).hash).toBe(hash);
    expect(seal(entries(2), types).hash).not.toBe(hash);
    expect(seal({ ...entries(1), msg_id: 7 }, types).hash).not.toBe(hash);
    expect(seal(entries(1), types).hash).toBe(hash);
  });

  it("is plain data", () => {
    const types = new MessageTypes();
    const broken = { type: "broken", when: new Date(0) };
    expect(() => types.get("broken").seal(broken)).toThrow(/^when is a Date; /);
    expect(() => types.get("broken").seal({ ...broken, when: () => 1 } as Body)).toThrow(/^when is a function; /);
  });
});

it("numbers message types in order of first use", () => {
  const types = new MessageTypes();
  const numbers = ["read", "write", "read", "write", "cas"].map((type) => types.get(type).number);
  expect(numbers).toEqual([1, 2, 1, 2, 3]);
});
