import { expect, it } from "vitest";
import { parseRequests } from "../requests/requests-file.ts";
import { checkNoOp } from "./no-op-write.ts";

const check = (comment: string, status: number, body: unknown) =>
  checkNoOp(parseRequests(`${comment}\nPUT /a`, "a.http")[0]!, { status, body });

it.each([
  ["# @no-op 204", 204, ""],
  ['# @no-op 200 "name": "Ann Lee"', 200, { id: 7, name: "Ann Lee" }],
  ['// @no-op 200 {"updated":0} ', 200, { updated: 0 }],
  ["# @no-op 200 Order #1 is paid", 200, "<p>Order #1\nis paid</p>"],
])("gives a verdict for %s with %i %j", (comment, status, body) => {
  expect(check(comment, status, body)).toEqual([]);
});

it.each([
  ["", 204, "", "declare its response"],
  ["", 200, { ignored: true }, "declare its response"],
  ["# @no-op", 200, "", "a.http:2 needs a 2xx status"],
  ["# @no-op 302", 302, "", "needs a 2xx status"],
  ["# @no-op 204", 200, "", "doesn't match"],
  ["# @no-op 200", 200, "<form>Sign in</form>", "doesn't match"],
  ["# @no-op 200 No changes", 200, { message: "No such user" }, "doesn't match"],
])("has no verdict for %j with %i %j", (comment, status, body, reason) => {
  expect(check(comment, status, body)).toEqual([expect.stringContaining(reason)]);
});

it("only applies to the next request, which stays a write", () => {
  const [first, second] = parseRequests("# @no-op 204\nPUT /a\n###\nPUT /a", "a.http");
  expect(first).toMatchObject({ role: "write", noOp: "204" });
  expect(second).not.toHaveProperty("noOp");
});
