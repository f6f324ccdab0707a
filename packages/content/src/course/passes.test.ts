import fc from "fast-check";
import { expect, it } from "vitest";
import { formatPassLink, getPassPrefix, parsePassLink } from "./passes.ts";
import { readStepResult } from "./step-result.ts";

it("gets any incident's name through a link", () => {
  const property = fc.property(fc.string({ minLength: 1, unit: "grapheme" }), (incident) => {
    const passes = [
      { incident, variation: "fault", day: "2027-01-05" },
      { incident: "redis-full", variation: "no-ttl", day: "undated" },
    ];
    const url = new URL(formatPassLink("https://example.org/handbook/tracks/on-call/", passes));
    expect([url.pathname, url.search, parsePassLink(url.hash)]).toEqual(["/handbook/tracks/on-call/", "", passes]);
  });
  fc.assert(property, { seed: 1, examples: [["a:b &c=#%/d"]] });
});

it.each([
  "",
  "redis-full=2027-01-05",
  "redis-full:no-ttl",
  "redis-full:no-ttl=2027-01-0",
  "redis-full:no-ttl=2027-02-30",
])("rejects the damaged link %j", (text) => {
  expect(parsePassLink(`#passed:${text}`)).toBe("damaged");
});

it("ignores other fragments", () => {
  expect(parsePassLink("#rehearse-redis-full")).toBeUndefined();
});

it("counts each of an incident's variations once, across its IDs, and ignores other incidents and invalid days", () => {
  const keys = { passPrefixes: ["pages/new", "pages/old"].map(getPassPrefix) };
  const work = new Map([
    ["fieldbook-pass:pages/newer:fault", "2027-03-01"],
    ["fieldbook-pass:pages/new:other", "<b>"],
  ]);
  expect(readStepResult(keys, work)).toBeUndefined();
  work.set("fieldbook-pass:pages/old:fault", "2027-01-05").set("fieldbook-pass:pages/new:fault", "undated");
  expect(readStepResult(keys, work)).toEqual({ state: "passed", day: "2027-01-05", variations: 1 });
});
