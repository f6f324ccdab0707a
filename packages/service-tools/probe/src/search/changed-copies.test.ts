import { expect, it } from "vitest";
import { createStep } from "../checks/runs.fixture.ts";
import { listChangedCopies } from "./changed-copies.ts";

const list = (path: string, body: string): string[] =>
  listChangedCopies(createStep(`PUT ${path}`, { body })).map(({ step }) => `${step.path} ${step.body}`.trim());

it("changes one value at a time, and keeps its format", () => {
  expect(list("/a/09", '{"at": "2026-05-01", "n1": [9, true], "id": "af"}')).toEqual([
    '/a/09 {"at": "2027-05-01", "n1": [9, true], "id": "af"}',
    '/a/10 {"at": "2026-05-01", "n1": [9, true], "id": "af"}',
    '/a/09 {"at": "2026-05-01", "n1": [10, true], "id": "af"}',
    '/b/09 {"at": "2026-05-01", "n1": [9, true], "id": "af"}',
    '/a/09 {"at": "2026-05-01", "n1": [9, false], "id": "af"}',
    '/a/09 {"at": "2026-05-01", "n1": [9, true], "id": "ae"}',
  ]);
});

it("changes forms and queries, but not references, escapes, or plain text", () => {
  expect(list("/{{a.response.body.id}}?n=1", "to=ann")).toEqual([
    "/{{a.response.body.id}}?n=1 to=ano",
    "/{{a.response.body.id}}?n=2 to=ann",
  ]);
  expect(list("/", String.raw`{"a":"{{a.response.body.id}}","b":"\n"}`)).toEqual([]);
  expect(list("/", "two words")).toEqual([]);
});
