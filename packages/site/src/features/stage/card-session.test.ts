import { afterEach, expect, it, vi } from "vitest";
import { createMemoryStorage, readAll } from "../../shared/memory-storage.fixture.ts";
import { getCardSolvedKey, getMovesKey } from "./card-link.ts";
import { CardSession } from "./card-session.ts";
import type { Moves } from "./card.ts";

afterEach(() => void vi.unstubAllGlobals().useRealTimers());

it.each([
  ["mine", "mine"],
  ["a~b", "a~b"],
  ["a", "a~b~c"],
  [undefined, null],
])("keeps changes to a link's moves across a reload, without losing the reader's own (%s)", (own, stored) => {
  const location = { href: "https://example.org/?moves.p=a&moves.q=z" };
  const history = { replaceState: (_state: unknown, _title: string, href: string) => (location.href = href) };
  const localStorage = createMemoryStorage(own === undefined ? {} : { [getMovesKey("p")]: own });
  for (const [name, value] of Object.entries({ location, history, localStorage, dispatchEvent: () => true }))
    vi.stubGlobal(name, value);
  vi.useFakeTimers();
  const session = new CardSession("p", location.href);
  for (const move of ["b", "c"]) session.add(move);
  vi.runAllTimers();
  expect(localStorage.getItem(getMovesKey("p"))).toBe(stored);
  expect(["p", "q"].map((id) => new CardSession(id, location.href).moves)).toEqual([["a", "b", "c"], ["z"]]);
});

const page = "https://example.org/";

function stubBrowser(entries: Readonly<Record<string, string>>): Storage {
  const localStorage = createMemoryStorage(entries);
  vi.stubGlobal("localStorage", localStorage)
    .stubGlobal("dispatchEvent", () => true)
    .useFakeTimers();
  return localStorage;
}

const findProblem = ([start]: Moves) => (start === undefined ? undefined : { id: `problem-${start}`, start: [start] });

it("keeps each problem's moves, including those that were only stored for the card", () => {
  stubBrowser({ [getMovesKey("p")]: "1~a~b" });
  const open = (query: string) => new CardSession("p", page + query, findProblem);
  expect(open("?resume.p=1").moves).toEqual(["1", "a", "b"]);
  open("?resume.p=2").add("c");
  expect(["?resume.p=1", "?resume.p=2", "", "?moves.p=1"].map((query) => open(query).moves)).toEqual([
    ["1", "a", "b"],
    ["2", "c"],
    ["2", "c"],
    ["1"],
  ]);
});

it("keeps the reader's result when they finish someone else's link", () => {
  const own = { [getCardSolvedKey("p")]: "mine" };
  const storage = stubBrowser(own);
  const session = new CardSession("p", `${page}?moves.p=a`);
  expect(session.isBorrowed).toBe(true);
  session.add("b");
  session.markSolved({ id: "p", value: "a~b" });
  expect(readAll(storage)).toEqual(own);
});

it.each([undefined, findProblem])("stores nothing when a new reader makes a link's winning move (%#)", (find) => {
  const storage = stubBrowser({});
  const session = new CardSession("p", `${page}?moves.p=1~a~b`, find);
  session.undo();
  session.add("b");
  session.markSolved({ id: "problem-1", value: "2" });
  expect([session.isBorrowed, session.wasSolved, readAll(storage)]).toEqual([true, false, {}]);
});

it("gives no credit for a link's moves that Undo brings back after Start over, and forgets them on a reload", () => {
  const storage = stubBrowser({});
  const session = new CardSession("p", `${page}?moves.p=1~a`, findProblem);
  session.replace(["1"]);
  const own = readAll(storage);
  expect(JSON.stringify(own)).not.toContain("1~a");
  session.undo();
  session.add("b");
  session.markSolved();
  expect([session.moves, session.wasSolved, readAll(storage)]).toEqual([["1", "a", "b"], false, own]);
});

it.each([
  ["", undefined],
  ["1", findProblem],
])("credits a run from a challenge's link, which has no moves after %j", (start, find) => {
  const storage = stubBrowser({});
  const session = new CardSession("p", `${page}?moves.p=${start}`, find);
  session.add("a");
  session.markSolved();
  expect([session.isBorrowed, storage.getItem(getCardSolvedKey("p"))]).toEqual([false, "1"]);
});

it("remembers Show me after a reload, and can still undo it", () => {
  stubBrowser({ [getMovesKey("p")]: "mine" });
  new CardSession("p", page).replace(["answer"], true);
  const session = new CardSession("p", page);
  expect(session.isBorrowed).toBe(true);
  session.undo();
  expect([session.moves, session.isBorrowed]).toEqual([["mine"], false]);
});

it("credits the reader for solving a link's puzzle from the start with the same moves", () => {
  stubBrowser({});
  const session = new CardSession("p", `${page}?moves.p=a`);
  session.replace([]);
  session.add("a");
  session.markSolved();
  expect(session.isBorrowed).toBe(false);
});

it("credits the reader for the next incident that they solve after Show me", () => {
  stubBrowser({});
  const session = new CardSession("p", page);
  session.replace(["answer"], true);
  session.add("look");
  expect(session.isBorrowed).toBe(true);
  for (const move of ["next", "fix"]) session.add(move);
  session.markSolved();
  expect([session.isBorrowed, new CardSession("p", page).isBorrowed]).toEqual([false, false]);
});
