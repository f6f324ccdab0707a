import { call, crash, scene } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { toKeyValueCallView, createKeyValueLabeler } from "../shared/key-value-views.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { primaryBackupBugs } from "./primary-backup-bugs.ts";
import type { PrimaryBackupReply, PrimaryBackupRequest, PrimaryBackupState } from "./primary-backup.ts";

export const primaryBackupLesson = defineLesson<PrimaryBackupState, PrimaryBackupRequest | PrimaryBackupReply>({
  system: "primary-backup",
  intro: "A primary serves requests, a backup replicates them, and a view service decides which server is which.",
  legend: "Server 1 is the view service. The color shows the view number. A view names the primary and the backup.",
  scene: scene(
    { nodes: 4, shown: [110, 520] },
    call(120, "c1 write n2"),
    call(296, "c2 read n3"),
    call(360, "c1 write n3"),
    crash([170, 420], "n2"),
  ),
  steps: [
    {
      at: 110,
      title: "The backup has it first",
      description:
        "Server 2 is primary, and a client writes A. The write is acknowledged only once the backup, server 3, has it too, so one crash can't lose it.",
    },
    {
      at: 164,
      title: "The primary crashes",
      description:
        "The view service stops getting pings from server 2. It promotes the backup, which has every acknowledged write.",
    },
    {
      at: 268,
      title: "A new backup",
      description:
        "Server 4 becomes the new backup and receives a state transfer. Clients have to wait for it, or the next crash could lose acknowledged writes.",
    },
    {
      at: 352,
      title: "Back to normal",
      description: "B goes to both servers, just as A did. Every acknowledged write is on two replicas.",
    },
    {
      at: 412,
      title: "The old primary is back",
      description:
        "Server 2 still thinks it's primary. That's harmless: its backup would reject its requests, and the view service tells it who took over.",
    },
  ],
  mistakes: toLessonCards(primaryBackupBugs),
  looks(history) {
    const getLabel = createKeyValueLabeler(history);
    return {
      node({ service, view, data }, node) {
        if (node === 0)
          return { tone: service.view.number, waits: true, description: `sets view ${service.view.number}` };
        const name = `n${node + 1}`;
        const role = view.primary === name ? "primary" : view.backup === name ? "backup" : undefined;
        return {
          tone: view.number,
          ...(role === undefined ? {} : { description: role }),
          ...(role === "primary" ? { leads: true } : {}),
          ...(data.value === null ? {} : { items: [{ text: getLabel(data.value), tone: data.view }] }),
        };
      },
      message(body) {
        if (body.type === "forward") return { text: getLabel(body.value), tone: body.view, item: true };
        if (body.type === "transfer") return { text: "state", tone: body.view.number };
        return undefined;
      },
      call: (operation) => toKeyValueCallView(operation, getLabel),
    };
  },
});
