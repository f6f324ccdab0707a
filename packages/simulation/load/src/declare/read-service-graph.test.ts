import { describe, expect, it } from "vitest";
import { DeclarationError } from "./declaration-error.ts";
import { readServiceGraph } from "./read-service-graph.ts";

const shop = `
name: Shop
duration: 10 min
sources:
  shoppers:
    arrivals: poisson 120/s
    calls: shop
services:
  shop:
    instances: 2
    concurrency: 8
    steps:
      - work: exponential 8 ms
      - call: database
  database:
    instances: 1
    concurrency: 16
    steps: [{ work: 4 ms }]
`;

/** Returns the file with one string replaced and asserts that the string was there. */
function editShop(from: string, to: string): string {
  expect(shop).toContain(from);
  return shop.replace(from, to);
}

/** Returns a file's problems, one per line, without the file name. */
function listProblems(text: string): string[] {
  try {
    readServiceGraph(text, "shop.yaml");
    return [];
  } catch (error) {
    expect(error).toBeInstanceOf(DeclarationError);
    return (error as DeclarationError).problems.map(
      ({ line, column, path, message, hint }) => `${line}:${column} ${path}: ${message} ${hint}`,
    );
  }
}

describe("a service graph in YAML", () => {
  it.each([
    ["True", true],
    ["TRUE", true],
    ["False", false],
    ["FALSE", false],
  ])("reads %s as a boolean", (spelling, holdsServer) => {
    const graph = readServiceGraph(editShop("instances: 2", `holdsServer: ${spelling}\n    instances: 2`), "shop.yaml");
    expect(graph.services["shop"]).toMatchObject({ holdsServer });
  });

  it.each(["Null", "NULL"])("reads %s as null", (spelling) => {
    expect(listProblems(editShop("poisson 120/s", spelling))).toEqual(listProblems(editShop("poisson 120/s", "null")));
  });

  it("converts units to microseconds, per-second rates, and fractions", () => {
    const graph = readServiceGraph(shop, "shop.yaml");
    expect(graph).toEqual({
      name: "Shop",
      duration: 600_000_000,
      sources: { shoppers: { arrivals: { kind: "poisson", rate: 120 }, calls: { to: "shop" } } },
      services: {
        shop: {
          instances: 2,
          concurrency: 8,
          steps: [
            { kind: "work", time: { kind: "exponential", mean: 8_000 } },
            { kind: "call", call: { to: "database" } },
          ],
        },
        database: {
          instances: 1,
          concurrency: 16,
          steps: [{ kind: "work", time: { kind: "constant", value: 4_000 } }],
        },
      },
    });
  });

  it("parses the long form, the kind-as-key form, and the one-line form the same way", () => {
    const long = editShop(
      "- work: exponential 8 ms\n      - call: database",
      `- kind: work
        time: { kind: exponential, mean: 8 ms }
      - kind: call
        call: { to: database }`,
    );
    const keyed = editShop("work: exponential 8 ms", "work: { exponential: { mean: 8 ms } }");
    expect(readServiceGraph(long, "")).toEqual(readServiceGraph(shop, ""));
    expect(readServiceGraph(keyed, "")).toEqual(readServiceGraph(shop, ""));
  });

  it("follows anchors and merge keys, with a map's own keys taking precedence", () => {
    const text = shop
      .replace(
        "  shop:\n    instances: 2\n    concurrency: 8",
        "  shop: &defaults\n    instances: 2\n    concurrency: 8",
      )
      .replace("  database:\n    instances: 1\n", "  database:\n    <<: *defaults\n    instances: 1\n");
    const { services } = readServiceGraph(text.replace("    concurrency: 16\n", ""), "shop.yaml");
    expect(services["database"]).toMatchObject({ instances: 1, concurrency: 8 });
    expect(services["database"]?.steps).toHaveLength(1);
  });

  it("accepts a duration as an incident's end, and no end for an instantaneous one", () => {
    const text = `${shop}incidents:
  - { slow: database, factor: 5, at: 2 min, for: 30 s }
  - { cache-flush: database, at: 3 min }
`;
    expect(readServiceGraph(text, "shop.yaml").incidents).toEqual([
      { kind: "slow", service: "database", factor: 5, at: 120_000_000, until: 150_000_000 },
      { kind: "cache-flush", service: "database", at: 180_000_000, until: 180_000_000 },
    ]);
  });

  it("names the file, line, and column in errors", () => {
    const text = editShop("poisson 120/s", "poisson 120");
    expect(() => readServiceGraph(text, "shop.yaml")).toThrow(
      'shop.yaml:6:23: sources.shoppers.arrivals.rate: "120" has no unit; expected a positive rate such as 40/s. Use 120/s.',
    );
  });

  it("reports every error, in file order", () => {
    const text = shop
      .replace("duration: 10 min", "duration: 10")
      .replace("calls: shop", "calls: shpo")
      .replace("instances: 2", "instances: 2\n    instances: 3")
      .replace("concurrency: 16", "concurency: 16");
    expect(listProblems(text)).toEqual([
      '3:11 duration: "10" has no unit. Use 10 ms, 10 s, or 10 min.',
      `7:12 sources.shoppers.calls.to: There's no service "shpo". Use shop.`,
      "11:5 : The key instances is used twice; it's already on line 10. Remove one of them.",
      '18:5 services.database.concurency: A service has an unknown key "concurency". Use concurrency.',
    ]);
  });
});

describe("an error is reported with its location and fix:", () => {
  it.each([
    ["a negative duration", "10 min", "-10 min", '3:11 duration: "-10 min" is negative. Use 10 min.'],
    ["a fraction of a microsecond", "4 ms", "1.5 us", "is more precise than a microsecond"],
    ["an 11-year duration", "10 min", "4015 d", "is longer than ten years"],
    ["a spelled-out unit", "10 min", "10 minutes", `"minutes" isn't a valid time unit. Use 10 min.`],
    ["a word as a duration", "10 min", "long", `"long" isn't a duration.`],
    ["a decimal comma", "10 min", "1,5 h", '"1,5" has a comma. Use 1.5'],
    ["a leading zero", "instances: 2", "instances: 010", "Use 10."],
    ["a hexadecimal number", "instances: 2", "instances: 0x10", "isn't decimal"],
    ["grouped digits", "instances: 2", "instances: 1_000", "Use 1000."],
    ["thousands with a comma", "120/s", "1,200/s", '"1,200" has a comma. Use 1200/s.'],
    ["thousands with a space", "120/s", "1 200 000/min", "Use 1200000/min."],
    ["thousands and decimals", "10 min", "1.234,5 s", "Use 1234.5 s."],
    ["an exponent", "instances: 2", "instances: 1e3", "has an exponent"],
    ["a fractional instance count", "instances: 2", "instances: 2.4", "2.4 isn't an integer"],
    ["zero instances", "instances: 2", "instances: 0", "0 is out of range; expected an integer from 1 to 100000."],
    ["a fraction above one", "instances: 2", "errorShare: 5\n    instances: 2", "Use 5% for a percentage"],
    ["a percentage above 100%", "instances: 2", "errorShare: 101 %\n    instances: 2", "Use at most 100%."],
    ["a negative percentage", "instances: 2", "errorShare: -1 %\n    instances: 2", "is negative"],
    ["yes for true", "instances: 2", "holdsServer: yes\n    instances: 2", "Use true."],
    ["off for false", "instances: 2", "holdsServer: off\n    instances: 2", "Use false."],
    ["a rate with no unit", "120/s", "120", "Use 120/s."],
    ["a per-month rate", "120/s", "120/month", "Use 120/s, 120/min, 120/h, or 120/d."],
    ["an unknown arrival process", "poisson 120/s", "possion 120/s", "For example, write poisson 40/s."],
    ["an unknown policy", "instances: 2", "queue: { order: lifoo }\n    instances: 2", "For example, write lifo."],
    ["an incomplete distribution", "exponential 8 ms", "uniform 5 ms", "For example, write uniform 5 ms to 10 ms."],
    ["a step with no kind", "- work: exponential 8 ms", "- time: 8 ms", "A step needs a kind."],
    ["a step with two kinds", "- call: database", "- call: database\n        work: 1 ms", "two kinds, call and work"],
    ["an unknown kind", "- work: exponential 8 ms", "- { kind: wrk, time: 8 ms }", "Use work."],
    ["an unknown service", "- call: database", "- call: datbase", "Use database."],
    ["a key in the wrong case style", "instances: 2", "holds-server: false\n    instances: 2", "Use holdsServer."],
    ["a missing key", "    instances: 2\n", "", 'A service is missing the key "instances": number of instances.'],
    ["a key with no value", "poisson 120/s", "", "Expected an arrival process; got nothing."],
    ["a list instead of a map", "calls: shop", "calls: [shop]", "Expected a call, a map; got a list."],
    ["no steps", "[{ work: 4 ms }]", "[]", "The service has no steps. Add steps, or requests with their steps."],
    ["a name with a space", "  database:", "  data base:", `"data base" isn't a valid name.`],
    ["a name from Object.prototype", "  database:", "  constructor:", '"constructor" is a reserved name.'],
    [
      "a key from Object.prototype",
      "instances: 2",
      "toString: 1\n    instances: 2",
      'A service has an unknown key "toString".',
    ],
    ["a comma in braces", "calls: shop", "calls: { to: shop, timeout: 1,5 s }", "use a period for decimals"],
    ["a tab", "    calls: shop", "\tcalls: shop", "YAML doesn't allow tabs here."],
    ["two colons", "name: Shop", "name: Shop: new", "A second colon makes this line two keys."],
    ["an unclosed bracket", "[{ work: 4 ms }]", "[{ work: 4 ms }", "close an open bracket"],
    ["an alias with no anchor", "calls: shop", "calls: *shop", "Unknown anchor"],
    ["a tag", "calls: shop", "calls: !secret shop", "The tag !secret isn't supported."],
    ["a second document", "services:", "---\nservices:", "A second document starts here."],
  ])("%s", (_, from, to, message) => {
    expect(listProblems(editShop(from, to)).join("\n")).toContain(message);
  });

  it("a file that isn't a graph", () => {
    expect(listProblems("")).toEqual([expect.stringContaining("Expected a service graph, a map; got nothing.")]);
    expect(listProblems("- name: Shop")).toEqual([expect.stringContaining("got a list")]);
  });

  it("an incident whose end is given twice or not at all", () => {
    const withTwoEnds = `${shop}incidents: [{ slow: shop, factor: 2, at: 1 s, for: 1 s, until: 2 s }]\n`;
    const withNoEnd = `${shop}incidents: [{ slow: shop, factor: 2, at: 1 s }]\n`;
    expect(listProblems(withTwoEnds)).toEqual([expect.stringContaining("Both `until` and `for` are set.")]);
    expect(listProblems(withNoEnd)).toEqual([expect.stringContaining('is missing the key "until"')]);
  });
});

describe("a malicious file fails fast:", () => {
  it("nested anchors", () => {
    const levels = ["a: &a0 [x, x, x, x, x, x, x, x, x]"];
    for (let level = 1; level < 12; level += 1) {
      const alias = `*a${level - 1}`;
      levels.push(`a${level}: &a${level} [${Array.from({ length: 9 }, () => alias).join(", ")}]`);
    }
    expect(listProblems(levels.join("\n")).join("")).toContain("more than 100000 values");
  });

  it("a recursive anchor", () => {
    expect(listProblems("name: &a [*a]").join("")).toContain("contains itself");
  });

  it("deeply nested brackets", () => {
    expect(listProblems("[".repeat(50_000)).length).toBeGreaterThan(0);
    for (const depth of [300, 20_000])
      expect(listProblems("[".repeat(depth) + "]".repeat(depth)).join("")).toContain("too deeply: the limit is 60");
  });

  it("a very long file", () => {
    expect(listProblems(" ".repeat(1_000_001)).join("")).toContain("the limit is 1000000");
  });

  it("a string that matches a short form in many ways", () => {
    const text = `uniform ${"1 ms to ".repeat(20_000)}`;
    expect(listProblems(editShop("exponential 8 ms", text)).length).toBe(1);
  });
});
