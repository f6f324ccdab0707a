import { claims } from "@fieldbook/book";
import { buildScript } from "@fieldbook/lab/internal";
import * as v from "valibot";
import { expect, it } from "vitest";
import { assemble, catchErrorMessage, useEdition, writeEdition } from "./edition.fixture.ts";
import { sceneSchema } from "./scene-schema.ts";

useEdition();

const plan = `ownClaims:
  - id: ours
    experiment: retry-storm
    description: It stays down.
    parameters: { policy: naive }
    expect: { violated: recovers, seeds: 5 }
    control:
      label: With a budget
      description: It recovers.
      parameters: { policy: budget }
      expect: { holds: recovers, seeds: 5 }
    guess: { question: Does it recover?, options: [Yes, No], answer: 1 }
    leavesOut: A lot.
    breaksWhen: Never.
    scene:
      picture: { kind: queue }
      description: A queue.
      clock: { unit: ms }
      from: 19000
      until: 45000
      captions: { start: All is well. }
      watch: { title: "{offered} per second.", text: It keeps up., button: Slow it down }
      why: { label: Retry, result: down, title: It stays down., text: Retries fill the queue. }
      fixes:
        - { side: control, label: Budget, result: up, title: It drains., text: Fewer retries., price: Less help. }
`;

it("reads a scene from an edition's own claim", () => {
  writeEdition(plan);
  const claim = assemble().claims.get("ours")!;
  const { watch, fixes } = buildScript(claim, claim.scene!, claim.experiment.record!);
  expect(watch.title).toBe("80 per second.");
  expect(fixes[0]!.values).toMatchObject({ policy: "budget" });
});

it("accepts the keys that have no effect, and leaves them out of the claim", () => {
  writeEdition(
    plan
      .replace("leavesOut:", "found: It failed.\n    why: Retries.\n    leavesOut:")
      .replace("label: With", "found: It held.\n      why: A budget.\n      label: With")
      .replace("fixes:", "predict: { until: 20000 }\n      fixes:"),
  );
  const claim = assemble().claims.get("ours")!;
  const keys = [claim, claim.control, claim.scene!.watch].flatMap((part) => Object.keys(part));
  expect(keys.filter((key) => ["guess", "found", "why", "button"].includes(key))).toEqual([]);
  expect(claim.scene).not.toHaveProperty("predict");
});

it.each([
  ["knobs: [policy, offered, retries]", { parameter: "offered" }],
  ["knobs: [offered]\n    slider: { parameter: retries }", { parameter: "retries" }],
  ["knobs: [policy]", undefined],
])("chooses the slider of a claim with no scene and %j", (keys, slider) => {
  writeEdition(plan.replace(/scene:[^]*/, `${keys}\n`));
  expect(assemble().claims.get("ours")!.slider).toEqual(slider);
});

it.each([
  ["kind: queue", "kind: pie", "expected one of addresses, batch, bucket"],
  ["until: 45000", "until: 5", "must be in that order"],
  ["{offered}", "{nope}", "can't use {nope}"],
])("rejects a scene where %s is %s", (good, bad, message) => {
  writeEdition(plan.replace(good, bad));
  expect(catchErrorMessage()).toMatch(/edition\.yaml:\d+: /);
  expect(catchErrorMessage()).toContain(message);
});

it("accepts every scene in the handbook", () => {
  const scenes = claims.flatMap(({ scene }) =>
    scene === undefined ? [] : [JSON.parse(JSON.stringify(scene)) as unknown],
  );
  expect(scenes.length).toBeGreaterThan(0);
  for (const scene of scenes) expect(v.parse(sceneSchema, scene)).toEqual(scene);
});
