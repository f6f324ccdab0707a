import { describe, expect, it } from "vitest";
import type { PrometheusRelease } from "./increase.ts";
import type { Case } from "./prometheus-cases.fixture.ts";
import { cases, evaluateCase } from "./prometheus-cases.fixture.ts";

/** Formats the minutes in which each alert fires: "PageQuick: 12–34, 56–78". */
function formatFiring(testCase: Case, release: PrometheusRelease): string {
  const lines = evaluateCase(testCase, release).map(({ name, firing }) => {
    const spans = firing.flatMap((isFiring, minute) => {
      if (!isFiring || firing[minute - 1] === true) return [];
      const end = firing.indexOf(false, minute);
      return [`${minute}–${end < 0 ? firing.length - 1 : end - 1}`];
    });
    return `  ${name.replace("shop_", "")}: ${spans.join(", ") || "never"}\n`;
  });
  return `${testCase.name}\n${lines.join("")}`;
}

describe("alerts fire in the minutes that promtool confirmed", () => {
  it.each(["2.0", "2.51", "3.0"] as const)("for Prometheus %s", async (release) => {
    const text = cases.map((item) => formatFiring(item, release)).join("\n");
    await expect(text).toMatchFileSnapshot(`testdata/alerts-${release}.txt`);
  });
});
