import { expect, it } from "vitest";
import { createRun, createStep, update } from "../checks/runs.fixture.ts";
import type { Row } from "../data/effects.ts";
import { listHeaderCopies } from "./changed-copies.ts";
import { listFieldCopies } from "./field-copies.ts";
import { listPeerCopies } from "./peer-copies.ts";

const users = ["ann", "bob", "eve"].map((name, index): Row => ["users", { id: index + 1, name, role: "admin" }]);

it("swaps two rows that a request names, in whichever columns", () => {
  const step = createStep("DELETE /admin/3", { headers: [["authorization", "Bearer ann"]] });
  expect(listPeerCopies(step, [], users)[0]!.step).toMatchObject({
    path: "/admin/1",
    headers: [["authorization", "Bearer eve"]],
  });
});

it("replaces the only row that a request names", () => {
  const step = createStep("POST /leave", { body: '{"bob":"bob"}' });
  expect(listPeerCopies(step, [], users).map((copy) => copy.step.body)).toEqual(['{"bob":"ann"}']);
});

it("swaps references to two requests on one route", () => {
  const earlier = ["a", "b"].map((name) => createStep("POST /users", { name }));
  const step = createStep("DELETE /{{b.response.body.id}}", { body: "{{a.response.body.token}}" });
  expect(listPeerCopies(step, earlier, [])).toMatchObject([
    { step: { path: "/{{a.response.body.id}}", body: "{{b.response.body.token}}" } },
  ]);
});

it("sets another field of the same record", () => {
  const step = createStep("PATCH /users", { body: '{"id":1,"firstName":"Bo"}' });
  const run = createRun(
    update("users", { id: 1, team: 1, first_name: "Al", is_admin: false }, { first_name: "Bo" }),
    200,
  );
  const copies = listFieldCopies(step, run, ["team", "id"]);
  expect([run.effect, update("users", {}, { is_admin: true })].map(copies[0]!.isApplied!)).toEqual([false, true]);
  expect(copies.map((copy) => copy.step.body)).toEqual(['{"id":1,"isAdmin":true}', '{"id":1,"firstNamf":"Bp"}']);
});

it("changes a header without printing its value", () => {
  const headers = Object.entries({ accept: "a", authorization: "a", "idempotency-key": "k1" });
  expect(listHeaderCopies(createStep("POST /a", { headers }))).toMatchObject([
    { value: "another idempotency-key", step: { headers: headers.with(2, ["idempotency-key", "k2"]) } },
  ]);
});

it.each([
  ["rows", update("attributes", { name: "stage", value: "new" }, { value: "won" }), { name: "city", value: "Oslp" }],
  ["text", update("contacts", { data: '{"stage":"new"}' }, { data: '{"stage":"won"}' }), { data: '{"city":"Oslp"}' }],
])("takes field names from other messages, if the fields are stored as %s", (_name, effect, stored) => {
  const step = createStep("PATCH /contacts/1", { body: '{"stage":"won"}' });
  const bodies = [{ password: "a" }, { contact: { id: 1, city: "Oslo", stage: "new" } }];
  const [copy] = listFieldCopies(step, createRun(effect, 204), ["id"], bodies);
  expect(copy!.step.body).toBe('{"city":"Oslp"}');
  expect([effect, update("a", {}, stored)].map(copy!.isApplied!)).toEqual([false, true]);
});
