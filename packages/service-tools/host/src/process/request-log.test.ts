import { expect, test } from "vitest";
import type { AnyBody } from "../workload.ts";
import { RequestLog } from "./request-log.ts";

/** Sends request 1, records the given responses, and returns the failure explanation followed by the warnings. */
const explain = (isBusy: boolean, ...sent: readonly AnyBody[]): readonly unknown[] => {
  const requests = new RequestLog();
  requests.recordRequest("c1", "n1", { type: "echo", msg_id: 1 });
  const warnings = sent.map((body) => requests.recordResponse("n1", "c1", body));
  return [requests.failures(() => isBusy).get("echo")?.message, ...warnings];
};

const reply = (id?: unknown): AnyBody => ({ type: "echo_ok", in_reply_to: id }) as AnyBody;

test("explains why a request failed", () => {
  expect(explain(false)).toEqual(["n1 didn't respond. Check that it flushes stdout after each line."]);
  expect(explain(true)).toEqual(["n1 was still busy when the test ended. Look for an infinite loop."]);
  expect(explain(false, { type: "error", in_reply_to: 1, code: 10, text: "not supported" })).toEqual([
    'n1 returned the error “{"code":10,"text":"not supported"}”.',
    undefined,
  ]);
  const unknownIdWarning = 'n1 sent c1 “echo_ok” with “"in_reply_to": 7”, but c1 sent no request with that “msg_id”.';
  expect(explain(false, reply(7))).toEqual([unknownIdWarning, unknownIdWarning]);
  const missingIdWarning = "n1 sent c1 “echo_ok” without “in_reply_to”. Set it to the request's “msg_id”.";
  expect(explain(true, reply())).toEqual([missingIdWarning, missingIdWarning]);
});

test("shows the ignored request if the node responded to others", () => {
  const requests = new RequestLog();
  requests.recordRequest("c1", "n1", { type: "send", msg_id: 1 });
  requests.recordRequest("c1", "n1", { type: "poll", msg_id: 2, offsets: { 3: 0 } });
  requests.recordResponse("n1", "c1", reply(1));
  const message = 'n1 responded to other requests, but not “{"type":"poll","msg_id":2,"offsets":{"3":0}}”.';
  expect([...requests.failures(() => false)]).toEqual([["poll", { node: "n1", message }]]);
});

test("warns about a duplicate response", () => {
  const duplicateWarning = "n1 responded to c1 twice. The second response, “echo_ok”, was ignored.";
  expect(explain(false, reply(1), reply(1))).toEqual([undefined, undefined, duplicateWarning]);
});

test("counts the requests at the end that a node didn't respond to", () => {
  const requests = new RequestLog();
  for (const id of [1, 2, 3, 4]) requests.recordRequest("c1", "n1", { type: "echo", msg_id: id });
  requests.recordRequest("c2", "n2", { type: "echo", msg_id: 1 });
  requests.recordResponse("n1", "c1", reply(2));
  requests.recordResponse("n2", "c2", reply(1));
  expect([...requests.unresponsive]).toEqual([["n1", 2]]);
});
