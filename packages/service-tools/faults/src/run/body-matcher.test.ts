import { keyedRandom } from "@fieldbook/kernel";
import { expect, it } from "vitest";
import { BodyMatcher } from "./body-matcher.ts";

const [sse, json] = ["text/event-stream", "application/json"];

it.each([
  [sse, "event: error\ndata: x\n\n", {}, "with an error event"],
  [sse, 'data: a\r\n\r\ndata: {"error":{}}', { contains: ["data: a"] }, "with an error event"],
  [sse, `data: event: error\n\nevent: errors\ndata: {"error":null}\n\n${" ".repeat(40)}`, {}, undefined],
  [sse, "event: error\n", { excludes: [] }, undefined],
  [json, '{"data":null,"errors":[{"message":"x"}]}', {}, "with GraphQL errors"],
  [json, '{"data":{"errors":[1]},"errors":[]}', {}, undefined],
  [json, '{"page":1,"errors":[1]}', {}, undefined],
  [json, '{"errors":[1]}', { status: 422 }, undefined],
  ["", `a ${"long ".repeat(20)}text`, { contains: ["text", "long ".repeat(20)] }, undefined],
  ["", "one", { contains: ["one", "two"] }, "without the expected text"],
  ["", "we're sorry", { excludes: ["sorry"] }, "with excluded text"],
])("%s %j with %j, however it's split: %s", (type, body, sample, problem) => {
  for (let seed = 1; seed <= 50; seed += 1) {
    const matcher = new BodyMatcher(sample, type);
    for (let from = 0; from < body.length;) {
      const to = from + 1 + Math.floor(seed * keyedRandom(seed).unit(0, from, 0));
      matcher.add(body.slice(from, to));
      from = to;
    }
    expect(matcher.findProblem(), `seed ${seed}`).toBe(problem);
  }
});
