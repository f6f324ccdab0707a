import type { Microseconds } from "@fieldbook/kernel";
import type { Action, Incident, ServiceGraph } from "@fieldbook/load";
import { toActionId, buildPalette } from "./build-palette.ts";
import { forever, minute, parseClock } from "./clock.ts";
import type { AuthoredLog, Drill, Explanation, Fault, Panel, PlayerAction, Question } from "./drill.ts";
import type { DrillFile } from "./drill-file.ts";
import { standardPanels } from "./drill-file.ts";
import type { RevertibleChange } from "./verb-effects.ts";

/** How much of the next night to simulate, before and after the faults recur. */
const nextNight = { before: 3 * minute, after: 12 * minute } as const;

/** The default time from the first fault to the page. */
const defaultDetectionTime = 4 * minute;

/** Builds one variant of a drill from its file, filling in everything that the author left out. */
export function buildDrill(file: DrillFile, baseGraph: ServiceGraph): Drill {
  const { drill: name, lost, leads = false, begins, ends, worth, status, waits = false } = file;
  const incidents = Object.values(file.faults ?? {});
  const rollouts = Object.values(file.releases ?? {});
  const jobs = Object.values(baseGraph.sources).flatMap(({ arrivals }) =>
    arrivals.kind === "job" ? arrivals.startsAt : [],
  );
  const firstFaultAt = Math.min(file.pagedAt ?? ends, ...[...incidents, ...rollouts].map(({ at }) => at), ...jobs);
  const pagedAt = file.pagedAt ?? Math.floor(firstFaultAt / minute) * minute + defaultDetectionTime;
  const recursAt = file.returns === true ? ends + nextNight.before : undefined;
  const { order } = file;
  // A shared graph file may have incidents meant for other experiments.
  const actual = { ...baseGraph, duration: ends, incidents, rollouts };
  const changes = buildChanges(file);
  const faults = buildFaults(file);
  const changesBeforePage = changes.filter(({ time = 0 }) => time <= pagedAt);
  return {
    name,
    graph:
      recursAt === undefined
        ? actual
        : {
            ...actual,
            duration: recursAt + nextNight.after,
            incidents: [...incidents, ...incidents.map(shiftBy(recursAt - firstFaultAt))],
          },
    customers: file.customers ?? Object.keys(baseGraph.sources)[0]!,
    lost,
    ...(order !== undefined && { order }),
    leads,
    begins,
    pagedAt,
    ends,
    ...(recursAt !== undefined && { returns: recursAt }),
    worth,
    ...(file.currency !== undefined && { currency: file.currency }),
    baseline: Math.max(minute, Math.floor(firstFaultAt / minute) * minute),
    panels: buildPanels(file),
    palette: file.actions === undefined,
    actions:
      file.actions === undefined
        ? buildPalette(actual, changesBeforePage, file.responses ?? [])
        : buildCustomActions(file),
    formerly: Object.fromEntries(
      Object.entries(file.formerly ?? {}).map(([id, replacements]) => [id, replacements.map(toActionId)]),
    ),
    changes: changes.map((revertible) => {
      const { undo: _, ...change } = revertible;
      return change;
    }),
    faults,
    logs: buildLogs(file, incidents),
    variants: [],
    status: [status[0]!, status[1]!, status[2]!],
    waits,
    question: buildQuestion(file, actual),
    debrief: buildExplanation(file, faults),
  };
}

const shiftBy =
  (offset: Microseconds) =>
  (incident: Incident): Incident => ({ ...incident, at: incident.at + offset, until: incident.until + offset });

const buildCustomActions = ({ actions = {} }: DrillFile): readonly PlayerAction[] =>
  Object.entries(actions).map(([id, action]) => {
    // A restart is complete when it ends. Any other action is complete once its last effect starts.
    const times = action.does.map((effect) =>
      effect.kind === "down" && effect.until < forever ? effect.until : effect.at,
    );
    return { id, ...action, ready: Math.max(0, ...times) };
  });

function buildChanges({ changes = [], faults = {}, returns, begins, ends }: DrillFile): readonly RevertibleChange[] {
  const count = Object.keys(faults).length;
  const undo = (cause: number, at: Microseconds): readonly Action[] => {
    if (cause >= count) return [{ kind: "roll-back", at, rollout: cause - count }];
    // Without its cause, a fault doesn't recur the next night either.
    return [cause, ...(returns === true ? [cause + count] : [])].map((incident) => ({
      kind: "end-incident",
      at,
      incident,
    }));
  };
  const parsed = changes.map(({ causes = [], ...change }): RevertibleChange => {
    const time = parseClock({ begins, ends }, change.at);
    return {
      ...change,
      ...(change.flag !== undefined && { kind: "flag" }),
      ...(time !== undefined && { time }),
      undo: (at) => causes.flatMap((cause) => undo(cause, at)),
    };
  });
  // Variants move changes around in time. A change with no time of day keeps its position.
  const timed = parsed.filter(({ time }) => time !== undefined).toSorted((a, b) => a.time! - b.time!);
  return parsed.map((change) => (change.time === undefined ? change : timed.shift()!));
}

/** Lists the faults that have a description, or all of them by name if none has one. */
function buildFaults({ faults = {} }: DrillFile): readonly Fault[] {
  const isDescribed = Object.values(faults).some(({ description }) => description !== undefined);
  return Object.entries(faults).flatMap(([name, { description }], incident) =>
    isDescribed && description === undefined
      ? []
      : { incident, description: description ?? name.replaceAll(/[-_]/g, " ") },
  );
}

const buildLogs = ({ logs = [], ends }: DrillFile, incidents: readonly Incident[]): readonly AuthoredLog[] =>
  logs.map(({ at, instance, ...line }) => {
    const fault = line.during === undefined ? undefined : incidents[line.during];
    return {
      ...line,
      ...(instance !== undefined && { instance: `${line.service}-${instance}` }),
      from: at ?? fault?.at ?? 0,
      until: at ?? fault?.until ?? ends,
    };
  });

function buildPanels({ looks = {}, leads = false }: DrillFile): readonly Panel[] {
  const custom = Object.entries(looks).map(([id, { name, takes, text = "", servers, comesAfter, seenBy }]): Panel => {
    if (servers !== undefined) return { id, kind: "servers", name, takes, service: servers, seenBy: seenBy ?? servers };
    const time = comesAfter === undefined ? { takes, comesAfter: 0 } : { takes: 0, comesAfter };
    return { id, kind: "text", name, text, ...time, ...(seenBy === undefined ? {} : { seenBy }) };
  });
  return leads ? custom : [...standardPanels, ...custom];
}

/** Returns the author's question, or one that asks where the first fault was. */
function buildQuestion({ question }: DrillFile, { services, incidents = [], rollouts = [] }: ServiceGraph): Question {
  if (question !== undefined) {
    const answers = question.answers.map(({ correct: isCorrect = false, ...answer }) => ({ ...answer, isCorrect }));
    return { text: question.text, answers };
  }
  const [first] = [...incidents, ...rollouts].toSorted((a, b) => a.at - b.at);
  const elsewhere = "Outside any one service";
  const correct = first !== undefined && "service" in first ? `In ${first.service}` : elsewhere;
  const reply = `The first fault was ${correct[0]!.toLowerCase()}${correct.slice(1)}.`;
  const choices = [...Object.keys(services).map((name) => `In ${name}`), elsewhere];
  return {
    text: "Where did the incident start?",
    answers: choices.map((text) => ({ text, isCorrect: text === correct, reply })),
  };
}

function buildExplanation(file: DrillFile, faults: readonly Fault[]): Explanation {
  const { story, whyTonight = "", clue, leavesOut = "", chapter, claim, after } = file;
  const { look: panel, ...evidence } = clue ?? {
    look: "services",
    description: "Compare each service's graphs before and after the incident began.",
  };
  return {
    summary:
      story ??
      (faults.length === 0 ? "" : `What went wrong: ${faults.map(({ description }) => description).join("; ")}.`),
    whyTonight,
    clue: { ...evidence, panel },
    leavesOut,
    chapter,
    ...(claim !== undefined && { claim }),
    ...(after !== undefined && { after }),
  };
}
