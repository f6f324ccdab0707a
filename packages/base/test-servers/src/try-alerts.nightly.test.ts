import { describe, expect, it } from "vitest";
import { describeMissingTool, runTrial, tryAlerts } from "./index.ts";

const rules = `groups:
  - name: disk
    rules:
      - { alert: DiskIsFull, expr: disk_free_bytes < 1e9, for: 5m, labels: { severity: page } }
`;
const scenario = (name: string, free: string, alerts: string): string => `  - name: ${name}
    interval: 1m
    input_series: [{ series: disk_free_bytes, values: ${free}x10 }]
    alert_rule_test: [{ eval_time: 10m, alertname: DiskIsFull, exp_alerts: ${alerts} }]
`;
const header = "rule_files: [disk.yaml]\ntests:\n";
const healthy = scenario("normal operation", "5e9", "[]");
const fault = scenario("a full disk", "5e8", "[{ exp_labels: { severity: page } }]");

describe("alert tests", () => {
  const run = (text: string) => runTrial(tryAlerts("disk-test.yaml", text), { "disk.yaml": rules });

  it("require one scenario where the alert fires and one where it doesn't", async () => {
    await expect(run(header + healthy)).rejects.toThrow("DiskIsFull never fires");
    await expect(run(header + fault)).rejects.toThrow("DiskIsFull always fires");
  });

  const missing = describeMissingTool(["promtool", "promtool3"]);
  it.skipIf(missing !== undefined)(
    `are checked by promtool${missing === undefined ? "" : ` (${missing})`}`,
    async () => {
      await expect(run(header + healthy + fault)).resolves.toEqual([
        { name: "normal operation", saw: "no alert fires" },
        { name: "a full disk", saw: "DiskIsFull fires" },
      ]);
      const incorrect = scenario("a full disk", "5e9", "[{ exp_labels: { severity: page } }]");
      await expect(run(header + healthy + incorrect)).rejects.toThrow("promtool test failed");
    },
  );
});
