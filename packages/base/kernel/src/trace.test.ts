import { expect, it } from "vitest";
import { Trace } from "./trace.ts";

function fill(trace: Trace, count: number): void {
  for (let n = 0; n < count; n += 1) trace.add(n * 3_000_000_000, n % 7, n, -n, n * n, 5, `label ${n % 3}`);
}

it("has the same hash whether or not it records entries", () => {
  const recorded = new Trace({ recorded: true });
  const unrecorded = new Trace({ recorded: false });
  fill(recorded, 1_000);
  fill(unrecorded, 1_000);
  expect(recorded.digest()).toBe(unrecorded.digest());
  expect([...unrecorded.entries()]).toEqual([]);
  expect(recorded.length).toBe(unrecorded.length);
});

it("returns its entries unchanged", () => {
  const trace = new Trace({ recorded: true });
  fill(trace, 600);
  const entries = [...trace.entries()];
  expect(entries).toHaveLength(600);
  expect(entries[599]).toEqual({ time: 599 * 3_000_000_000, kind: 4, a: 599, b: -599, c: 599 * 599, label: "label 2" });
});

it("changes its hash when any field of an entry changes", () => {
  const entry: [number, number, number, number, number, number] = [1, 2, 3, 4, 5, 6];
  const digests = [-1, 0, 1, 2, 3, 4, 5].map((changed) => {
    const trace = new Trace({ recorded: false });
    const [time, kind, a, b, c, content] = entry.map((number, index) =>
      index === changed ? number + 2 ** 32 / 4 : number,
    );
    trace.add(time!, kind!, a!, b!, c!, content!, "");
    return trace.digest();
  });
  expect(new Set(digests).size).toBe(digests.length);
});
