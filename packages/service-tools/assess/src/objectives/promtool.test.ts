import type { ExpectedAlert } from "@fieldbook/slo";
import { describe, expect, it } from "vitest";
import { cases, read, replayAlerts } from "./promtool-cases.fixture.ts";

function formatSpans({ labels, firing }: ExpectedAlert): string {
  const spans = firing.flatMap((isFiring, minute) => {
    if (!isFiring || firing[minute - 1] === true) return [];
    const end = firing.indexOf(false, minute);
    return [`${minute}–${(end < 0 ? firing.length : end) - 1}`];
  });
  return `  ${Object.values(labels).join(" ")}: ${spans.join(", ") || "never"}\n`;
}

describe("SLO alerts fire in the minutes that promtool confirmed", () => {
  it.each(["2.0", "3.0"] as const)("for Prometheus %s", async (release) => {
    const text = Object.entries(cases).map(([name, { text: yaml, series }]) => {
      const alerts = read(yaml).flatMap((objective) => replayAlerts(objective, series, release));
      return `${name}\n${alerts.map(formatSpans).join("")}`;
    });
    await expect(text.join("\n")).toMatchFileSnapshot(`testdata/alerts-${release}.txt`);
  });
});
