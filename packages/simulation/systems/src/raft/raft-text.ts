/** Text for servers, messages, and entries in figures and timelines. */
import type { Command, Entry, WriteRequest } from "./raft-log.ts";
import { lastIndex } from "./raft-log.ts";
import type { RaftReply, RaftRequest, RaftState } from "./raft-state.ts";

/** The names of the cluster's initial servers. */
const initialServers = Array.from({ length: 20 }, (_, index) => `n${index + 1}`);

/** Called after every recorded event. */
export function describeState({ role, ballot, leader, members, membersIndex, log, commitIndex }: RaftState): string {
  let text = `${role} in term ${ballot.term}, ${commitIndex} of ${lastIndex(log)} committed`;
  // Once there's a leader, its votes no longer matter.
  if (role === "follower" && leader === null && ballot.vote !== null) text += `, voted for ${ballot.vote}`;
  const membersChanged =
    membersIndex > log.snapshot.index || members.some((member, index) => member !== initialServers[index]);
  return membersChanged ? `${text}, members ${members.join(" ")}` : text;
}

export function describeMessage(body: RaftRequest | RaftReply): string {
  switch (body.type) {
    case "request_vote":
      return `RequestVote (term ${body.term})`;
    case "request_vote_reply":
      return `${body.granted ? "vote" : "no vote"} (term ${body.term})`;
    case "append_entries":
      return body.entries.length === 0 ? `heartbeat of term ${body.term}` : describeEntries(body);
    case "append_entries_reply":
      if (body.success) return `has up to ${body.matchIndex}`;
      // The reply doesn't say which of the two reasons applies.
      return `rejected (term ${body.term}), matches up to ${body.matchIndex}`;
    case "install_snapshot":
      return `snapshot up to ${body.snapshot.index}`;
    default:
      return body.type;
  }
}

/** "entries 1–2 (no-op, write 27)" */
function describeEntries({ term, previousIndex, entries }: Extract<RaftRequest, { type: "append_entries" }>): string {
  const first = previousIndex + 1;
  const describe = (entry: Entry): string =>
    describeCommand(entry.command) + (entry.term === term ? "" : formatTermSuffix(entry));
  // Most messages carry one entry.
  if (entries.length === 1) return `entry ${first} (${describe(entries[0]!)})`;
  return `entries ${first}–${previousIndex + entries.length} (${entries.map(describe).join(", ")})`;
}

const formatTermSuffix = ({ term }: Entry): string => ` of term ${term}`;

function describeCommand(command: Command): string {
  if (command.type === "no-op") return "no-op";
  if (command.type === "members") return `members ${command.members.join(" ")}`;
  const { body } = command.request;
  return `${body.type} ${describeChange(body)}`;
}

const describeChange = (body: WriteRequest["body"]): string =>
  body.type === "write" ? String(body.value) : `${body.from}→${body.to}`;

/** Describes an entry for use in a sentence: "c1's “write key 0: 27” of term 2" */
export function describeEntry(entry: Entry): string {
  const { command } = entry;
  if (command.type === "no-op") return `the no-op${formatTermSuffix(entry)}`;
  if (command.type === "members") return `the change to members ${command.members.join(" ")}${formatTermSuffix(entry)}`;
  const { src, body } = command.request;
  return `${src}'s “${body.type} key ${body.key}: ${describeChange(body)}”${formatTermSuffix(entry)}`;
}
