import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { listVariants } from "./attempts.ts";
import { bookDrills, bookUrl } from "./book.fixture.ts";
import { applyRole, createPlayer, listRoles, readDrill, readMoves, serializeMoves } from "./index.ts";
import type { Drill } from "./index.ts";
import { pickDrill } from "./pick-drill.ts";

/** Lists the authored evidence that a player can read. A commander only hears what people say. */
const listEvidence = ({ leads, logs, changes, panels }: Drill): readonly string[] => [
  ...(leads ? [] : [...logs.map(({ text }) => text), ...changes.map(({ what }) => what)]),
  ...panels.flatMap((panel) => (panel.kind === "text" ? panel.text : [])),
];

it.each(bookDrills)("%s hides a giveaway and adds a false lead in every variant", (_, drill) => {
  for (const [attempt, variant] of listVariants(drill).entries()) {
    const link = `phone.${attempt}.hard`;
    const moves = readMoves(link, drill);
    expect(serializeMoves(moves)).toBe(link);
    const [normal, hard] = [listEvidence(variant), listEvidence(pickDrill(drill, moves))];
    expect(normal.filter((text) => !hard.includes(text))).not.toEqual([]);
    expect(hard.filter((text) => !normal.includes(text))).not.toEqual([]);
  }
});

const [id, orders, { outcomes }] = bookDrills.find(([name]) => name === "a-third-of-the-orders-fail")!;
const source = readFileSync(new URL(`drills/${id}.drill.yaml`, bookUrl), "utf8");

it("plays the same incident with different logs", () => {
  const player = createPlayer(orders, outcomes);
  const [normal, hard] = ["phone.1", "phone.1.hard"].map((start) =>
    player.play(readMoves(`${start},act.toggle-flag:inventory:split-shipments,hand-over,tell.0,explain.1`, orders)),
  );
  expect(hard!.debrief).toMatchObject({ won: true, actual: normal!.debrief!.actual });
  const hasGiveaway = [normal!, hard!].map(({ telemetry }) =>
    telemetry.logs.some(({ message }) => message.includes("parcel")),
  );
  expect(hasGiveaway).toEqual([true, false]);
  expect(normal!.debrief!.explanation.falseLead).toBeUndefined();
  expect(hard!.debrief!.explanation.falseLead).toContain("session");
});

it("keeps a role's panels restricted", () => {
  const commander = applyRole(orders, listRoles(orders)[0]);
  expect(pickDrill(commander, readMoves("phone.1.hard", orders)).panels).toEqual([]);
});

it("plays a hard link normally if the drill has no hard mode", () => {
  expect(serializeMoves(readMoves("phone.0.hard", { ...orders, hard: undefined }))).toBe("phone");
});

it.each([
  [
    'changes: [{ at: "3:09", service: payment, kind: config, what: A, who: B }]',
    'the action "roll-back payment config"',
  ],
  ['changes: [{ at: "3:09", service: payment, flag: new, what: A, who: B }]', 'the action "toggle-flag payment new"'],
  ["logs: [{ service: shop, instance: 9, text: A }]", "shop has no instance 9"],
  ["looks: { tom: A }", 'no text panel "tom"'],
  [undefined, "Add hard, or remove giveaway."],
])("rejects a hard mode with %s", (keys, message) => {
  const text = source.replace(/^hard:\n(?: .*\n)+/m, keys === undefined ? "" : `hard: { falseLead: A, ${keys} }\n`);
  expect(() => readDrill(text, "a.drill.yaml")).toThrow(message);
});
