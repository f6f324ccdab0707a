import { claims } from "@fieldbook/book";
import { expect, it } from "vitest";
import { buildMomentLink, parseMomentLink } from "./moment-link.ts";
import { chooseRun, getValues, isScripted, moveSlider } from "./settings.ts";
import { shootScene } from "./shoot-scene.ts";

// Its fixes are a direct query and a 25-minute bake time.
const claim = claims.find(({ id }) => id === "dns-caches-hide-a-bad-rollout")!;
const shot = shootScene(claim, claim.scene!);
const { data } = shot;
const start = { run: 0, changes: {} };

it("replaces scripted text with computed text once a slider moves, and restores it", () => {
  const moved = moveSlider(data, start, "stale", 2);
  const { label, result, title, captions, picture } = shot.open(moved);
  expect([label, result, title]).toEqual(["Your settings", "The bad change reaches 1 of 100 clusters", ""]);
  expect(captions).toEqual(claim.scene!.liveCaptions);
  expect(picture).toMatchObject({ contrast: undefined });
  expect(shot.open(moveSlider(data, moved, "stale", 20)).title).toBe(claim.scene!.why.title);
});

it("keeps the reader's sliders under a fix, except for those that the fix sets", () => {
  const moved = moveSlider(data, moveSlider(data, start, "stale", 10), "bake", 2);
  expect(getValues(data, chooseRun(data, moved, 1))).toEqual({ bake: 2, stale: 10, probe: true });
  expect(getValues(data, chooseRun(data, moved, 2))).toEqual({ bake: 25, stale: 10, probe: false });
  expect(isScripted(data, chooseRun(data, moved, 3))).toBe(true);
});

it("turns a fix off when a slider undoes it", () => {
  expect(moveSlider(data, { run: 2, changes: {} }, "bake", 6).run).toBe(0);
  expect(moveSlider(data, { run: 1, changes: {} }, "bake", 6).run).toBe(1);
});

it("links to a moment, with the reader's sliders", () => {
  const position = { run: 1, changes: { bake: 7 }, time: 12.5 };
  expect(parseMomentLink(buildMomentLink("https://example.org/a/?x=1", data, position), data)).toEqual(position);
});

it.each([
  ["step=watch&t=3", { run: 3, changes: {}, time: 3 }],
  ["step=predict&t=3", { run: 0, changes: {}, time: 3 }],
  ["step=fix&fix=2&t=25", { run: 2, changes: {}, time: 25 }],
  ["step=fix&fix=0", { run: 0, changes: {} }],
  ["step=fix&fix=9&t=soon", { run: 1, changes: {} }],
  ["step=why&set.bake=1e9&set.probe=1&set.stale=x", { run: 0, changes: { bake: 30 } }],
  ["step=nope", undefined],
])("opens a link with %s", (query, position) => {
  expect(parseMomentLink(`https://example.org/?scene=${claim.id}&${query}`, data)).toEqual(position);
  expect(parseMomentLink(`https://example.org/?scene=other&${query}`, data)).toBeUndefined();
});
