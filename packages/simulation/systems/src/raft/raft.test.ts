import { searchSeeds } from "@fieldbook/engine";
import { describe, expect, it } from "vitest";
import { termAt } from "./raft-log.ts";
import { raftSystem } from "./raft-bugs.ts";
import { correctSystem } from "./raft.ts";
import { appendEntriesReply, appendEntries, elect, noOp, startServer, write } from "./server.fixture.ts";

const listTerms = (entries: readonly { readonly term: number }[]): number[] => entries.map(({ term }) => term);
const { electionTimeout, heartbeat, snapshotEvery } = correctSystem.config;

/** A follower with these log entries that hasn't heard from a leader recently. */
function startFollower(...entries: ReturnType<typeof noOp>[]): ReturnType<typeof startServer> {
  const server = startServer();
  server.state.log.entries.push(...entries);
  server.state.ballot.term = entries.at(-1)?.term ?? 0;
  server.state.heardAt = -electionTimeout;
  return server;
}

const requestVote = (term: number, lastTerm: number, lastIndex: number) =>
  ({ type: "request_vote", term, lastTerm, lastIndex }) as const;

describe("leader election (section 5.2)", () => {
  it("starts after the election timeout: the follower votes for itself and requests votes", () => {
    const server = startServer();
    server.wait(electionTimeout);
    expect(server.state).toMatchObject({ role: "candidate", ballot: { term: 1, vote: "n1" } });
    expect(server.sent.map(({ to }) => to)).toEqual(["n2", "n3", "n4", "n5"]);
  });

  it("is postponed by any message from the leader", () => {
    const server = startServer();
    server.wait(electionTimeout - 1);
    server.receive("n2", appendEntries(1, [0, 0], []));
    server.wait(electionTimeout - 1);
    expect(server.state.role).toBe("follower");
    server.wait(1);
    expect(server.state.role).toBe("candidate");
  });

  it("is won with a majority of votes, each counted once", () => {
    const server = startServer();
    server.wait(electionTimeout);
    server.receive("n2", { type: "request_vote_reply", term: 1, granted: true });
    server.receive("n2", { type: "request_vote_reply", term: 1, granted: true });
    expect(server.state.role).toBe("candidate");
    server.receive("n3", { type: "request_vote_reply", term: 1, granted: true });
    expect(server.state.role).toBe("leader");
    expect(server.state.log.entries).toEqual([noOp(1)]);
  });

  it("allows one vote per server per term, first come, first served", () => {
    const server = startFollower();
    server.receive("n2", requestVote(1, 0, 0));
    expect(server.sent).toEqual([{ to: "n2", body: { type: "request_vote_reply", term: 1, granted: true } }]);
    server.receive("n3", requestVote(1, 0, 0));
    expect(server.sent).toEqual([]);
    expect(server.state.ballot).toEqual({ term: 1, vote: "n2" });
  });

  it("ends for a candidate that hears from the term's leader", () => {
    const server = startServer();
    server.wait(electionTimeout);
    server.receive("n2", appendEntries(1, [0, 0], []));
    expect(server.state).toMatchObject({ role: "follower", leader: "n2" });
  });

  it("doesn't disrupt servers that are hearing from a leader (dissertation, section 4.2.3)", () => {
    const server = startFollower();
    server.receive("n2", appendEntries(1, [0, 0], []));
    server.receive("n3", requestVote(9, 9, 9));
    expect(server.sent).toEqual([]);
    expect(server.state.ballot.term).toBe(1);
  });
});

describe("the election restriction (section 5.4.1)", () => {
  it.each([
    ["an earlier last term, though the log is longer", 1, 9, false],
    ["the same last term and a shorter log", 2, 1, false],
    ["the same last term and index", 2, 2, true],
    ["a later last term, though the log is shorter", 3, 1, true],
  ])("a candidate with %s", (_, lastTerm, lastIndex, granted) => {
    const server = startFollower(noOp(1), noOp(2));
    server.receive("n2", requestVote(4, lastTerm, lastIndex));
    expect(server.state.ballot).toEqual({ term: 4, vote: granted ? "n2" : null });
  });
});

describe("log replication (section 5.3)", () => {
  it("appends entries that extend the log", () => {
    const server = startServer();
    server.receive("n2", appendEntries(1, [0, 0], [noOp(1), write(1, 7)], 2));
    expect(server.state.machine.store).toEqual(new Map([[0, 7]]));
    expect(server.sent).toEqual([{ to: "n2", body: appendEntriesReply(1, 2) }]);
  });

  it("rejects entries that follow a gap, and reports the commit index", () => {
    const server = startServer();
    server.receive("n2", appendEntries(1, [3, 1], [noOp(1)]));
    expect(server.sent).toMatchObject([{ body: { success: false, matchIndex: 0 } }]);
    expect(server.state.log.entries).toEqual([]);
  });

  it("deletes a conflicting entry and everything after it", () => {
    const server = startFollower(noOp(1), write(1, 7), write(1, 8));
    server.receive("n2", appendEntries(2, [1, 1], [noOp(2)]));
    expect(listTerms(server.state.log.entries)).toEqual([1, 2]);
  });

  it("doesn't truncate on a delayed message with matching entries", () => {
    const server = startFollower(noOp(1), write(1, 7), write(1, 8));
    server.receive("n2", appendEntries(1, [0, 0], [noOp(1)]));
    expect(server.state.log.entries).toHaveLength(3);
  });

  it("only commits up to the last entry known to match", () => {
    const server = startFollower(noOp(1), write(1, 7), write(1, 8));
    server.receive("n2", appendEntries(2, [1, 1], [], 3));
    expect(server.state.commitIndex).toBe(1);
  });

  it("rejects a leader from an earlier term", () => {
    const server = startFollower(noOp(3));
    server.receive("n2", appendEntries(2, [0, 0], [noOp(2)]));
    expect(server.sent).toMatchObject([{ to: "n2", body: { success: false, term: 3 } }]);
    expect(listTerms(server.state.log.entries)).toEqual([3]);
  });

  it("backs up to where a follower's log matches and resends from there", () => {
    const server = startFollower(noOp(1), write(1, 7));
    elect(server);
    const { term } = server.state.ballot;
    server.receive("n4", { ...appendEntriesReply(term, 1), success: false });
    expect(server.sent).toMatchObject([{ to: "n4", body: { previousIndex: 1, entries: [{ term: 1 }, { term }] } }]);
    server.receive("n4", appendEntriesReply(term, 2));
    expect(server.sent).toMatchObject([{ to: "n4", body: { previousIndex: 2, entries: [{ term }] } }]);
  });
});

describe("committing entries from earlier terms (section 5.4.2, figure 8)", () => {
  it("only happens indirectly, when an entry from the leader's own term commits", () => {
    const server = startFollower(noOp(1), write(2, 7));
    elect(server);
    const { term } = server.state.ballot;
    server.receive("n2", appendEntriesReply(term, 2));
    server.receive("n3", appendEntriesReply(term, 2));
    expect(server.state.commitIndex).toBe(0);
    server.receive("n2", appendEntriesReply(term, 3));
    server.receive("n3", appendEntriesReply(term, 3));
    expect(server.state.commitIndex).toBe(3);
  });
});

describe("log compaction (section 7)", () => {
  const entries = [noOp(1), write(1, 5), write(1, 6), write(1, 7), write(1, 8)];

  it("keeps the last index, the last term, and the resulting state", () => {
    const server = startServer();
    server.receive("n2", appendEntries(1, [0, 0], entries, snapshotEvery));
    server.wait(electionTimeout);
    expect(server.state.log.snapshot).toMatchObject({ index: 4, term: 1, store: new Map([[0, 7]]) });
    expect(server.state.log.entries).toEqual(entries.slice(4));
    expect(termAt(server.state.log, 4)).toBe(1);
    expect(termAt(server.state.log, 3)).toBe(-1);
  });

  const snapshot = {
    index: 4,
    term: 1,
    members: ["n1", "n2"],
    store: new Map([[0, 7]]),
    sessions: new Map([["c1", { request: 7, done: true }]]),
  };

  it("sends a snapshot to a follower that needs compacted entries", () => {
    const server = startFollower();
    Object.assign(server.state.log, { snapshot });
    Object.assign(server.state, { members: ["n1", "n2", "n3"] });
    elect(server);
    const { term } = server.state.ballot;
    server.receive("n3", { ...appendEntriesReply(term, 0), success: false });
    expect(server.sent).toMatchObject([{ to: "n3", body: { type: "install_snapshot", snapshot: { index: 4 } } }]);
  });

  it("replaces a conflicting log, but keeps the suffix of a matching one", () => {
    for (const [term, remaining] of [
      [1, 1],
      [2, 0],
    ] as const) {
      const server = startFollower(...Array.from({ length: 5 }, () => noOp(term)));
      server.receive("n2", { type: "install_snapshot", term: 3, snapshot, sentAt: 1 });
      expect(server.state.log.entries).toHaveLength(remaining);
      expect(server.state).toMatchObject({ commitIndex: 4, members: ["n1", "n2"] });
      expect(server.state.machine.store.get(0)).toBe(7);
    }
  });
});

describe("clients (section 8; dissertation, chapter 6)", () => {
  it("get a response once their request commits, and the same response to a retry", () => {
    const server = startServer();
    elect(server);
    const body = { type: "cas", key: 0, from: null, to: 4, msg_id: 9 } as const;
    server.receive("c1", body);
    server.receive("c1", body);
    expect(server.sent.filter(({ to }) => to === "c1")).toEqual([]);
    server.receive("n2", appendEntriesReply(1, 3));
    server.receive("n3", appendEntriesReply(1, 3));
    expect(server.sent.filter(({ to }) => to === "c1").map((sent) => sent.body.type)).toEqual(["cas_ok", "cas_ok"]);
  });

  it("read once the leader has committed an entry in its term and a majority has since replied", () => {
    const server = startServer();
    elect(server);
    server.wait(1);
    const before = electionTimeout;
    server.receive("n2", appendEntriesReply(1, 0, before));
    server.receive("c1", { type: "read", key: 0, msg_id: 1 });
    server.receive("n2", appendEntriesReply(1, 1, before));
    server.receive("n3", appendEntriesReply(1, 1, before));
    expect(server.sent).toEqual([]);
    server.receive("n2", appendEntriesReply(1, 1, before + 1));
    expect(server.sent).toEqual([]);
    server.receive("n3", appendEntriesReply(1, 1, before + 1));
    expect(server.sent).toEqual([{ to: "c1", body: { type: "read_ok", value: null } }]);
  });

  it("read locally until the lease expires", () => {
    const server = startServer({ lease: heartbeat });
    elect(server);
    for (const peer of ["n2", "n3"]) server.receive(peer, appendEntriesReply(1, 1, electionTimeout));
    server.receive("c1", { type: "read", key: 0, msg_id: 1 });
    expect(server.sent).toMatchObject([{ to: "c1" }]);
    server.wait(heartbeat + 1);
    server.receive("c1", { type: "read", key: 0, msg_id: 2 });
    expect(server.sent.some(({ to }) => to === "c1")).toBe(false);
  });
});

describe("a leader that can't reach a majority (dissertation, section 6.2)", () => {
  const respond = (server: ReturnType<typeof startServer>, peers: readonly string[], sentAt: number): void => {
    for (const peer of peers) server.receive(peer, appendEntriesReply(1, 1, sentAt));
  };

  it("steps down after `quorumTimeout`", () => {
    const server = startServer({ quorumTimeout: electionTimeout });
    elect(server);
    respond(server, ["n2", "n3"], electionTimeout + heartbeat);
    server.wait(electionTimeout);
    expect(server.state.role).toBe("leader");
    // One reply plus the leader makes two of five.
    respond(server, ["n2"], 2 * electionTimeout);
    server.wait(electionTimeout);
    expect(server.state).toMatchObject({ role: "follower", leader: null });
  });

  it("otherwise stays leader", () => {
    const server = startServer();
    elect(server);
    server.wait(100 * electionTimeout);
    expect(server.state.role).toBe("leader");
  });

  it("satisfies every property under swarm testing", () => {
    const search = searchSeeds(raftSystem, { config: { quorumTimeout: 2 * electionTimeout } }, 1, 20);
    expect(search.found).toBeUndefined();
  });
});

describe("membership changes (dissertation, chapter 4)", () => {
  it("wait for an entry from the leader's term, and for the previous change", () => {
    const server = startServer({ spares: 1 });
    elect(server);
    server.operator("remove-server", "n4");
    expect(server.state.members).toEqual(["n1", "n2", "n3", "n4"]);
    for (const peer of ["n2", "n3"]) server.receive(peer, appendEntriesReply(1, 1));
    // It takes effect as soon as it's in the log.
    expect(server.state.members).toEqual(["n1", "n2", "n3"]);
    server.operator("add-server", "n5");
    expect(server.state.members).toEqual(["n1", "n2", "n3"]);
    server.receive("n2", appendEntriesReply(1, 2));
    expect(server.state.members).toEqual(["n1", "n2", "n3", "n5"]);
  });

  it("make a self-removing leader step down once the change commits without its own vote", () => {
    const server = startServer({ spares: 1 });
    elect(server);
    for (const peer of ["n2", "n3"]) server.receive(peer, appendEntriesReply(1, 1));
    server.operator("remove-server", "n1");
    server.receive("n2", appendEntriesReply(1, 2));
    expect(server.state.role).toBe("leader");
    server.receive("n3", appendEntriesReply(1, 2));
    expect(server.state.role).toBe("follower");
  });

  it("revert to the previous configuration if their entry is overwritten", () => {
    const server = startFollower(noOp(1), { term: 1, command: { type: "members", members: ["n1", "n2"] } });
    server.receive("n3", appendEntries(2, [1, 1], [noOp(2)]));
    expect(server.state.members).toHaveLength(5);
  });

  it("don't let spares start elections", () => {
    const server = startServer({ spares: 5 });
    server.wait(10 * electionTimeout);
    expect(server.state.ballot.term).toBe(0);
  });
});
