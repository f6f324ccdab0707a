import { describe, expect, it } from "vitest";
import { toOtlpJson } from "./otlp-json.ts";
import { assertValidOtlp } from "./testing/otlp-schema.ts";
import { simulateKeyValue, simulateRegister } from "./testing/recorded-runs.ts";

const text = toOtlpJson(simulateKeyValue(1, { record: true, causes: true }));

describe("the official OpenTelemetry schema", () => {
  it("parses every export, and round-trips it through Protobuf", () => {
    for (const run of [simulateKeyValue(1), simulateKeyValue(2), simulateRegister(3, true)]) {
      expect(() => assertValidOtlp(toOtlpJson(run))).not.toThrow();
    }
    expect(() => assertValidOtlp(text)).not.toThrow();
  });

  const corruptions: Readonly<Record<string, (json: string) => string>> = {
    "an unknown field": (json) => json.replace('"startTimeUnixNano"', '"startTime"'),
    "an enum name instead of a number": (json) => json.replace('"kind":3', '"kind":"SPAN_KIND_CLIENT"'),
    "a non-integer time": (json) => json.replace(/"endTimeUnixNano":"\d+"/, '"endTimeUnixNano":"soon"'),
    "a time as a number": (json) => json.replace(/"endTimeUnixNano":"(\d+)"/, '"endTimeUnixNano":$1'),
    "an ID that's too short": (json) => json.replace(/("spanId":"\w+)\w"/, '$1"'),
    "an all-zero ID": (json) => json.replace(/"traceId":"\w+"/, `"traceId":"${"0".repeat(32)}"`),
    "a string instead of a list": (json) => json.replace(/"events":\[.*?\]/, '"events":"none"'),
    "an attribute without its type": (json) => json.replace(/\{"stringValue":("n1")\}/, "$1"),
  };
  for (const [label, corrupt] of Object.entries(corruptions)) {
    it(`rejects ${label}`, () => {
      expect(corrupt(text)).not.toBe(text);
      expect(() => assertValidOtlp(corrupt(text))).toThrow();
    });
  }
});
