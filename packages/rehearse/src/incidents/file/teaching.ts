// The briefing and the lessons for an incident from a file. They have to be true for any fault.
import { listVariations } from "@fieldbook/content/incident-file";
import type { IncidentFile } from "@fieldbook/content/incident-file";
import { afterHealing } from "../../contract/incident.ts";
import type { Check, Complication, FaultOptions } from "../../contract/incident.ts";
import { teaching as checkout } from "../teaching/checkout.ts";
import { rules, sharedLessons } from "../teaching/postgres.ts";
import type { Briefing, Lesson } from "../../contract/teaching.ts";
import { afterCheck } from "./author-check.ts";

/** The names and the check could give away the cause, so the briefing only says that they exist. */
export const describeExtras = (file: IncidentFile): string =>
  (listVariations(file).every(({ mayChange }) => mayChange.length === 0)
    ? ""
    : " This incident does allow a change that its fix needs.") +
  (file.check === undefined
    ? ""
    : " The incident's author also wrote a test of your fix, which may repeat the trigger.");

export const rebootLesson: Lesson = {
  clue: "On each host, systemctl list-units showed which services start at boot. They read their config again then.",
  fix: "Save your fix in the config, enable whatever you started, and disable whatever caused the outage.",
};

export const fileLessons = {
  safeguards: {
    ...sharedLessons.safeguards,
    fix: `${sharedLessons.safeguards.fix} If a correct fix needs this change, add may-change=NAME after "sh fault".`,
  },
  check: {
    clue: "The briefing said that the incident's author wrote a test of your fix.",
    fix: "Getting orders through isn't enough here. Fix the cause, and keep whatever the system was protecting.",
  },
  [afterCheck]: {
    clue: "The briefing said that the incident's own test may repeat the trigger.",
    fix: "Change the system so that the same trigger can't cause another lasting outage.",
  },
  [afterHealing]: {
    clue: "The briefing said that the network would heal, and that whatever was cut off would come back as you left it.",
    fix: "A host that's cut off keeps running, and still has its old role. Fence it with cloud stop, or make sure that nothing relies on it when it returns.",
  },
} satisfies Record<string, Lesson>;

/** With `name=`, the shop's orders stand in for the requests of the author's own service. */
const describeService = ({ name }: IncidentFile): Pick<Briefing, "outage" | "requestNoun"> =>
  name === undefined ? { outage: "Checkout" } : { outage: name, requestNoun: "request" };

const mentionName = ({ name }: IncidentFile): string =>
  name === undefined ? "" : ` ${name} is played by the shop, so each of its requests is an order.`;

/** Rewords the consequences that are about checkout, if the author named the service. */
export function renameService({ name }: IncidentFile, checks: readonly Check[]): readonly Check[] {
  if (name === undefined) return checks;
  const consequences: Readonly<Record<string, string>> = {
    service: `${name} is down.`,
    [afterCheck]: `${name} goes down again.`,
    "daily peak": `${name} fails again at the busiest time of day.`,
  };
  return checks.map((check) => ({ ...check, consequence: consequences[check.name] ?? check.consequence }));
}

export const describeShopIncident = (file: IncidentFile): Briefing => ({
  summary: file.title,
  alert: file.alert,
  roles: { app: "the shop, and PgBouncer (:6432)", db1: "PostgreSQL" },
  // A setup may have taken a backup.
  notes: `${file.setup === undefined ? "There's no standby, and the shop takes no backups." : "There's no standby."}${mentionName(file)}`,
  goal: `${file.name === undefined ? "checkout works, and still does" : "requests succeed, and still do"} after a reboot. You can't lose an order. ${rules}${describeExtras(file)}`,
  firstCommand: "psql -h db1",
  ...describeService(file),
  lessons: {
    ...sharedLessons,
    ...fileLessons,
    service: {
      clue: "/var/log/shop.log showed each failed request's error.",
      fix: "Start from the latest error, which may not be the one that paged you. Every order has to go through.",
    },
    "after a reboot": rebootLesson,
  },
});

export const describeCheckoutIncident = (file: IncidentFile): Briefing => ({
  summary: file.title,
  alert: file.alert,
  // A file may have started the spare.
  roles: { ...checkout.roles, "web1-3": "shop.service (see journalctl -u shop). web3 is normally a powered-off spare" },
  notes: checkout.notes + mentionName(file),
  goal: `${file.name === undefined ? "every customer can check out" : "every request succeeds"} on the first try, even at the peak and after a reboot. Each order has to be saved
    and charged once, at the right price, before it's confirmed. Keep loyalty points and the rest of the database
    intact, and don't hide errors or cause new ones.${describeExtras(file)}`,
  firstCommand: checkout.firstCommand,
  ...describeService(file),
  lessons: {
    ...checkout.lessons,
    ...fileLessons,
    service: {
      clue: "metrics showed whether requests were failing or timing out, and nginx's log and the app's showed which ones.",
      fix: "Start from the latest error, which may not be the one that paged you. Every customer has to get through.",
    },
    reboot: rebootLesson,
    "daily peak": {
      clue: checkout.lessons["daily peak"]!.clue,
      fix: "Remove any limit that's below the peak, and any slow step that you can. Keep enough workers for the rest.",
    },
  },
});

/** Builds the complication for a file's selected variation. */
export const toComplication = <System>(
  { variation = "fault", whatHappened, faultLine }: IncidentFile,
  breakSystem: (system: System, options: FaultOptions) => Promise<void>,
): Complication<System> => ({
  name: variation,
  reveal:
    whatHappened === ""
      ? `The file has no "What happened" section, so read its fault, on line ${faultLine}.`
      : whatHappened,
  async cause(system, options = {}) {
    await breakSystem(system, options);
    return {};
  },
});
