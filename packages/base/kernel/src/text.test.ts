import { expect, it } from "vitest";
import { capitalize, escapeHtml, formatPercent, pluralize } from "./text.ts";

it("capitalizes only the first character", () => {
  expect(["", "a TTL", "3 nodes"].map(capitalize)).toEqual(["", "A TTL", "3 nodes"]);
});

it("uses the singular only for one, and groups thousands", () => {
  expect([0, 1, 1_200].map((count) => pluralize(count, "node"))).toEqual(["0 nodes", "1 node", "1,200 nodes"]);
  expect(pluralize(2, "retry", "retries")).toBe("2 retries");
});

it("rounds percentages without adding trailing zeros", () => {
  expect([formatPercent(0.126), formatPercent(0.1264, 1), formatPercent(0.5, 1)]).toEqual(["13%", "12.6%", "50%"]);
});

it("escapes markup, including text that already looks like an entity", () => {
  expect(escapeHtml('<a href="x">&amp;')).toBe("&lt;a href=&quot;x&quot;&gt;&amp;amp;");
});
