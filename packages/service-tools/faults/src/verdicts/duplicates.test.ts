import { expect, it } from "vitest";
import type { CallRecord } from "../records.ts";
import { describeKey } from "../run/describe-call.ts";
import { checkDuplicates } from "./duplicates.ts";

it.each([
  ['{"request_id":"a"}', undefined, "unknown"],
  ['{"client_token":"a"}', undefined, "unknown"],
  ['{"request_id":"a"}', "request_id", "passed"],
  ['{"request_id":"a"}', "Idempotency-Key", "failed"],
  ['{"client_token":"a","idempotency_key":"b"}', undefined, "passed"],
])("resending %s with idempotencyKey %s is %s", (body, keyName, result) => {
  const key = describeKey({}, "/charges", Buffer.from(body), keyName);
  const call = { name: "POST /charges", connection: 1, start: 0, outcome: "open", ...key } satisfies CallRecord;
  expect(checkDuplicates("lost-reply", "When the response is lost", [call, call]).result).toBe(result);
});
