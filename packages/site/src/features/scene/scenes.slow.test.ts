import { claims } from "@fieldbook/book";
import { createHash } from "node:crypto";
import { gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { shootScene } from "./shoot-scene.ts";
import type { ShotScene } from "./shoot-scene.ts";
import { renderScene } from "./static-scene.ts";

/** Lists a run's text and a digest of its still frames. Before you accept a change, look at it with `preview-scenes`. */
function summarize({ label, result, price, stage, still }: ReturnType<ShotScene["open"]>): string {
  const frames = [600, 330].map((width) => stage.draw(still, width).svg);
  const labels = [...frames[0]!.matchAll(/<text[^>]*>(.+?)<\/text>/g)].map(([, text]) =>
    text!.replaceAll(/<.*?>/g, ""),
  );
  return [
    `# ${label}: ${result}`.trim(),
    ...(price === undefined ? [] : [`price: ${price}`]),
    ...stage.moments.map(({ at, caption }) => `${at.toFixed(1)} ${caption}`.trim()),
    `labels: ${[...new Set(labels)].join(" | ")}`,
    `frames: ${createHash("sha256").update(frames.join("")).digest("hex").slice(0, 12)}\n`,
  ].join("\n");
}

describe.each(claims.filter(({ scene }) => scene !== undefined))("the scene of $id", (claim) => {
  it("matches its golden file, and draws every run at one height", async () => {
    const shot = shootScene(claim, claim.scene!);
    const runs = shot.data.runs.map((_, run) => shot.open({ run, changes: {} }));
    await expect(runs.map(summarize).join("\n")).toMatchFileSnapshot(`testdata/${claim.id}.txt`);
    for (const width of [300, 760]) {
      const frames = runs.flatMap(({ from, until, stage }) =>
        [0, 0.3, 0.7, 1].map((part) => stage.draw(from + part * (until - from), width)),
      );
      expect(new Set(frames.map(({ height }) => height)).size, `${width} px`).toBe(1);
      for (const { svg } of frames) expect(/NaN|undefined|Infinity/.exec(svg)?.[0]).toBeUndefined();
    }
    expect(runs[0]!.stage.moments.length).toBeGreaterThan(1);
  });
});

describe("an edition's scene", () => {
  const claim = claims.find(({ id }) => id === "a-stale-cache-creates-duplicates")!;
  const scene = claim.scene!;

  it("is small, and names each fix's price", () => {
    const { html } = renderScene(claim)!;
    expect(gzipSync(html).length).toBeLessThan(15_000);
    expect(html.split("<b>Price:</b>")).toHaveLength(scene.fixes.length + 1);
  });

  it("gets a title, sliders, and a computed result by default", () => {
    const older = {
      ...scene,
      title: undefined,
      result: undefined,
      sliders: undefined,
      liveCaptions: undefined,
      explanations: undefined,
    };
    const shot = shootScene({ ...claim, slider: { parameter: "lag" } }, older);
    expect(shot.data.sliders.map(({ parameter }) => parameter)).toEqual(["lag", "wanted"]);
    const { heading, result, stage } = shot.open({ run: 0, changes: { lag: 2 } });
    expect(heading).toBe(scene.description);
    expect(result).toMatch(/created, 20$/);
    expect(stage.moments.map(({ caption }) => caption)).toEqual([""]);
  });

  it("keeps its text as text", () => {
    const markup = '"><img src=x>';
    const fixes = [{ ...scene.fixes[0]!, label: markup, price: markup, captions: { end: markup } }];
    const sliders = [{ parameter: "lag", label: markup, unit: markup }];
    const goal = { text: markup, parameter: "lag", when: {}, done: markup };
    const explanations = [{ title: markup, text: markup }];
    const texts = { goal, explanations, title: markup, setup: markup, result: markup, description: markup };
    expect(renderScene({ ...claim, scene: { ...scene, ...texts, fixes, sliders } })!.html).not.toContain("<img");
  });

  it.each([
    [{ picture: { kind: "queue" } }, /duplicates.*scene\.picture/],
    [{ sliders: [{ parameter: "stableNames" }] }, /duplicates.*numeric parameters are wanted, lag/],
    [{ explanations: [{ when: { lag: [0, "wnted"] }, title: "", text: "" }] }, /duplicates.*"wnted".*#servers/],
    [{ goal: { text: "", parameter: "wanted", when: {}, done: "" } }, /needs a slider for "wanted"/],
    [{ sliders: [{ parameter: "lag", to: 99 }] }, /within 1 to 30/],
  ])("is rejected with the claim's ID if it has %j", (broken, message) => {
    expect(() => renderScene({ ...claim, scene: { ...scene, ...broken } as typeof scene })).toThrow(message);
  });
});
