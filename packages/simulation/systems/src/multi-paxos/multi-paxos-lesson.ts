import { call, crash, scene } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import type { ItemView } from "../lesson.ts";
import { toKeyValueCallView, createKeyValueLabeler } from "../shared/key-value-views.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { multiPaxosBugs } from "./multi-paxos-bugs.ts";
import type { Command, Replies, Requests, State } from "./multi-paxos-state.ts";

export const multiPaxosLesson = defineLesson<State, Requests | Replies>({
  system: "multi-paxos",
  intro: "Five servers fill the numbered slots of a log, and never disagree about what's in a slot.",
  legend: "A dashed letter is proposed, and a filled one is decided. Below, the thick line is the leader.",
  scene: scene(
    { nodes: 5, seed: 1, shown: [112, 700] },
    call(160, "c1 write n1 k0"),
    call(260, "c2 write n3 k0"),
    call(560, "c3 read n4 k0"),
    crash([268, 900], "n3"),
  ),
  steps: [
    {
      at: 112,
      title: "Competing leaders",
      description:
        "Only one server at a time should propose commands, but servers 3 and 1 both try to lead. The higher ballot wins: server 3, with ballot 7.",
    },
    {
      at: 154,
      title: "A normal write",
      description:
        "A client sends A to server 1, which forwards it to the leader. A is decided once a quorum (three of five) accepts it, because any later leader's quorum includes one of them.",
    },
    {
      at: 254,
      title: "The leader crashes",
      description: "Server 3 proposes B and crashes before any replies arrive. Nobody knows whether B was decided.",
    },
    {
      at: 381,
      title: "A new leader recovers B",
      description:
        "Server 1 starts a new ballot and asks what the others have accepted. It finds B and proposes it again, so the write commits after all.",
    },
    {
      at: 552,
      title: "Reads use the log too",
      description: "A read takes a slot, just like a write, so it always sees every write committed before it.",
    },
  ],
  mistakes: toLessonCards(multiPaxosBugs),
  looks(history) {
    const getLabel = createKeyValueLabeler(history);
    const formatCommand = (command: Command): string => {
      if (command === null) return "";
      const { body } = command;
      return body.type === "read" ? "?" : getLabel(body.type === "write" ? body.value : body.to);
    };
    /** Ballot numbers are global, so each new ballot gets a different color. */
    const ballots: number[] = [0];
    const getTone = (ballot: number): number => {
      if (!ballots.includes(ballot)) ballots.push(ballot);
      return ballots.indexOf(ballot);
    };
    return {
      node({ promised, accepted, decided, leading }) {
        const slots = Math.max(0, ...accepted.keys(), ...decided.keys());
        const items = Array.from({ length: slots }, (_, index): ItemView => {
          const proposal = accepted.get(index + 1);
          const tone = getTone(proposal?.ballot ?? promised);
          if (decided.has(index + 1)) return { text: formatCommand(decided.get(index + 1)!), tone };
          return proposal === undefined
            ? { text: "", open: true }
            : { text: formatCommand(proposal.command), tone, open: true };
        });
        return {
          tone: getTone(promised),
          items,
          ...(leading?.active === true ? { leads: true, description: `leader, ballot ${leading.ballot}` } : {}),
          ...(leading?.active === false ? { waits: true, description: "wants to lead" } : {}),
        };
      },
      message(body) {
        if (body.type === "prepare") return { text: "lead?", tone: getTone(body.ballot) };
        if (body.type === "promise") return { text: "yes", tone: getTone(body.ballot) };
        if (body.type !== "accept" || body.entries.length === 0) return undefined;
        return { text: formatCommand(body.entries.at(-1)!.command), tone: getTone(body.ballot), item: true };
      },
      call: (operation) => toKeyValueCallView(operation, getLabel),
    };
  },
});
