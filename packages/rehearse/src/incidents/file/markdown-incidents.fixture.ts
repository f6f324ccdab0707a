import { describe, expect, it } from "vitest";
import type { FileIncident } from "../../contract/incident.ts";
import { listUninstalled } from "../../sandbox/debian-packages.ts";
import { findSeed, listProblems, runControl } from "../../testing/control.ts";
import type { Control } from "../../testing/control.ts";
import { listOwnPackages } from "./own-additions.ts";

/** Defines a test for each control, which is skipped if this machine lacks the incident's packages. */
export function testControls(incident: FileIncident, controls: readonly Control[]): void {
  const missing = listUninstalled(listOwnPackages(incident.file)).join(", ");
  const title = missing === "" ? incident.name : `${incident.name} (Install ${missing})`;

  describe.skipIf(missing !== "")(title, { concurrent: true, timeout: 600_000 }, () => {
    it.for(controls)("$name fails exactly these checks: $fails", async (control) => {
      const { checks, output } = await runControl(incident, control, findSeed(incident, control.complication));
      const evidence = [output, ...checks.map(({ name, saw }) => `${name}: ${saw}`)].join("\n");
      expect(listProblems(checks), evidence).toEqual(control.fails);
    });
  });
}
