import { call, crash, scene } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { toKeyValueCallView, createKeyValueLabeler } from "../shared/key-value-views.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { viewstampedReplicationBugs } from "./viewstamped-replication-bugs.ts";
import type { Entry, Replies, Requests, State } from "./viewstamped-replication-state.ts";

export const viewstampedReplicationLesson = defineLesson<State, Requests | Replies>({
  system: "viewstamped-replication",
  intro:
    "Three servers replicate a log of writes, in memory only. A server that crashes recovers its state from the others.",
  legend:
    "A filled letter is committed, and a dashed one is uncommitted. The color shows the view number. Below, the thick line is the primary.",
  scene: scene(
    { nodes: 3, shown: [40, 460] },
    call(50, "c1 write n1 k0"),
    call(300, "c2 write n2 k0"),
    crash([110, 400], "n1"),
  ),
  steps: [
    {
      at: 40,
      title: "A normal write",
      description:
        "Server 1 is primary in view 0 and commits A once a backup has it. With two replicas in memory, one server can crash without losing data.",
    },
    {
      at: 102,
      title: "A view change",
      description:
        "The backups stop hearing from the primary and start the next view. Each view's primary is fixed in advance, so there's no election: it's server 2.",
    },
    { at: 290, title: "Back to normal", description: "B commits in view 1. Two of the three servers form a quorum." },
    {
      at: 392,
      title: "Recovery",
      description:
        "Server 1 has no disk, so it restarts empty. It fetches the log from the others and doesn't vote until it has it. Otherwise, committed writes could be lost.",
    },
  ],
  mistakes: toLessonCards(viewstampedReplicationBugs),
  looks(history) {
    const getLabel = createKeyValueLabeler(history);
    const formatEntry = ({ body }: Entry): string =>
      body.type === "read" ? "?" : getLabel(body.type === "write" ? body.value : body.to);
    return {
      node({ status, view, log, commit }, node) {
        const isPrimary = status === "normal" && view % 3 === node;
        const label = {
          normal: isPrimary ? `primary, view ${view}` : undefined,
          "view-change": "view change",
          recovering: "recovering",
        }[status];
        return {
          tone: view + 1,
          leads: isPrimary,
          waits: status !== "normal",
          ...(label === undefined ? {} : { description: label }),
          items: log.map((entry, index) => ({
            text: formatEntry(entry),
            tone: view + 1,
            ...(index < commit ? {} : { open: true }),
          })),
        };
      },
      message(body) {
        if (body.type === "prepare") return { text: formatEntry(body.request), tone: body.view + 1, item: true };
        if (body.type === "start-view-change") return { text: "new view?", tone: body.view + 1 };
        if (body.type === "do-view-change") return { text: "lead!", tone: body.view + 1 };
        if (body.type === "start-view") return { text: "my log", tone: body.view + 1 };
        if (body.type === "recovery") return { text: "recover" };
        return body.type === "recovery-response"
          ? { text: body.log === null ? "ok" : "the log", tone: body.view + 1 }
          : undefined;
      },
      call: (operation) => toKeyValueCallView(operation, getLabel),
    };
  },
});
