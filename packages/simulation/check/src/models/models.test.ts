import { describe, expect, test } from "vitest";
import { checkLinearizable } from "../linearizable.ts";
import { parseHistory } from "../testing/parse-history.ts";
import { models } from "./models.ts";
import type { ModelName } from "./models.ts";

const getVerdict = (model: ModelName, diagram: string): string =>
  checkLinearizable(parseHistory(diagram), models[model]).verdict;

test("each model has a name and lists its operations", () => {
  for (const [name, model] of Object.entries(models)) {
    expect(model.name).toBe(name);
    expect(model.title).not.toBe("");
    expect(model.describe).toMatch(/\.$/);
    expect(Object.keys(model.operations).length).toBeGreaterThan(1);
  }
});

describe("registers", () => {
  test("start as null", () => {
    expect(getVerdict("register", "0 read -> null 1..2")).toBe("holds");
    expect(getVerdict("register", "0 read -> 0 1..2")).toBe("violated");
  });

  test("treat each key as a separate register", () => {
    const history = "0 x: write 1 1..2\n0 y: read -> null 3..4";
    expect(getVerdict("register", history)).toBe("holds");
    expect(getVerdict("register", history.replace("y:", "x:"))).toBe("violated");
  });

  test("compare arrays item by item", () => {
    expect(getVerdict("register", "0 write 1 2 1..2\n0 read -> 1 3..4")).toBe("violated");
    const [write] = parseHistory("0 write 1 2 1..2");
    const read = { ...write!, f: "read", input: null, output: [1, 2], called: 3, returned: 4 };
    expect(checkLinearizable([write!, read], models.register).verdict).toBe("holds");
  });

  test("reject unknown operations with a clear error", () => {
    expect(() => getVerdict("register", "0 cas 1 2 1..2")).toThrow(
      'The register model supports read, write; the history has "cas".',
    );
    expect(() => getVerdict("cas-register", "0 push 1 1..2")).toThrow(
      'The cas-register model supports read, write, cas; the history has "push".',
    );
    expect(() => getVerdict("cas-register", "0 cas 1 1..2")).toThrow(
      "A cas takes a pair [expected, new]; its input is 1.",
    );
  });
});

describe("a compare-and-set", () => {
  test("that failed has no effect and reveals nothing about the value", () => {
    expect(getVerdict("cas-register", "0 write 1 1..2\n0 cas 1 2 3..4 failed\n0 read -> 1 5..6")).toBe("holds");
    expect(getVerdict("cas-register", "0 write 1 1..2\n0 cas 1 2 3..4 failed\n0 read -> 2 5..6")).toBe("violated");
  });

  test("that returned false shows that the value differed", () => {
    const history = parseHistory("0 write 1 1..2\n0 cas 1 2 3..4");
    const rejected = [history[0]!, { ...history[1]!, output: false }];
    expect(checkLinearizable(rejected, models["cas-register"]).verdict).toBe("violated");
  });

  test("that never returned may have happened, or may happen later", () => {
    const open = "0 write 1 1..2\n0 cas 1 2 3..\n1 read -> 1 4..5\n1 read -> 2 6..7";
    expect(getVerdict("cas-register", open)).toBe("holds");
    expect(getVerdict("cas-register", `${open}\n1 read -> 1 8..9`)).toBe("violated");
  });
});

describe("the key-value map", () => {
  test.each(["null", '""'])("an unwritten key may be read as null or as an empty string: %s", (label) => {
    const [get] = parseHistory("0 x: get -> null 1..2");
    const output = label === "null" ? null : "";
    expect(checkLinearizable([{ ...get!, output }], models.kv).verdict).toBe("holds");
  });

  test("appends to the current value", () => {
    expect(getVerdict("kv", "0 x: append a 1..2\n0 x: append b 3..4\n0 x: get -> ab 5..6")).toBe("holds");
    expect(getVerdict("kv", "0 x: append a 1..2\n0 x: append b 3..4\n0 x: get -> ba 5..6")).toBe("violated");
    expect(getVerdict("kv", "0 x: put a 1..2\n0 x: put b 3..4\n0 x: append c 5..6\n0 x: get -> bc 7..8")).toBe("holds");
    expect(getVerdict("kv", "0 x: put 7 1..2\n0 x: append a 3..4\n0 x: get -> 7a 5..6")).toBe("holds");
  });

  test("accepts read and write as aliases for get and put", () => {
    expect(getVerdict("kv", "0 x: write 1 1..2\n0 x: get -> 1 3..4\n0 x: cas 1 2 5..6\n0 x: read -> 2 7..8")).toBe(
      "holds",
    );
  });
});
