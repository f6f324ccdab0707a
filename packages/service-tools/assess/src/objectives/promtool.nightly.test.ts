import type { PrometheusRelease } from "@fieldbook/slo";
import { objectiveRules } from "@fieldbook/slo";
import { describeMissingTool, getToolVersion } from "@fieldbook/test-servers";
import { describe, expect, it } from "vitest";
import { cases, read, replayAlerts } from "./promtool-cases.fixture.ts";
import { runPromtool } from "./promtool.fixture.ts";

const missing = describeMissingTool(["promtool"]);
const [, major = 0, minor = 0] = (/(\d+)\.(\d+)/.exec(getToolVersion("promtool") ?? "") ?? []).map(Number);
const installed: PrometheusRelease = major >= 3 ? "3.0" : minor >= 51 ? "2.51" : "2.0";

describe.skipIf(missing !== undefined)(`the installed promtool ${missing ?? ""}`, () => {
  it.each(Object.entries(cases))(
    "fires the same alerts in the same minutes: %s",
    { timeout: 120_000 },
    (_, { text, series }) => {
      const objectives = read(text);
      const expected = objectives.flatMap((objective) => replayAlerts(objective, series, installed));
      expect(expected.length).toBeGreaterThan(0);
      expect(runPromtool(objectiveRules(objectives), series, expected)).toBe("");
    },
  );
});
