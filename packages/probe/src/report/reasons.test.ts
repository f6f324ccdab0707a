import { expect, it } from "vitest";
import { createStep } from "../checks/runs.fixture.ts";
import type { Result } from "../types.ts";
import { redactReasons } from "./reasons.ts";

const createResult = (text: string): Result => ({
  findings: [],
  coverage: [{ route: "POST /a", tables: [], rivals: [], tried: 0, total: 0, unknown: [text] }],
  unknown: [text],
  notes: [text],
});

it("hides a secret that the service repeats, and leaves case IDs alone", () => {
  const secrets = Object.entries({ "{{$dotenv KEY}}": "hunter2-0123456789", "{{$dotenv ID}}": "1" });
  expect(redactReasons(createResult("case 1.1: bad hunter2-0123"), [{ ...createStep("POST /a"), secrets }])).toEqual(
    createResult("case 1.1: bad {{$dotenv KEY}}"),
  );
});

it("hides the service's settings, even if they're cut off, and leaves advice alone", () => {
  const env = { USER: "billing-user", KEY: "billing-user:hunter2", MODE: "production", DSN: "$DATABASE_URL" };
  const advice = "Use $DATABASE_URL for billing-uploads in production.";
  expect(redactReasons(createResult(`${env.KEY} billing-user:hun... ${advice}`), [], env)).toEqual(
    createResult(`$KEY $KEY... ${advice}`),
  );
});

it("hides a setting that's escaped for JSON or a URL", () => {
  const env = { KEY: 'open "sesame" now' };
  const result = createResult(`${JSON.stringify(env.KEY)} ${encodeURIComponent(env.KEY)}`);
  expect(redactReasons(result, [], env)).toEqual(createResult('"$KEY" $KEY'));
});
