// The briefing and the lessons for a team's own system. They have to be true for any system, and any fault.
import type { OwnIncidentFile } from "@fieldbook/content/incident-file";
import { pluralize } from "@fieldbook/kernel/internal";
import { afterCheck } from "../author-check.ts";
import { describeExtras, fileLessons, rebootLesson } from "../teaching.ts";
import { afterHealing } from "../../../contract/incident.ts";
import type { Briefing } from "../../../contract/teaching.ts";
import { damagedByHealing } from "../../../systems/own/check-stored.ts";
import { formatList } from "../../../text/wrap.ts";
import { requestLog } from "../../../systems/own/customers.ts";

export const getServiceName = ({ name }: OwnIncidentFile): string => name ?? "The service";

/** A team's player may be the file's author, but a stock incident's isn't. */
const forAuthor = ({ isStock }: OwnIncidentFile, advice: string): string => (isStock ? "" : ` ${advice}`);

function describeGoal(file: OwnIncidentFile): string {
  const finish = `finish within ${pluralize(file.within, "second")}`;
  return [
    `requests ${file.stored === undefined ? "succeed" : finish}, and still do after a reboot.`,
    ...(file.stored === undefined
      ? []
      : ["Don't lose any that were acknowledged, or any older records, and don't repeat any."]),
    `Leave every service running, unless its host is cut off or lost.${describeExtras(file)}`,
  ].join(" ");
}

export const describeOwnIncident = (file: OwnIncidentFile): Briefing => ({
  summary: file.title,
  alert: file.alert,
  roles: {
    app: "your shell, and the customers' requests",
    ...Object.fromEntries(file.hosts.map((host) => [host, `to list its services: ssh ${host} systemctl`])),
  },
  notes: [
    ...(file.briefing === undefined ? ["The incident's author built this system."] : []),
    ...(file.filesDir === undefined ? [] : ["The system's files are in /srv/files, which is read-only."]),
  ].join(" "),
  goal: describeGoal(file),
  firstCommand: "journalctl -u SERVICE (on its host)",
  requestNoun: "request",
  requestLog,
  outage: getServiceName(file),
  lessons: {
    service: {
      clue: `${requestLog} showed each failed request's error.`,
      fix: "Start from the latest error, which may not be the one that paged you. Every request has to succeed.",
    },
    "after a reboot": rebootLesson,
    services: {
      clue: "The briefing said to leave every service running. On each host, systemctl list-units showed their states.",
      fix: `Start and enable whatever you paused, and fix whatever crashes.${forAuthor(file, 'If a correct fix leaves a service off, add may-change=NAME after "sh fault".')}`,
    },
    "nothing lost": {
      clue: `${requestLog} listed each acknowledged ID, and whether it had finished.`,
      fix: `Move work aside instead of deleting it, keep it on disk, and check what has finished before you replay it.${forAuthor(file, "If the fault itself destroys work that no fix can bring back, have the request block wait for its result.")}`,
    },
    [damagedByHealing]: {
      clue: "A host that nobody can reach isn't a host that has stopped. cloud status showed which ones were still running.",
      fix: "This is a split brain: both sides of the fault acted as the only owner of the data, and then they met again. Fence the old owner before another takes over, with cloud stop or with a token that makes the store reject its writes.",
    },
    [afterHealing]: fileLessons[afterHealing],
    check: { ...fileLessons.check, fix: "Fix the cause, and keep whatever the system was protecting." },
    [afterCheck]: fileLessons[afterCheck],
  },
});

interface Coverage {
  readonly hasCheckedStored: boolean;
  /** The number of stored IDs that the fault removed, and that are still gone. */
  readonly excused: number;
  readonly hasHealed?: boolean;
  /** The services that weren't required, because the fault cut off their hosts. */
  readonly excusedServices?: readonly string[];
}

/** Says what the grade leaves out. */
export function describeUnchecked({ stored, check }: OwnIncidentFile, coverage: Coverage): string {
  const { hasCheckedStored, excused, hasHealed = false, excusedServices = [] } = coverage;
  const subject = check === undefined ? "It" : "Apart from the incident's own check, it";
  return [
    "The grade only knows what the incident's file tests.",
    `${subject} doesn't check that results are correct, or what happened to other clients' new work.`,
    stored === undefined
      ? "The file has no stored block, so lost or repeated work goes unnoticed."
      : "Its reboot waits for queued work to finish, so it doesn't show that a queue is durable.",
    ...(stored === undefined || hasCheckedStored
      ? []
      : ["It didn't count lost requests, because they look like waiting ones until service is back."]),
    ...(excused === 0 ? [] : [`It didn't require the ${pluralize(excused, "stored ID")} that the fault removed.`]),
    ...(excusedServices.length === 0
      ? []
      : [`Because of the provider's fault, it didn't require ${formatList(excusedServices)}.`]),
    ...(hasHealed ? ["It can miss damage that starts more than 15 seconds after the network heals."] : []),
  ].join(" ");
}
