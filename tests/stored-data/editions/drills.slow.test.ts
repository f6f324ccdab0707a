import { readFileSync } from "node:fs";
import {
  courseOf,
  describePlan,
  drillFor,
  expectedShare,
  minute,
  player,
  reviewText,
  readDrill,
  readMoves,
  rolesOf,
  teamMoves,
  writeMoves,
} from "@fieldbook/lab/drills";
import type { KeptOutcomes } from "@fieldbook/lab/drills";
import { expect, it } from "vitest";
import { repoPath } from "../../../tools/shared/paths.mjs";

const readFile = (name: string): string => readFileSync(repoPath(`book/drills/${name}`), "utf8");
const drill = readDrill(readFile("a-zone-is-gone.drill.yaml"), "a-zone-is-gone.drill.yaml", readFile);
const [look, decision] = [drill.looks[0]!, drill.actions[0]!];
const text = `phone,look.${look.id},act.${decision.id}.all,tell.2`;

it("reads and writes moves in their released shape", () => {
  const moves = readMoves(text, drill);
  expect(moves).toEqual([
    { kind: "answer-phone" },
    { kind: "look", id: look.id },
    { kind: "act", id: decision.id, expects: "all" },
    { kind: "tell", status: 2 },
  ]);
  expect([writeMoves(moves), writeMoves(teamMoves(moves))]).toEqual([text, `phone,act.${decision.id}.all`]);
});

it("reports progress with the released names", () => {
  expect(courseOf(drill, [])).toMatchObject({ moment: "ringing", now: drill.rings });
  const course = courseOf(drill, readMoves(text, drill));
  expect(course).toMatchObject({
    moment: "working",
    steps: [{ decision, expects: "all" }],
    looks: [{ look }],
    told: [{ status: 2 }],
  });
  expect(describePlan(drill, course.steps)).toContain(decision.name);
});

it("gives each role its own panels", () => {
  for (const role of rolesOf(drill))
    expect(drillFor(drill, role).looks.map(({ id }) => id)).toEqual(role.panels.map(({ id }) => id));
  expect(drill.question.answers.filter(({ isRight }) => isRight)).toHaveLength(1);
});

it("turns a prediction into a success rate", () => {
  const customers = {
    came: Array<number>(12).fill(4),
    served: [...Array<number>(6).fill(4), ...Array<number>(6).fill(1)],
  };
  expect((["none", "some", "all"] as const).map((expects) => expectedShare(customers, expects, 2 * minute))).toEqual([
    0.25, 0.5, 1,
  ]);
});

it("plays a drill through to its postmortem with the released player", () => {
  const { outcomes } = JSON.parse(readFile("a-zone-is-gone.drill.json")) as KeptOutcomes;
  const released = player(
    { ...drill, panels: [...drill.panels, { id: "shop", kind: "servers", service: "shop", name: "Shop", takes: 0 }] },
    outcomes,
  );
  const start = "phone,look.services,look.customer";
  const { open } = released.play([...readMoves(`${start},act.escalate:shop`, drill), { kind: "look", id: "shop" }]);
  const near = (value: number): unknown => expect.closeTo(value, -1);
  expect(open.map(({ shows }) => shows)).toMatchObject([
    { services: [{ name: "shop", servers: 2, usual: { servers: 3, answered: near(40) } }] },
    { stops: expect.arrayContaining([expect.objectContaining({ kind: "attempt" })]) as unknown },
    { kind: "awaited" },
    { servers: [{ asked: 0 }, { asked: near(60) }, { asked: near(60) }] },
  ]);
  const moves = readMoves(`${start},act.limit-queue:shop:5.all,hand-over,tell.0,explain.1`, drill);
  const { debriefing } = released.play(moves);
  expect(debriefing).toMatchObject({ sawClue: true, answer: { isRight: true }, steps: [{ judgement: "helped" }] });
  expect(reviewText(drill, moves, debriefing!, "It was the deploy.")).toContain("true?** It was the deploy.");
});
