import fc from "fast-check";
import { expect, it } from "vitest";
import { parseCompoundDuration } from "./compound-duration.ts";

const units = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

it("adds up every part", () => {
  fc.assert(
    fc.property(fc.nat(99), fc.nat(59), fc.nat(59), (hours, minutes, seconds) => {
      const expected = 1000 * (60 * (60 * hours + minutes) + seconds) + 507;
      expect(parseCompoundDuration(`${hours}h${minutes}m${seconds}.5s7ms`, units)).toBe(expected);
    }),
    { seed: 1 },
  );
});

it.each(["", "5", "1d2h", "1m30", "-1s", "1m 2s", "1constructor"])(
  "rejects %j instead of reading part of it",
  (text) => {
    expect(parseCompoundDuration(text, units)).toBeUndefined();
  },
);
