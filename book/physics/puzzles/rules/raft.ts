import { milliseconds, seconds } from "@fieldbook/kernel";
import { raftSystem } from "@fieldbook/lab";
import type { RaftReply, RaftRequest, RaftState } from "@fieldbook/lab/internal";
import type { Call, Cast, Cell, Change, Note, Panel, Rules } from "../puzzle.ts";

type Content = RaftRequest | RaftReply;
type Facts = ReturnType<typeof read>;
type RaftCast = Cast<RaftState, Content, Facts>;

/** B's index in the log, after the first leader's no-op and A. */
const indexOfB = 3;
const formatValue = (value: unknown): string => (value === 1 ? "A" : "B");

/** Lists the clients' entries, without the leaders' no-ops. */
const listWrites = (entries: Readonly<RaftState["log"]["entries"]>, committed = 0): Cell[] =>
  entries.flatMap(({ command }, index) =>
    command.type === "request" && command.request.body.type === "write"
      ? { text: formatValue(command.request.body.value), tone: index < committed ? "ok" : "retry" }
      : [],
  );

const read = ({ role, ballot, log, commitIndex, electionAt, patience, reads }: RaftState) => ({
  role,
  term: ballot.term,
  vote: ballot.vote,
  timer: { label: "Election", until: electionAt, length: patience },
  log: listWrites(log.entries, commitIndex),
  entries: log.entries.length,
  reads: reads.length,
});

function describeServer({ role, timer }: Facts, fields: Panel["fields"]): Panel {
  if (role === "leader") return { status: "Leader", tone: "ok", isInCharge: true, fields };
  return role === "candidate"
    ? { status: "Candidate", tone: "retry", fields, timer }
    : { status: "Follower", fields, timer };
}

/** @param fix The voting rule that the puzzle's fix adds. */
function noteElection(
  { before, after, body, node, isFixed }: Change<Content, Facts>,
  fix?: "vote" | "log",
): Note | undefined {
  if (after.role === "leader" && before.role !== "leader") return [`leads term ${after.term}`, "ok"];
  if (after.role === "candidate" && after.term > before.term) return [`runs for term ${after.term}`, "retry"];
  if (before.vote && !after.vote && after.term === before.term) return ["forgets its vote", "bad"];
  if (body?.type !== "request_vote") return undefined;
  const getTone = (rule: typeof fix) => (isFixed && fix === rule ? "fix" : "gone");
  if (body.term < after.term) return ["is in a later term", "gone"];
  if (after.vote === null) return ["refuses: its log is ahead", getTone("log")];
  if (after.vote === node) return ["voted for itself", "gone"];
  const isNew = after.vote !== before.vote || after.term !== before.term;
  return isNew ? [`votes for ${after.vote.slice(1)}`] : [`already voted for ${after.vote.slice(1)}`, getTone("vote")];
}

function noteReplication({ before, after, isFixed }: Change<Content, Facts>): Note | undefined {
  const [last, previous] = [after.log.at(-1), before.log.at(-1)];
  if (after.log.length < before.log.length) return [`erases ${previous!.text}`, "retry"];
  if (after.log.length > before.log.length) return [`stores ${last!.text}`];
  if (last?.tone === "ok" && previous?.tone !== "ok")
    return [after.role === "leader" ? `commits ${last.text}` : `learns ${last.text} is committed`, "ok"];
  if (after.reads > before.reads) return ["asks a majority first", isFixed ? "fix" : "plain"];
  return before.role !== "follower" && after.role === "follower" ? ["steps down", "gone"] : undefined;
}

const labels: Readonly<Record<string, string>> = { write: "Write B", write_ok: "OK", read: "Read", error: "No leader" };

function label(body: Content): string | undefined {
  switch (body.type) {
    case "request_vote":
      return `Vote for me, term ${body.term}?`;
    case "request_vote_reply":
      return `${body.granted ? "Yes" : "No"}, term ${body.term}`;
    case "append_entries":
      if (body.entries.length === 0) return "Heartbeat";
      return listWrites(body.entries).length > 0 ? "Store B" : "Match my log";
    case "append_entries_reply":
      return body.success ? "Stored" : "No";
    case "forward":
      return labels[body.request.body.type];
    case "read_ok":
      return `It’s ${formatValue(body.value)}`;
    default:
      return labels[body.type];
  }
}

const isVote = ({ type }: Content): boolean => type === "request_vote" || type === "request_vote_reply";

const isAboutB = (body: Content): boolean =>
  body.type === "append_entries_reply"
    ? body.success && body.term === 1 && body.matchIndex >= indexOfB
    : body.type === "append_entries" && listWrites(body.entries).length > 0;

const logCast: RaftCast = {
  // The chapter hasn't yet explained why a real server sometimes ignores a candidate.
  system: raftSystem.with({
    config: {
      electionTimeout: seconds(1),
      heartbeat: milliseconds(400),
      spares: 0,
      snapshotEvery: 1_000,
      alwaysVotes: true,
    },
  }),
  nodes: 3,
  lanes: { n1: "Server 1", n2: "Server 2", n3: "Server 3" },
  horizon: seconds(2),
  foldsResends: true,
  read,
  panel: (facts) => describeServer(facts, { Term: `${facts.term}`, Log: facts.log }),
  note: (change) => noteElection(change, "log") ?? noteReplication(change),
  label,
  holds: (body) => isVote(body) || isAboutB(body),
};

/** The warm-up comes before elections are explained, so its timeout outlasts any game. */
const warmUpCast: RaftCast = {
  ...logCast,
  system: logCast.system.with({ config: { electionTimeout: seconds(20), heartbeat: seconds(1) } }),
  panel: (facts) => ({ ...describeServer(facts, { Log: facts.log }), timer: undefined }),
};

const voteCast: RaftCast = {
  ...logCast,
  panel: (facts, { node }) =>
    describeServer(facts, {
      Term: `${facts.term}`,
      "Voted for": facts.vote === node ? "itself" : (facts.vote?.slice(1) ?? []),
    }),
  note(change) {
    if (change.after.role === "follower" && change.after.entries > change.before.entries) return ["stores an entry"];
    return noteElection(change, "vote") ?? noteReplication(change);
  },
  // A voter with the first leader's no-op would reject the second candidate's log.
  holds: (body) => isVote(body) || (body.type === "append_entries" && body.entries.length > 0),
};

const readCast: RaftCast = {
  ...logCast,
  lanes: { ...logCast.lanes, c1: "Client" },
  clientPanel: ([written, value]) => ({
    ...(value === undefined ? { status: "Waiting…", tone: "retry" } : { status: "Done" }),
    fields: { Wrote: written === undefined ? [] : "B", Read: value === undefined ? [] : formatValue(value) },
  }),
  note: (change) => noteElection(change) ?? noteReplication(change),
  holds: ({ type }) => type === "write" || type === "read",
};

const write = (value: number, node: number): Call => ({
  f: "write",
  key: 0,
  input: value,
  node,
  body: { type: "write", key: 0, value },
});
const writeA = (at: number): Call => ({ ...write(1, 0), client: 1, at });
const commitB = ["deliver.n1.n2.append_entries.1", "deliver.n2.n1.append_entries_reply.1"];

/** With this seed, server 1 leads, and server 3 has the shorter election timeout. */
const running = { seed: 3, from: seconds(3) };

export const threeServers: Rules = {
  cast: warmUpCast,
  seed: running.seed,
  from: seconds(42),
  calls: [writeA(seconds(40)), write(2, 0)],
  faults: ["crash.n2", "crash.n3"],
  canRestart: true,
  property: "leader-completeness",
  broken: {},
  isDone: ({ n1: leader }) => (leader!.fields!["Log"] as readonly Cell[])[1]?.tone === "ok",
  solution: ["crash.n3", ...commitB],
};

export const erasedEntry: Rules = {
  ...running,
  cast: logCast,
  calls: [writeA(seconds(2)), write(2, 0)],
  faults: ["crash.n1"],
  property: "leader-completeness",
  broken: { mutant: "votes-for-any-log" },
  solution: [...commitB, "crash.n1", "wait", "deliver.n3.n2.request_vote.1", "deliver.n2.n3.request_vote_reply.1"],
};

export const twoLeaders: Rules = {
  cast: voteCast,
  // Servers 1 and 3 time out before server 2.
  seed: 119,
  from: seconds(1),
  calls: [],
  opening: ["cut.n1.n3", "wait", "wait"],
  faults: ["reboot.n2", "cut.n1.n3"],
  property: "election-safety",
  broken: { mutant: "vote-not-durable" },
  solution: [
    "deliver.n1.n2.request_vote.1",
    "deliver.n2.n1.request_vote_reply.1",
    "reboot.n2",
    "deliver.n3.n2.request_vote.1",
    "deliver.n2.n3.request_vote_reply.1",
  ],
};

export const staleRead: Rules = {
  ...running,
  cast: readCast,
  calls: [writeA(seconds(2)), write(2, 2), { f: "read", key: 0, input: null, node: 0, body: { type: "read", key: 0 } }],
  faults: ["cut.n1.n2", "cut.n2.n3", "cut.n1.n3"],
  property: "linearizable",
  broken: { mutant: "reads-without-asking" },
  solution: ["cut.n1.n2", "cut.n1.n3", "wait", "deliver.c1.n3.write.1", "deliver.c1.n1.read.1"],
};
