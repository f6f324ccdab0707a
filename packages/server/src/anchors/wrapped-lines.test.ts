import { expect, it } from "vitest";
import { includeWrappedLines } from "./wrapped-lines.ts";

it.each([
  ["paragraph", "Hi. Shifts run from\nMonday to\nFriday. Bye.", "to", "Shifts run from\nMonday to\nFriday."],
  ["paragraph", "Drain it.\nStop it.\nWait.", "Stop", "Stop it."],
  ["list", "Write a note\nbefore you go.\nSleep", "note", "Write a note\nbefore you go."],
  ["list", "Drain it\nStop it\nWait", "Stop", "Stop it"],
  ["list", "Drain the node\nzctl drain\nzctl stop\nWait.", "zctl drain", "zctl drain"],
  ["list", "api\ndatabase\ncache", "database", "database"],
  ["table", "a b\nc d", "c", "c d"],
] as const)("quotes a whole sentence from the %s %j", (kind, text, word, expected) => {
  const selected = { start: text.indexOf(word), end: text.indexOf(word) + word.length };
  const { start, end } = includeWrappedLines({ id: "b", hash: "", section: undefined, kind, text }, selected);
  expect(text.slice(start, end)).toBe(expected);
});
