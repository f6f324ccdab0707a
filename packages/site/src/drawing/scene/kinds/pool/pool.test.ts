import type { PoolPicture, SceneEvent } from "@fieldbook/lab/internal";
import { expect, test } from "vitest";
import { drawPool } from "./pool.ts";

const draw = (picture: PoolPicture, events: SceneEvent[], time: number): string =>
  drawPool(picture, { step: "why", events, clock: { unit: "ms" }, from: 0, until: 10, speed: 1 })(time, 600).svg;

test("an error counts once its response is back", () => {
  const picture = { kind: "pool", shows: "requests", servers: 2, load: "" } as const;
  const events: SceneEvent[] = [{ kind: "attempt", at: 1, end: 3, server: 0, outcome: "error" }];
  expect(draw(picture, events, 2)).toContain("No errors");
  expect(draw(picture, events, 3)).toContain("100% of the last 1 failed");
});

test("a shard is down only when all its servers are", () => {
  const picture = { kind: "pool", shows: "shards", servers: 3 } as const;
  const events: SceneEvent[] = [
    { kind: "state", at: 0, of: "0,1", value: 4 },
    { kind: "state", at: 0, of: "1,2", value: 5 },
    { kind: "mark", at: 1, name: "broken", of: "0" },
    { kind: "mark", at: 2, name: "broken", of: "1" },
  ];
  expect(draw(picture, events, 1)).toContain("4 still have a server");
  expect(draw(picture, events, 2)).toContain("4 down");
});
