import { expect, it } from "vitest";
import { judgeText } from "../verdicts/judge-text.ts";

const write = (variable: number, version: number): object => ({ Write: { variable, version } });
const read = (variable: number, version: number | null): object => ({ Read: { variable, version } });

/** One transaction writes two keys. Another sees the first write, and sees the second only if `isAtomic`. */
function serializeInEveryFormat(isAtomic: boolean): readonly string[] {
  const sessions = [
    [{ events: [write(7, 1), write(8, 2)], committed: true }],
    [],
    [{ committed: true, events: [read(7, 1), read(8, isAtomic ? 2 : null)] }],
  ];
  return [
    `w(7,1,0,0)\nr(7,1,1,1)\nw(8,2,0,0)\nr(8,${isAtomic ? 2 : 0},1,1)\n`,
    `\uFEFFw(7, 1, 0, 0)\r\nw(8, 2, 0, 0)\r\n\r\nr(7, 1, 1, 1)\r\nr(8, ${isAtomic ? 2 : 0}, 1, 1)`,
    JSON.stringify(sessions),
    JSON.stringify({ params: { id: 0 }, info: "generated", data: sessions }, null, 2),
    `// writer\n[x:=1 y:=2]\n---\n[x==1 y==${isAtomic ? 2 : "?"}]\n`,
  ];
}

it.each([true, false])("gives the same verdict in every format (atomic: %s)", (isAtomic) => {
  for (const text of serializeInEveryFormat(isAtomic)) {
    const { model, verdict, recorded } = judgeText(text, { consistency: "read-atomic" });
    expect([model, recorded.history.length, verdict.verdict], text).toEqual([
      "rw-register",
      2,
      isAtomic ? "holds" : "violated",
    ]);
  }
});

it("uses session order and makes no claim about real time", () => {
  expect(judgeText("[x:=1] [x==?]")).toMatchObject({
    consistency: "strong-session-serializable",
    verdict: { verdict: "violated" },
  });
  const twoSessions = "[x:=1]\n---\n[x==?]";
  expect(judgeText(twoSessions).transactions?.strongest).toEqual(["strong-session-serializable"]);
  expect(judgeText(twoSessions, { consistency: "strict-serializable" }).verdict).toMatchObject({
    verdict: "unknown",
    message: expect.stringContaining("doesn't say when transactions began") as string,
  });
});

it.each(["[x:=1]!\n---\n[x==1]", "w(1,1,0,-1)\nr(1,1,1,0)"])("finds the aborted read in %j", (text) => {
  expect(judgeText(text).transactions?.anomalies).toMatchObject([{ name: "G1a" }]);
});

it.each([
  ["w(1,1,0,0)\nr(1,1,0)", "Line 2: expected r(key,value,session,transaction)"],
  ["w(1,1,0,0)\nr(1,1,1,0)", "Line 2: transaction 0 is already in session 0"],
  ["w(1,0,0,0)", "Line 1: every key starts at 0"],
  ["[x:=1]\n[x=1]", 'Line 2: expected x:=1, x==1, or x==?; got "x=1"'],
  ["[x:=1]\n[x==1", "Line 2: expected a transaction"],
  ['[[{"events": [{"Delete": {"variable": 1}}], "committed": true}]]', "expected an event such as"],
  ['[[{"events": []}]]', "expected a transaction such as"],
])("rejects %j", (text, message) => {
  expect(() => judgeText(text)).toThrow(message);
});

it.each([
  ["[a==0 b:=1]\n---\n[a==? b==1]", "holds"],
  ["[a:=4]\n[a==0]", "violated"],
  ["[a:=4]\n[a:=0]\n[a==0]", "holds"],
  ["[a:=0]!\n---\n[a==0]", "violated"],
])("reads dbcop's version 0 as the initial state, unless it's written: %j", (text, expected) => {
  expect(judgeText(text, {}).verdict.verdict).toBe(expected);
});
