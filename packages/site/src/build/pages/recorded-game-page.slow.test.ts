import { bookDir } from "@fieldbook/book/dir";
import { recordedGameFile } from "@fieldbook/content/runbook-steps";
import type { RecordedGame } from "@fieldbook/content/runbook-steps";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { markup } from "../../drawing/dashboard/markup.ts";
import { book } from "../data/site-book.fixture.ts";
import { buildRecordedGamePages } from "./recorded-game-page.ts";

const game = JSON.parse(readFileSync(join(bookDir, recordedGameFile), "utf8")) as RecordedGame;
const { html } = buildRecordedGamePages(book)[0]!;

const readOutput = (command: string): string => game.commands.find(({ text }) => text.includes(command))!.output!;

it("warns that it's scripted, and then shows the whole game in order", () => {
  const typed = game.commands.flatMap(({ text, output = "" }) => [text, output]);
  let position = 0;
  for (const text of ["It’s scripted", `--seed ${game.seed}`, game.briefing, ...typed, game.debrief]) {
    position = html.indexOf(markup`${text}`.toString(), position);
    expect(position, text).toBeGreaterThan(0);
  }
});

it("shows the wrong turn's own debrief before the fix", () => {
  const wrongTurn = html.slice(html.indexOf('id="wrong-turn"'), html.indexOf('id="fix"'));
  expect(wrongTurn).toContain(markup`${game.earlyDebrief}`.toString());
});

it("has a recording that bears out the text around it", () => {
  expect(readOutput("deploy history")).toContain("config queue=100");
  expect(readOutput("access.log")).toContain(" 499 ");
  expect(readOutput("journalctl")).toMatch(/ 200 +[3-9]\.\d/u);
  expect(readOutput("/health")).toMatch(/200$/u);
  expect(game.commands.find(({ part }) => part === "fix")!.prompt).toBe("taking orders");
  expect(game.earlyDebrief).toMatch(/^Not yet\. Checkout came back.*✕ daily peak/su);
  expect(game.debrief).toMatch(/^Passed.*Checkout recovered.*deploy config queue=10/su);
});

it("is left out of an edition that has removed the rehearsal", () => {
  expect(buildRecordedGamePages({ ...book, parts: [] })).toEqual([]);
});
