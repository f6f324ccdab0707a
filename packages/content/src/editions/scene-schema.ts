import { textSchema } from "@fieldbook/input";
import type { ClaimScene, ScenePicture } from "@fieldbook/lab/internal";
import * as v from "valibot";
import { ignoredSchema, numberSchema, sliderSchema, valueSchema } from "./claim-page-schema.ts";

/** The schema of an edition's own scene. The lab's types document each field. */

const kinds = [
  "addresses",
  "batch",
  "bucket",
  "cluster",
  "grid",
  "log",
  "merge",
  "moves",
  "pool",
  "queue",
  "rollout",
  "timeline",
] as const satisfies ScenePicture["kind"][];
const unitSchema = v.picklist(["ms", "s", "min", "h", "days", "step"], "expected ms, s, min, h, days, or step");
const optionalNumber = v.exactOptional(numberSchema);
const optionalText = v.exactOptional(textSchema);
const captionsSchema = v.record(v.string(), v.string("expected a caption"));

const step = {
  side: v.exactOptional(v.picklist(["claim", "control"], "expected claim or control")),
  parameters: v.exactOptional(v.record(v.string(), valueSchema)),
  picture: v.exactOptional(v.looseObject({})),
  captions: v.exactOptional(captionsSchema),
  from: optionalNumber,
  until: optionalNumber,
  still: optionalNumber,
  seconds: optionalNumber,
  title: textSchema,
  text: textSchema,
};
const choice = { ...step, label: textSchema, result: optionalText };

const sceneSliderSchema = v.strictObject({
  ...sliderSchema.entries,
  unit: v.exactOptional(v.string("expected the text after the value")),
  onlyIf: v.exactOptional(v.record(v.string(), valueSchema)),
  atMost: optionalText,
  sets: optionalText,
  scale: optionalNumber,
});

const boundSchema = v.union([numberSchema, textSchema]);
const conditionSchema = v.record(
  v.string(),
  v.union(
    [valueSchema, v.strictTuple([boundSchema]), v.strictTuple([boundSchema, boundSchema])],
    "expected a value, [min], or [min, max]",
  ),
);
const explanationSchema = v.strictObject({
  when: v.exactOptional(conditionSchema),
  title: textSchema,
  text: textSchema,
});
const goalSchema = v.strictObject({
  text: textSchema,
  parameter: textSchema,
  given: v.exactOptional(v.record(v.string(), valueSchema)),
  when: conditionSchema,
  limit: optionalNumber,
  done: textSchema,
});

/** The picture's other keys depend on its kind. The build checks them by drawing it. */
export const sceneSchema = v.pipe(
  v.strictObject({
    title: optionalText,
    setup: optionalText,
    result: optionalText,
    sliders: v.exactOptional(v.array(sceneSliderSchema)),
    liveCaptions: v.exactOptional(captionsSchema),
    explanations: v.exactOptional(v.array(explanationSchema)),
    goal: v.exactOptional(goalSchema),
    stopsAt: optionalText,
    liveSpan: v.exactOptional(v.strictObject({ from: optionalNumber, until: optionalNumber })),
    picture: v.looseObject({ kind: v.picklist(kinds, `expected one of ${kinds.join(", ")}`) }),
    description: textSchema,
    clock: v.strictObject({ unit: unitSchema, show: v.exactOptional(unitSchema), zero: optionalNumber }),
    seed: optionalNumber,
    frequency: v.exactOptional(textSchema),
    from: numberSchema,
    until: numberSchema,
    still: optionalNumber,
    seconds: optionalNumber,
    captions: captionsSchema,
    watch: v.strictObject({ ...step, button: ignoredSchema, seed: optionalNumber }),
    predict: ignoredSchema,
    why: v.strictObject(choice),
    fixes: v.array(v.strictObject({ ...choice, price: textSchema })),
  }),
  v.transform(
    ({ predict: _predict, watch: { button: _button, ...watch }, ...scene }) =>
      ({ ...scene, watch }) as unknown as ClaimScene,
  ),
);
