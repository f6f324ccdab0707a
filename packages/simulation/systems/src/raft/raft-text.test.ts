import { expect, it } from "vitest";
import { describeMessage, describeState } from "./raft-text.ts";
import { appendEntriesReply, appendEntries, elect, noOp, startServer, write } from "./server.fixture.ts";

it("describes an entry's command, and its term if that differs from the leader's", () => {
  expect(describeMessage(appendEntries(2, [0, 0], []))).toBe("heartbeat of term 2");
  expect(describeMessage(appendEntries(2, [3, 1], [noOp(2)]))).toBe("entry 4 (no-op)");
  expect(describeMessage(appendEntries(2, [1, 1], [write(1, 27), noOp(2)]))).toBe(
    "entries 2–3 (write 27 of term 1, no-op)",
  );
});

it("a follower shows its vote until it hears from the leader", () => {
  const { state, receive, wait } = startServer();
  wait(50_000);
  receive("n2", { type: "request_vote", term: 2, lastIndex: 0, lastTerm: 0 });
  expect(describeState(state)).toBe("follower in term 2, 0 of 0 committed, voted for n2");
  receive("n2", appendEntries(2, [0, 0], [noOp(2)]));
  expect(describeState(state)).toBe("follower in term 2, 0 of 1 committed");
});

it("a server shows its membership after a change", () => {
  const server = startServer();
  elect(server);
  for (const peer of ["n2", "n3"]) server.receive(peer, appendEntriesReply(1, 1));
  expect(describeState(server.state)).toBe("leader in term 1, 1 of 1 committed");
  server.operator("remove-server", "n2");
  expect(describeState(server.state)).toBe("leader in term 1, 1 of 2 committed, members n1 n3 n4 n5");
});
