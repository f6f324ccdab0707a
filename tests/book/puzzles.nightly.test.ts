import {
  deliverAll,
  getNote,
  isWon,
  listMoves,
  play,
  playAll,
  puzzles,
  searchPuzzle,
  startGame,
  storedSearches,
} from "@fieldbook/book/puzzles";
import type { Position } from "@fieldbook/book/puzzles";
import { hashText } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { computePuzzleDigest } from "../../tools/book/puzzle-digest.ts";

const all = Object.entries(puzzles);
const withFixes = all.filter(([, { fix }]) => fix !== undefined);

const playPuzzle = (id: string, isFixed: boolean, moves = puzzles[id]!.rules.solution): Position =>
  playAll(startGame(puzzles[id]!.rules, isFixed), moves);

it.each(all)("%s is won by its solution's last move, in a run that replays without the puzzle", (id, { rules }) => {
  const solved = playPuzzle(id, false);
  expect(isWon(solved)).toBe(true);
  expect(solved.moves).toEqual(rules.solution);
  expect(solved.rows.map(({ kind }) => kind)).not.toContain("skipped");
  const { verdict, run } = solved.system.run(solved.plan, rules.seed ?? 1, { judge: [rules.property] });
  expect([verdict, run.traceHash]).toEqual([solved.verdict, solved.traceHash]);
  const { min, fewest = min } = solved.system.nodes;
  expect(rules.cast.nodes).toBeGreaterThanOrEqual(fewest);
});

describe.each(withFixes)("%s", (id, puzzle) => {
  const { digest, broken, fixed } = storedSearches[id]!;

  it("has a current search, in which nothing beats the fix", () => {
    expect(digest, "Run: npm run search-puzzles").toBe(computePuzzleDigest(puzzle));
    expect(fixed.wins).toEqual([]);
    expect(broken.wins).toContain(puzzle.rules.solution.join(" "));
  });

  it("shows the fix stopping every win that the search found", () => {
    for (const win of broken.wins) {
      const moves = win.split(" ");
      expect(moves.length, win).toBeGreaterThanOrEqual(3);
      expect(playPuzzle(id, false, moves).verdict, win).toBe("violated");
      const { verdict, rows } = playPuzzle(id, true, moves);
      expect(verdict, win).toBe("holds");
      expect(
        rows.map((row) => getNote(row)?.[1]),
        win,
      ).toContain("fix");
    }
  });

  it("isn't won by delivering everything in order", () => {
    expect(deliverAll(deliverAll(startGame(puzzle.rules, false))).verdict).toBe("holds");
  });

  it("has a fix that survives longer random games", () => {
    for (let seed = 1; seed <= 3; seed += 1) {
      let position = startGame(puzzle.rules, true);
      for (let turn = 0; turn < 12 && listMoves(position).length > 0; turn += 1) {
        const moves = listMoves(position);
        position = play(position, moves[Math.abs(hashText(`${turn} ${seed} ${id}`)) % moves.length]!);
        expect(position.verdict, position.moves.join(" ")).not.toBe("violated");
      }
    }
  });
});

it("stores what the search finds, for current puzzles only", () => {
  expect(Object.keys(storedSearches)).toEqual(withFixes.map(([id]) => id));
  expect(storedSearches["two-kettles"]).toMatchObject(searchPuzzle(puzzles["two-kettles"]!.rules));
});

it("doesn't call a write lost in the middle of a failover", () => {
  const moves = ["deliver.c1.n1.save.1", "deliver.n1.n2.ship.1", "deliver.n1.c1.save_ok.1", "crash.n1"];
  expect(playPuzzle("lost-order", false, moves).verdict).toBe("unknown");
  expect(playPuzzle("lost-order", false, [...moves, "wait"]).verdict).toBe("holds");
});

it.each(["lost-deposit", "half-a-fence"])("%s reaches $120 once the fenced worker has retried", (id) => {
  expect(deliverAll(playPuzzle(id, true))).toMatchObject({ verdict: "holds", panels: { n2: { status: "$120" } } });
});

it("restarts a server that crashed while it was frozen", () => {
  const moves = ["pause.n2", "crash.n2", "restart.n2", "wait", "deliver.n1.n2.step.2"];
  expect(playPuzzle("two-kettles", false, moves).panels["n2"]!.status).toBe("One order");
});

it("only fails over after three misses in a row", () => {
  const answered = ["wait", "wait", "deliver.n1.n2.check.3", "deliver.n2.n1.alive.1", "wait", "wait", "wait"];
  expect(isWon(playPuzzle("needless-failover", false, answered))).toBe(false);
  expect(isWon(playPuzzle("needless-failover", false, [...answered, "wait"]))).toBe(true);
});

it.each(["double-charge", "free-kettle"])("%s can't be won without a crash", (id) => {
  expect(storedSearches[id]!.broken.wins.filter((win) => !win.includes("reboot.n2"))).toEqual([]);
});

it.each([0, 1, 2, 3])("finishes a payment with one charge after a crash that follows %i messages", (count) => {
  let position = playPuzzle("double-charge", true, []);
  for (let sent = 0; sent < count; sent += 1) position = play(position, listMoves(position)[0]!);
  const crashed = playAll(position, [`drop.${position.held[0]!.id}`, "reboot.n2"]);
  expect(deliverAll(crashed).panels).toMatchObject({
    n1: { status: "Ships the kettle" },
    n3: { status: "One charge" },
  });
});
