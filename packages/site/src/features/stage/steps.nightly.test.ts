import { steps } from "@fieldbook/book/stages";
import { expect, it } from "vitest";
import { listNames, matches } from "../scene/facts.ts";
import { openStep } from "./static-step.ts";

it.each(Object.entries(steps))("the step %s shows every caption, and draws at both ends of its sliders", (_, step) => {
  const { moments } = openStep(step);
  expect(moments.filter(({ caption }) => caption !== "")).toHaveLength(
    Object.values(step.captions).filter((caption) => caption !== "").length,
  );
  const ends = (step.sliders ?? []).flatMap(({ parameter, from, to }) => [{ [parameter]: from }, { [parameter]: to }]);
  for (const changes of [{}, ...ends]) {
    const stage = openStep(step, { ...step.values, ...changes }, true);
    const { svg } = stage.draw(step.still ?? step.until, 360);
    expect(svg + JSON.stringify(stage.moments) + stage.explanation).not.toMatch(/NaN|undefined|#[a-z]/);
    if ("challenge" in step) continue;
    expect(stage.explanation === "", JSON.stringify(changes)).toBe(matches(changes, step.values));
    const names = (step.explanations ?? []).flatMap(({ when = {} }) => listNames(when));
    expect(Object.keys(stage.facts)).toEqual(expect.arrayContaining(names));
  }
});
