import fc from "fast-check";
import { expect, it } from "vitest";
import { isWeakMatch, SectionSearch } from "./index.ts";

const errors = {
  clients: "sorry, too many clients already",
  "read-only": "cannot execute <statement> in a read-only transaction",
  disk: 'could not extend file "<file>": No space left on device',
  pool: "Connection is not available, request timed out after <n>ms",
  timeout: "request timed out",
  lock: "canceling statement due to lock timeout",
  replica: "You can't write against a read only replica",
};
const index = SectionSearch.fromEntries(
  Object.entries(errors).flatMap(([name, error]) => [
    // By words alone, this section would win.
    { id: `lessons/${name}`, title: "", heading: error, text: `${error} orders ERROR FATAL` },
    { id: `a/b#${name}`, title: "", heading: "What now?", text: "Wait.", lead: "Wait.", errors: [error] },
  ]),
);
const listExplained = (query: string): string[] => index.search(query).flatMap(({ error }) => error ?? []);

it("puts an error's answer first, however the error is pasted", () => {
  const value = fc.oneof(
    fc.nat().map(String),
    fc.uuid(),
    fc.ipV4(),
    fc.constantFrom("orders", "db-2.internal", "base/16384/2619.1", "SELECT FOR UPDATE"),
  );
  const noise = fc.array(
    fc.oneof(
      value,
      fc.date({ noInvalidDate: true }).map((date) => date.toISOString()),
      fc.constantFrom(
        "FATAL:",
        "[error]",
        'table="orders"',
        '"GET / HTTP/1.1"',
        '"',
        "at Pool.get(pool.js:7)\n".repeat(60),
      ),
    ),
    { maxLength: 5 },
  );
  const wrap = fc.constantFrom<(text: string) => string>(
    (text) => text,
    (text) => `"${text}"`,
    (text) => `Why “${text.replaceAll("'", "’")}”?`,
    (text) => text.toUpperCase().replaceAll('"', ""),
    (text) => text.replaceAll(" ", "\r\n  "),
    (text) => JSON.stringify({ message: `failed\n${text}` }),
  );
  const paste = fc.record({
    listed: fc.constantFrom(...Object.entries(errors)),
    value,
    before: noise,
    after: noise,
    wrap,
  });
  fc.assert(
    fc.property(paste, ({ listed: [name, error], ...parts }) => {
      const message = error.replace("<n>", "30001").replace(/<\w+>/, parts.value);
      const hits = index.search([...parts.before, parts.wrap(message), ...parts.after].join(" "));
      expect(hits[0]).toMatchObject({ entry: { id: `a/b#${name}` }, error });
      expect([isWeakMatch(hits), hits[0]!.lacksPhrase]).toEqual([false, undefined]);
      expect(new Set(hits.map(({ entry }) => entry)).size).toBe(hits.length);
    }),
    { seed: 1, numRuns: 300 },
  );
});

it("recognizes a message that's cut off", () => {
  expect(listExplained("FATAL: sorry, too many clients")).toEqual([errors.clients]);
});

it.each([
  "canceling statement due to user request",
  'could not extend file "base/1": Permission denied',
  "too many clients, sorry",
  "cannot execute",
  `cannot execute ${"a job ".repeat(50)} in a read-only transaction`,
])("doesn't claim to explain %j", (query) => expect(listExplained(query)).toEqual([]));

it("ranks an unlisted message as if it had no timestamp, address, or quoted name", () => {
  const expected = index.search("wait for table orders");
  expect(expected.some(({ entry }) => !entry.text.includes("orders"))).toBe(true);
  expect(index.search('2026-01-02T03:04:05.678Z 10.0.0.7:5432 wait for table "orders"')).toEqual(expected);
});

it("never matches a message that has only variable parts", () => {
  const entry = { id: "a/b", title: "", heading: "", text: "", errors: ["<anything>"] };
  expect(SectionSearch.fromEntries([entry]).search("anything")).toEqual([]);
});

it.each(["0.0.0.0", '"0.0.0.0"', "2024-07-19"])("finds %s when it's the whole query", (query) => {
  const entry = { id: "a/b", title: "Ports", heading: "Ports", text: "It has listened on 0.0.0.0 since 2024-07-19." };
  expect(SectionSearch.fromEntries([entry]).search(query)).toMatchObject([{ entry }]);
});
