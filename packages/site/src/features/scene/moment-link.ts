import type { AnyValues } from "@fieldbook/lab";
import { clamp } from "../../drawing/scene/draw.ts";
import { getHealthyRun } from "./scene-data.ts";
import type { SceneData, Settings } from "./scene-data.ts";

/** A moment in a scene. Without a time, it's the run's still frame. */
export interface Position extends Settings {
  readonly time?: number | undefined;
}

type LinkData = Pick<SceneData, "id" | "runs" | "sliders">;

/** Returns the query parameters for a time and the moved sliders. Scenes and stages share them. */
export const encodeMoment = (changes: AnyValues, time: number | undefined): Record<string, string> => ({
  ...(time !== undefined && { t: String(Number(time.toPrecision(9))) }),
  ...Object.fromEntries(Object.entries(changes).map(([name, value]) => [`set.${name}`, String(value)])),
});

/** Reads those parameters. It fits each value to its slider, and ignores a value that has none. */
export function parseMoment(query: URLSearchParams, sliders: SceneData["sliders"]): Omit<Position, "run"> {
  const readNumber = (key: string): number | undefined => {
    const value = Number.parseFloat(query.get(key) ?? "");
    return Number.isNaN(value) ? undefined : value;
  };
  const changes = sliders.flatMap(({ parameter, from, to, step }) => {
    const value = readNumber(`set.${parameter}`);
    if (value === undefined) return [];
    return [[parameter, clamp(from + Math.round((value - from) / step) * step, from, to)] as const];
  });
  return { changes: Object.fromEntries(changes), time: readNumber("t") };
}

export function buildMomentLink(base: string, data: LinkData, { run, changes, time }: Position): string {
  const step = run === getHealthyRun(data) ? "watch" : run === 0 ? "why" : "fix";
  const url = new URL(base);
  url.search = new URLSearchParams({
    scene: data.id,
    step,
    ...(step === "fix" && { fix: String(run) }),
    ...encodeMoment(changes, time),
  }).toString();
  url.hash = `scene-${data.id}`;
  return url.href;
}

function findRun(query: URLSearchParams, data: LinkData): number | undefined {
  const fix = Number(query.get("fix") ?? 1);
  switch (query.get("step") ?? "") {
    case "watch":
      return getHealthyRun(data);
    // Older links have this step.
    case "predict":
    case "why":
      return 0;
    case "fix":
      return fix in data.runs && fix !== getHealthyRun(data) ? fix : 1;
    default:
      return undefined;
  }
}

/** Returns the moment that a URL links to, if it's in this scene. An invalid fix, time, or value gets the default. */
export function parseMomentLink(href: string, data: LinkData): Position | undefined {
  const query = new URL(href).searchParams;
  const run = findRun(query, data);
  if (query.get("scene") !== data.id || run === undefined) return undefined;
  const { changes, time } = parseMoment(query, data.sliders);
  return { run, changes: run === getHealthyRun(data) ? {} : changes, time };
}
