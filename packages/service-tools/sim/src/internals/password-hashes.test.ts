import crypto from "node:crypto";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { check } from "../hosts.fixture.ts";

const toBytes = (text: string): ArrayBuffer => new TextEncoder().encode(text).buffer;

it("gives a repeated password hash the result and the timing of the first", async () => {
  const scrypt = promisify<string, crypto.BinaryLike, number, crypto.ScryptOptions, Buffer>(crypto.scrypt);
  const salts = ["a", "b", Buffer.from("c"), Buffer.from("d"), toBytes("e"), toBytes("f")] as crypto.BinaryLike[];
  const durations = new Set<bigint>();
  const test = async (): Promise<void> => {
    for (const [salt, N] of salts.flatMap((value) => [[value, 2] as const, [value, 4] as const])) {
      const startedAt = process.hrtime.bigint();
      const hash = await scrypt("secret", salt, 8, { N });
      durations.add(process.hrtime.bigint() - startedAt);
      expect(hash).toEqual(crypto.scryptSync("secret", salt, 8, { N }));
      // Careful callers erase a key after use.
      hash.fill(0);
    }
  };
  await check(test, { faults: [], seeds: 1 });
  expect(durations.size).toBe(1);
});
