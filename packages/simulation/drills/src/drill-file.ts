import type { Microseconds } from "@fieldbook/kernel";
import type { Action, Incident, Rollout } from "@fieldbook/load";
import type { Reader, ParseContext } from "@fieldbook/load/declare";
import {
  count,
  duration,
  incident,
  join,
  listOf,
  referenceTo,
  number,
  object,
  optional,
  recordOf,
  required,
  rollout,
  withDefault,
  suggest,
  text,
  boolean,
} from "@fieldbook/load/declare";
import { minute, parseMinutes } from "./clock.ts";
import type { Explanation, Panel } from "./drill.ts";
import type { HardModeFile } from "./hard-mode-file.ts";
import { createHardModeReader } from "./hard-mode-file.ts";
import type { ChangeFile, LogFile, ResponseFile } from "./palette-file.ts";
import { createChangeReader, createLogReader, createResponseReader } from "./palette-file.ts";
import type { FaultNames } from "./read-actions.ts";
import { createActionReader } from "./read-actions.ts";

interface PanelFile {
  readonly name: string;
  readonly takes: Microseconds;
  readonly text?: string;
  readonly servers?: string;
  readonly comesAfter?: Microseconds;
  readonly seenBy?: string;
}

interface PlayerActionFile {
  readonly name: string;
  readonly done: string;
  readonly means: string;
  readonly takes: Microseconds;
  readonly does: readonly Action[];
  readonly loses?: Microseconds;
  readonly because: string;
}

interface AnswerFile {
  readonly text: string;
  readonly correct?: boolean;
  readonly reply: string;
}

interface QuestionFile {
  readonly text: string;
  readonly answers: readonly AnswerFile[];
}

type ClueFile = Omit<Explanation["clue"], "panel"> & { readonly look: string };

/** The contents of a drill file. */
export interface DrillFile extends Partial<Omit<Explanation, "chapter" | "summary" | "clue" | "falseLead">> {
  readonly hard?: HardModeFile;
  readonly story?: string;
  readonly clue?: ClueFile;
  readonly drill: string;
  readonly graph: true;
  readonly variants?: true;
  readonly customers?: string;
  readonly lost: string;
  readonly order?: number;
  readonly leads?: boolean;
  readonly begins: number;
  readonly pagedAt?: Microseconds;
  readonly ends: Microseconds;
  readonly faults?: Readonly<Record<string, Incident>>;
  readonly releases?: Readonly<Record<string, Rollout>>;
  readonly returns?: boolean;
  readonly worth: number;
  readonly currency?: string;
  readonly status: readonly string[];
  readonly waits?: boolean;
  readonly changes?: readonly ChangeFile[];
  readonly logs?: readonly LogFile[];
  readonly responses?: readonly ResponseFile[];
  readonly formerly?: Readonly<Record<string, readonly string[]>>;
  readonly looks?: Readonly<Record<string, PanelFile>>;
  readonly actions?: Readonly<Record<string, PlayerActionFile>>;
  readonly question?: QuestionFile;
  readonly chapter: string;
}

/** A placeholder, because the graph is parsed before the rest of the file. */
const graphPlaceholder: Reader<true> = {
  expects: "a service graph, or the name of its file",
  takesMap: true,
  read: () => true,
};

/** A placeholder, because variants are expanded before the file is parsed. */
const variantsPlaceholder: Reader<true> = { expects: "a list of maps from names to values", read: () => true };

/** Parses a time such as "3:00" into minutes after midnight. */
const clockTime: Reader<number> = {
  expects: "a time of day such as 3:00",
  read(node, path, context) {
    const minutes = parseMinutes(node.kind === "scalar" ? node.text : "");
    if (minutes !== undefined) return minutes;
    return context.reject(node.at, path, "Expected a time of day.", 'Use a time such as "3:00".');
  },
};

/** The panels that every drill has. */
export const standardPanels: readonly Panel[] = [
  { id: "services", kind: "services", name: "Service dashboard", takes: minute },
  { id: "customer", kind: "trace", name: "Trace a request", takes: minute },
  { id: "changes", kind: "changes", name: "Recent changes", takes: minute },
];

const sentence = text(300);
const paragraph = text(2_000);

const panel = object<PanelFile>({
  name: "a panel",
  fields: {
    name: required(text(80), "The button label."),
    takes: withDefault(duration(), "How long it takes to open.", minute, "1 min"),
    text: { ...optional(paragraph, "The text to display.", "none; use `servers`"), formerKey: "says" },
    servers: optional(referenceTo("service"), "Lists each server of this service.", "none; use `text`"),
    comesAfter: optional(
      duration(1),
      "How long a colleague takes to reply. The player can keep working meanwhile.",
      "immediately",
    ),
    seenBy: optional(
      referenceTo("service"),
      "In team play, the service whose engineer sees the panel.",
      "the service in `servers`, or the scribe",
    ),
  },
  check({ text: content, servers, comesAfter }, path, context) {
    if ((content === undefined) === (servers === undefined)) {
      context.rejectAt(path, "A panel shows either text or servers.", "Set either text or servers.");
    } else if (servers !== undefined && comesAfter !== undefined) {
      const hint = "Use takes to set how long the panel takes to open.";
      context.rejectAt(join(path, "comesAfter"), "Only a text panel can be delayed.", hint);
    }
  },
});

const createPlayerActionReader = (names: FaultNames): Reader<PlayerActionFile> =>
  object<PlayerActionFile>({
    name: "an action",
    fields: {
      name: required(text(80), "The button label, such as Restart orders."),
      done: required(text(80), "The timeline entry, such as Restarted orders."),
      means: required(sentence, "What the player should know before choosing it."),
      takes: required(duration(1), "Time until the player can do something else."),
      does: required(
        listOf(createActionReader(names), 0),
        "Its effects on the simulation. Use an empty list for none.",
      ),
      loses: optional(duration(1), "How much recent order data is permanently lost when it takes effect.", "none"),
      because: required(paragraph, "Why it helps or doesn't, for the walkthrough."),
    },
  });

const question = object<QuestionFile>({
  name: "a question",
  fields: {
    text: { ...required(sentence, "The question, asked before the debrief."), formerKey: "asks" },
    answers: required(
      listOf(
        object<AnswerFile>({
          name: "an answer",
          fields: {
            text: { ...required(sentence, "The answer."), formerKey: "says" },
            correct: { ...optional(boolean, "Whether this is the correct answer.", "false"), formerKey: "right" },
            reply: required(sentence, "Feedback for a player who picks it."),
          },
        }),
        2,
      ),
      "The choices. Exactly one is correct.",
    ),
  },
  check({ answers }, path, context) {
    if (answers.filter(({ correct }) => correct === true).length === 1) return;
    context.rejectAt(`${path}.answers`, "Exactly one answer must be correct.", "Add correct: true to one of them.");
  },
});

const statusTexts = [
  "All systems operational.",
  "Some customers are unable to use the service. We're working on it.",
  "The service is down. We're working on it.",
] as const;

const onCallChapter = "operate/on-call-incidents";

/** The parts of the console that each service's engineer sees separately in team play. */
const perService = ["services", "instances", "logs"];

/** The fields shown in the debrief. */
const explanation = {
  story: optional(paragraph, "What happened.", "a list of the faults"),
  whyTonight: optional(paragraph, "Why it happened tonight rather than any other night.", "none"),
  clue: optional(
    object<ClueFile>({
      name: "a clue",
      fields: {
        description: { ...required(sentence, "The observation that points to the cause."), formerKey: "says" },
        look: required(
          text(60),
          "The panel that shows it: a name from `looks`, or services, instances, logs, customer (traces), or changes.",
        ),
        seenBy: optional(
          referenceTo("service"),
          "In team play, the service whose metrics or logs show it.",
          "every engineer",
        ),
      },
    }),
    "The clue that points to the cause.",
    "a pointer to the graphs",
  ),
  leavesOut: optional(paragraph, "What the model leaves out.", "none"),
  chapter: withDefault(text(100), "The related chapter, such as robust/overload.", onCallChapter, onCallChapter),
  claim: optional(text(100), "The claim that demonstrates the same mechanism.", "none"),
  after: optional(
    object<NonNullable<Explanation["after"]>>({
      name: "a public incident",
      fields: {
        incident: required(text(100), "Its name and year."),
        description: { ...required(sentence, "A short summary."), formerKey: "says" },
        url: required(text(500), "The URL of the incident report."),
      },
    }),
    "A similar real incident.",
    "none",
  ),
} as const;

function checkFile(
  { status, clue, leads, looks = {}, actions, responses }: DrillFile,
  _path: string,
  context: ParseContext,
): void {
  if (actions !== undefined && responses !== undefined) {
    context.rejectAt("responses", "A drill with its own actions has no palette.", "Remove actions or responses.");
  }
  const builtIn = leads === true ? [] : standardPanels.map(({ id }) => id);
  for (const id of builtIn.filter((name) => Object.hasOwn(looks, name))) {
    context.rejectAt(`looks.${id}`, `Every drill already has a panel named "${id}".`, "Rename yours.");
  }
  const panelIds = [...new Set([...builtIn, ...(leads === true ? [] : perService), ...Object.keys(looks)])];
  if (clue !== undefined && !panelIds.includes(clue.look)) {
    context.rejectAt("clue.look", `The drill has no panel "${clue.look}".`, suggest(clue.look, panelIds));
  }
  if (clue?.seenBy !== undefined && !perService.includes(clue.look)) {
    context.rejectAt("clue.seenBy", `The panel "${clue.look}" already determines who sees it.`, "Remove seenBy.");
  }
  if (status.length !== 3)
    context.rejectAt(
      "status",
      "The status page needs three messages.",
      "List one each for healthy, degraded, and down.",
    );
}

/** Returns the reader for a whole drill file. */
export const createDrillFileReader = (names: FaultNames): Reader<DrillFile> =>
  object<DrillFile>({
    name: "a drill",
    check: checkFile,
    fields: {
      drill: required(text(100), "The alert text."),
      graph: required(graphPlaceholder, "The services to simulate."),
      variants: optional(
        variantsPlaceholder,
        "Values for each `$name` in the file. Attempts cycle through them.",
        "one",
      ),
      customers: optional(referenceTo("source"), "The source that represents customer traffic.", "the first source"),
      lost: withDefault(text(60), "The label for the impact count.", "failed requests", "failed requests"),
      order: {
        ...optional(count(1, 1_000), "Position among drills that `course.yaml` doesn't list.", "last"),
        formerKey: "evening",
      },
      leads: optional(
        boolean,
        "Whether the player is the incident commander, with people to ask but no dashboards.",
        "false",
      ),
      begins: withDefault(clockTime, "The time of day when the simulation starts.", 180, "3:00"),
      pagedAt: {
        ...optional(duration(1), "When the player is paged, measured from the start.", "4 min after the first fault"),
        formerKey: "rings",
      },
      ends: withDefault(duration(1), "When the player hands off.", 42 * minute, "42 min"),
      faults: optional(recordOf("faults", incident, 0), "The faults to inject, by name.", "nothing"),
      releases: optional(recordOf("rollouts", rollout, 0), "Deploys and config changes, by name.", "none"),
      returns: optional(
        boolean,
        "Whether the faults recur the next night, to show if the root cause remains.",
        "false",
      ),
      worth: withDefault(number(0, 1_000_000), "Revenue lost per failed request.", 1.2, "1.2"),
      currency: optional(sentence, "The symbol before amounts of money.", "€"),
      status: withDefault(
        listOf(sentence, 3),
        "Status page messages for healthy, degraded, and down.",
        [...statusTexts],
        "three generic messages",
      ),
      waits: optional(boolean, "Whether waiting is the correct response.", "false"),
      changes: optional(listOf(createChangeReader(names), 0), "The change log, including irrelevant changes.", "none"),
      logs: optional(
        listOf(createLogReader(names), 0),
        "Log lines in addition to those derived from requests.",
        "none",
      ),
      responses: optional(listOf(createResponseReader(names), 0), "Overrides for palette actions.", "none"),
      looks: optional(recordOf("looks", panel, 0), "Documents to read and people to ask.", "none"),
      actions: optional(
        recordOf("actions", createPlayerActionReader(names)),
        "The drill's own actions, which replace the palette.",
        "the palette",
      ),
      formerly: optional(
        recordOf("lists of actions", listOf(text(200), 0), 0),
        "The palette actions that replace each of a converted drill's `actions`, so that old links still play.",
        "none",
      ),
      hard: optional(createHardModeReader(names), "The false lead that hard mode adds.", "no hard mode"),
      question: optional(question, "The closing question.", "where the incident started"),
      ...explanation,
    },
  });
