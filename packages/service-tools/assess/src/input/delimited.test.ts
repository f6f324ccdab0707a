import { expect, it } from "vitest";
import { readTable } from "./delimited.ts";

function read(text: string): unknown[] {
  const { names, rows } = readTable(text, "a.csv");
  return [names, ...rows.map(({ line, cells }) => [line, ...cells])];
}

it.each([
  [
    "quoted commas in a semicolon header",
    'time;"hits{a=""1"",b=""2"",c=""3""}"\n9:00;1,5',
    ["time", 'hits{a="1",b="2",c="3"}'],
    [2, "9:00", "1,5"],
  ],
  ["bare commas in a tab header", "time\thits{a=1,b=2,c=3}\n9:00\t1", ["time", "hits{a=1,b=2,c=3}"], [2, "9:00", "1"]],
  ["semicolons in a comma table", "time,note\n9:00,a;b;c", ["time", "note"], [2, "9:00", "a;b;c"]],
  [
    "an inch mark before a two-line cell",
    'a,b,c\n5" disk,"one\ntwo",x',
    ["a", "b", "c"],
    [2, '5" disk', "one\ntwo", "x"],
  ],
  ["spaces around quotes", '"a", "b" \n1, "x, ""y"", ""z"""', ["a", "b"], [2, "1", 'x, "y", "z"']],
  ["a space after the last quote", 'a,b\n1,"x" ', ["a", "b"], [2, "1", "x"]],
  [
    "a separator at the end of each row, and decimal commas",
    "time;n;p99 (ms, mean)\n9:00;1;2,5;",
    ["time", "n", "p99 (ms, mean)"],
    [2, "9:00", "1", "2,5", ""],
  ],
  ["a title with a stray quote", '"Shop" in May\n\na;b\n1;2', ["a", "b"], [4, "1", "2"]],
  ["a title on two lines", '"Shop,\nMay"\r\na,b\r,\n1,2', ["a", "b"], [5, "1", "2"]],
  ["a declared separator", '"sep=;"\na,b;c\n1,2;3', ["a,b", "c"], [3, "1,2", "3"]],
  ["another declared separator", 'sep=|\na|b\n1| "2|3"', ["a", "b"], [3, "1", "2|3"]],
  ["many comments", `${"# A, B\n".repeat(60)}a;b\n1;2`, ["a", "b"], [62, "1", "2"]],
  ["one column", "time\n9:00\n", ["time"], [2, "9:00"]],
])("reads %s", (_, text, ...expected) => {
  expect(read(text)).toEqual(expected);
});

it.each(["", "\n\n", "# A comment"])("finds no table in %j", (text) => {
  expect(read(text)).toEqual([[]]);
});

it.each([
  ['a,b\n"1\n2",3\n4,"five\n6,7\n', "a.csv:4: A cell starts with a quote"],
  ['a,b\n1,"Shop" is down\n2,"x"\n', "a.csv:2: A cell starts with a quote"],
  ['Title\na,b\n"1\n2",3\n4,5,6', "a.csv:5: This row has 3 cells"],
])("names the line of the mistake in %j", (text, message) => {
  expect(() => read(text)).toThrow(message);
});

it.each([",", ";", "\t"])("reads back random cells between %j, with their line numbers", (separator) => {
  let seed = 1;
  const pick = (items: readonly string[]): string => items[(seed = (seed * 48_271) % 2_147_483_647) % items.length]!;
  const createCell = (): string =>
    `a${Array.from({ length: 3 }, () => pick([",", ";", "\t", '"', "\n", " "])).join("")}z`;
  for (let run = 0; run < 200; run += 1) {
    const rows = Array.from({ length: 4 }, () => Array.from({ length: 3 }, createCell));
    const lines = rows.map((cells) => cells.map((cell) => `"${cell.replaceAll('"', '""')}"`).join(separator));
    const getLine = (index: number): number => lines.slice(0, index).join("\n").split("\n").length + 1;
    const expected = rows.map((cells, index) => (index === 0 ? cells : [getLine(index), ...cells]));
    expect(read(lines.join(pick(["\n", "\r\n", "\r"])))).toEqual(expected);
  }
});
