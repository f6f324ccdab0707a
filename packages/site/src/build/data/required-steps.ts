/** Which steps finish a unit, today and for readers who finished it before the core changed. */
import { bookDir } from "@fieldbook/book/folder";
import type { parseCourse } from "@fieldbook/content";
import { readFileSync } from "node:fs";
import { join } from "node:path";

type CoursePlan = ReturnType<typeof parseCourse>;

/**
 * Returns the keys of a unit's core steps. If an edition has moved them all, its suggested steps finish it, as they did
 * in 0.7.0, when they were in the core. A unit with neither needs everything except its exercises.
 */
export function listRequiredKeys({ units }: CoursePlan, unitId: string): ReadonlySet<string> {
  const steps = units.find(({ id }) => id === unitId)?.steps ?? [];
  const core = steps.filter(({ isCore }) => isCore === true);
  const suggested = steps.filter(({ isSuggested }) => isSuggested === true);
  const required =
    [core, suggested].find(({ length }) => length > 0) ?? steps.filter(({ kind }) => kind !== "exercise");
  return new Set(required.map(({ key }) => key));
}

interface ReleasedCourse {
  /** Step keys by unit ID, in course order. */
  readonly units: Readonly<Record<string, readonly string[]>>;
  readonly core: readonly string[];
}

/** Returns the course with the order and the core that it had in 0.6.0. */
export function toFormerPlan(plan: CoursePlan): CoursePlan {
  const released = JSON.parse(readFileSync(join(bookDir, "released-course.json"), "utf8")) as ReleasedCourse;
  const stepsByKey = new Map(
    plan.units
      .flatMap(({ steps }) => steps)
      .map((step) => [step.key, { ...step, isCore: released.core.includes(step.key), isSuggested: false }]),
  );
  const units = Object.entries(released.units).flatMap(([id, keys]) => {
    const unit = plan.units.find((candidate) => candidate.id === id);
    return unit === undefined ? [] : { ...unit, steps: keys.flatMap((key) => stepsByKey.get(key) ?? []) };
  });
  return { ...plan, units };
}
