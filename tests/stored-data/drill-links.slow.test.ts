import { readFileSync } from "node:fs";
import { createPlayer, readDrill, readMoves, serializeMoves } from "@fieldbook/drills";
import type { StoredOutcomes } from "@fieldbook/drills";
import { expect, it } from "vitest";
import { repoPath } from "../../tools/shared/paths.mjs";

// A drill's share link holds its moves as text, so these strings have to keep their meaning.

const readFile = (name: string): string => readFileSync(repoPath(`book/drills/${name}`), "utf8");
const drill = readDrill(readFile("a-zone-is-gone.drill.yaml"), "a-zone-is-gone.drill.yaml", readFile);
const start = "phone,look.services,look.customer";

it("reads a link's moves, and writes the same text back", () => {
  const text = `${start},act.escalate:shop,act.limit-queue:shop:5.all,wait,tell.2`;
  const moves = readMoves(text, drill);
  expect(moves).toEqual([
    { kind: "acknowledge" },
    { kind: "open", id: "services" },
    { kind: "open", id: "customer" },
    { kind: "act", id: "escalate:shop" },
    { kind: "act", id: "limit-queue:shop:5", prediction: "all" },
    { kind: "wait" },
    { kind: "status", status: 2 },
  ]);
  expect(serializeMoves(moves)).toBe(text);
});

it("plays a link through to its debrief", () => {
  const { outcomes } = JSON.parse(readFile("a-zone-is-gone.drill.json")) as StoredOutcomes;
  const player = createPlayer(drill, outcomes);
  const moves = readMoves(`${start},act.limit-queue:shop:5.all,hand-over,tell.0,explain.1`, drill);
  expect(player.play(moves).debrief).toMatchObject({ answer: { isCorrect: true } });
  // Scoring runs in slices, so that a page stays responsive.
  let scores = player.score(moves);
  while (scores === undefined) scores = player.score(moves);
  expect(scores.steps).toMatchObject([{ effect: "helped" }]);
});
