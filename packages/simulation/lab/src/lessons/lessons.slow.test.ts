import { findLesson, systems } from "@fieldbook/systems";
import { describe, expect, it } from "vitest";
import { playScene } from "./record-scene.ts";
import { showsImpact, findUnsupportedPhrases } from "./described-events.fixture.ts";

const lessonCases = systems.flatMap((system) => {
  const lesson = findLesson(system.id);
  return lesson === undefined ? [] : [{ id: system.id, system, lesson }];
});

it.each(systems)("$id has a lesson in packages/simulation/systems/src/lessons.ts", ({ id }) => {
  expect(findLesson(id)).toBeDefined();
});

/**
 * Extracts the letters and numbers in a text: "C is stored at 124" → C, 124. "A" is skipped, because it may be the
 * article.
 */
const findNames = (text: string): readonly string[] => text.match(/\b(?:[B-HJ-Z]|\d{2,})\b/g) ?? [];

describe.each(lessonCases)("the $id lesson", ({ system, lesson }) => {
  const lessonRun = playScene(system, lesson, lesson.scene);
  const { record } = lessonRun;

  it("has its steps in order, each within the run", () => {
    const times = lesson.steps.map(({ at }) => at / 1_000);
    expect(times, "The steps must be in chronological order").toEqual(times.toSorted((a, b) => a - b));
    expect(times[0], "The first step must be at the start of `shown`, in ms").toBe(record.from);
    expect(times.at(-1), "The last step must be before the run's last event, in ms").toBeLessThan(record.until);
  });

  it("only mentions letters and numbers that appear in the run", () => {
    for (const { description } of lesson.steps) {
      for (const name of findNames(description))
        expect(JSON.stringify(record), description).toMatch(new RegExp(`\\b${name}\\b`));
      expect(findUnsupportedPhrases(description, lessonRun), description).toEqual([]);
    }
  });

  it.each(lesson.mistakes)("shows a failure with $mutant but not with the correct system", (bug) => {
    expect(system.mutants.map(({ id }) => id)).toContain(bug.mutant);
    expect(system.properties.find(({ id }) => id === bug.property)?.kind).toBe("outcome");
    const mutantRun = playScene(system, lesson, bug.scene, bug);
    const { result, record: broken } = mutantRun;
    expect(result.verdicts[bug.property]).toMatchObject({ verdict: "violated" });
    expect(broken.notes.length).toBeGreaterThanOrEqual(2);
    // The card's text comes from the same notes.
    expect(mutantRun.told).toHaveLength(broken.notes.length);
    for (const { node } of broken.notes) expect(node).toBeLessThan(broken.nodes);
    const badCall = broken.calls.find((call) => call.wrong);
    if (badCall !== undefined) expect(broken.until).toBeGreaterThanOrEqual(badCall.until);
    for (const name of findNames(bug.description)) expect(JSON.stringify(broken)).toMatch(new RegExp(`\\b${name}\\b`));
    expect(findUnsupportedPhrases(bug.description, mutantRun), bug.description).toEqual([]);
    expect(showsImpact(bug.impact, mutantRun), bug.impact).not.toBe(false);
    const { mutant: _, ...correct } = result.plan;
    const control = system.run(correct, result.seed, { judge: [bug.property] });
    expect(control.verdicts[bug.property]).toMatchObject({ verdict: "holds" });
  });
});
