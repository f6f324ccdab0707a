import { exercises, findCode } from "@fieldbook/exercises/course";
import { importFile } from "@fieldbook/lab/node";
import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { setStage } from "../../drawing/scene/stage.ts";

const withScenes = exercises.filter((exercise) => "judge" in exercise).filter(({ id }) => id !== "retry-policy");

it.each(withScenes)("draws every known bug in $id, and captions the failure before playback ends", async (exercise) => {
  const dir = fileURLToPath(new URL(`../../../../simulation/exercises/code/${exercise.id}/`, import.meta.url));
  for (const file of readdirSync(dir).filter((name) => /^(starter|buggy)/.test(name))) {
    const verdict = exercise.judge(findCode(Object.values(await importFile(dir + file))[0] as object)!, { runs: 0 });
    if (verdict.kind !== "wrong" || verdict.failingRun.kind !== "scene") throw new Error(`${file} has no scene.`);
    const { scene } = verdict.failingRun;
    const { clock, events, from, until, still = until } = scene;
    const { draw, moments } = setStage("why", { ...scene, seconds: 7 }, clock, events);
    expect(
      moments.filter(({ at }) => at <= still),
      file,
    ).toHaveLength(2);
    const frames = [300, 700].flatMap((width) => [from, (from + still) / 2, still].map((at) => draw(at, width).svg));
    expect(/NaN|undefined|Infinity/.exec(frames.join(""))?.[0], file).toBeUndefined();
  }
});
