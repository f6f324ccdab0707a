// Lists the incidents with a person's progress, and suggests the next one.
import { formatAlertTitle } from "@fieldbook/content/incident-file";
import { quoteForShell } from "@fieldbook/kernel/internal";
import {
  assertCanRun,
  formatAptCommand,
  getUserShell,
  incidents,
  incidentsByDifficulty,
  isInOurContainer,
  listMissingPackages,
  listOwnPackages,
  listUninstalled,
  packageNotes,
  UnsupportedMachineError,
  wrap,
} from "@fieldbook/rehearse";
import type { AnyIncident, FileIncident } from "@fieldbook/rehearse";
import type { Environment, ExitCode } from "../../command-line.ts";
import { getContainerCommand } from "./container/command.ts";
import { readEditionIncidents } from "./edition-incidents.ts";
import type { EditionIncident } from "./edition-incidents.ts";
import { getWidth, print } from "./print.ts";
import type { Output } from "./print.ts";
import type { Progress } from "./progress.ts";
import { getDifficulty, listReachableMarkdown, sortWithBuiltIn } from "./stock-incidents.ts";

const nameWidth = 17;

/** Returns the argument that plays a listed incident. */
const formatName = ({ name, file }: AnyIncident): string => quoteForShell(file?.page?.name ?? name);

const formatPassed = (incident: AnyIncident, progress: Progress): string =>
  `${progress.countPassed(incident)} of ${incident.complications.length} passed`;

/** Picks the easiest of the incidents with the fewest passes, so that you meet them all before repeating one. */
const findNext = (progress: Progress, stock = sortWithBuiltIn(listReachableMarkdown())): AnyIncident | undefined =>
  stock
    .filter((incident) => progress.countPassed(incident) < incident.complications.length)
    .toSorted((a, b) => progress.countPassed(a) - progress.countPassed(b))[0];

const formatNext = (next: AnyIncident | undefined, command: string): string =>
  next === undefined
    ? "You've passed every variation. To test your own runbook, add --runbook FILE."
    : `Next:     ${command} ${formatName(next)}`;

/**
 * Formats the last lines of a grade. They offer another variation of the same incident, if one is left.
 *
 * @param options Added to the command for another variation.
 */
export function formatProgress(incident: AnyIncident, progress: Progress, options = ""): readonly string[] {
  const summary = `Progress: ${formatName(incident)}, ${formatPassed(incident, progress)}`;
  const { file, complications } = incident;
  if (file !== undefined && file.page === undefined) return [];
  const hasMore = progress.countPassed(incident) < complications.length;
  if (file !== undefined && !file.isStock && !(hasMore && complications.length > 1)) return [summary];
  return [
    summary,
    formatNext(hasMore ? incident : findNext(progress), getUserShell().command) + (hasMore ? options : ""),
  ];
}

/** Returns the reason that this machine can't run an incident, if there is one. */
function findObstacle(incident: AnyIncident): string | undefined {
  try {
    assertCanRun(incident);
    return undefined;
  } catch (error) {
    if (error instanceof UnsupportedMachineError) return error.message;
    throw error;
  }
}

interface Setup {
  readonly platform: NodeJS.Platform;
  /** The Debian packages that any incident lacks. */
  readonly missing: readonly string[];
  /** The reason that one incident can't run here. */
  readonly obstacle: string;
}

/** Returns the lines that say what this machine still needs. */
export function formatSetup({ platform, missing, obstacle }: Setup): readonly string[] {
  if (platform !== "linux" || missing.length === 0) return [wrap(obstacle, 80, "")];
  // A command gets its own line, so that it can be copied.
  const install = wrap(formatAptCommand(missing), 78, "  ").replaceAll("\n", " \\\n");
  return [
    "Without a container, some need more programs. On Debian or Ubuntu:",
    install,
    "",
    wrap(packageNotes, 80, ""),
  ];
}

/** Suggests the next incident. If any can't run on this machine, the `--container` command comes before the reason. */
function formatFooter(next: AnyIncident | undefined, containerCommand: string): readonly string[] {
  const nativeNext = formatNext(next, getUserShell().command);
  for (const incident of new Set([next ?? incidentsByDifficulty[0]!, ...incidentsByDifficulty])) {
    const obstacle = findObstacle(incident);
    if (obstacle === undefined) continue;
    // A file's incident may need its own packages, which only its obstacle names.
    const missing =
      incident.file === undefined ? listMissingPackages(incidents.flatMap(({ programs }) => programs)) : [];
    const setup = formatSetup({ platform: process.platform, missing, obstacle });
    if (isInOurContainer()) return [nativeNext, "", ...setup];
    if (incident === next) {
      const reason = "That uses Podman or Docker, because this machine can't run it directly.";
      return [formatNext(next, containerCommand), "", reason, ...setup];
    }
    const offer = "This machine can't run some of them directly. To use Podman or Docker:";
    return [nativeNext, "", offer, `  ${containerCommand} ${formatName(incident)}`, "", ...setup];
  }
  return [nativeNext];
}

/** Formats an edition's incidents. Their names are too long to share a line with their alerts. */
function formatOwn(own: readonly EditionIncident[], progress: Progress, width: number): readonly string[] {
  if (own.length === 0) return [];
  const indent = " ".repeat(nameWidth);
  const lines = own.flatMap(({ name, incident, problem }) => [
    quoteForShell(name),
    ...(incident === undefined
      ? [wrap(`Can't be played. ${problem}`, width, indent)]
      : [wrap(formatAlertTitle(incident.alert), width, indent), indent + formatPassed(incident, progress)]),
  ]);
  return ["Your edition's incidents:", "", ...lines, "", "Fieldbook's incidents:", ""];
}

/** They have their own key in the JSON, because a program may run every entry of `incidents` with a bare `--runbook`. */
function describeMarkdown(markdown: readonly FileIncident[], progress: Progress, usesContainer: boolean) {
  const missing = usesContainer ? [] : listUninstalled(markdown.flatMap(({ file }) => listOwnPackages(file)));
  return markdown.map((incident) => ({
    name: incident.name,
    summary: incident.summary,
    lesson: incident.file.lesson,
    complications: incident.complications.length,
    missingPackages: listOwnPackages(incident.file).filter((name) => missing.includes(name)),
    difficulty: getDifficulty(incident),
    passed: progress.countPassed(incident),
  }));
}

export function listIncidents(
  output: Output & { readonly progress: Progress },
  environment: Environment,
  usesContainer: boolean,
): ExitCode {
  const { progress } = output;
  const { own, warning } = readEditionIncidents(environment);
  if (warning !== undefined) output.terminal.err(`Warning: ${warning}\n`);
  const playable = own.flatMap(({ incident }) => incident ?? []);
  const markdown = listReachableMarkdown(own);
  const stock = sortWithBuiltIn(markdown);
  const next = playable.find((incident) => progress.countPassed(incident) === 0) ?? findNext(progress, stock);
  const ownRows = own.map(({ name, incident, problem }) => ({
    name,
    summary: incident && formatAlertTitle(incident.alert),
    passed: incident === undefined ? undefined : progress.countPassed(incident),
    problem,
  }));
  const containerCommand = getContainerCommand(environment);
  const rows = incidents.map((incident) => ({
    name: incident.name,
    summary: incident.summary,
    runbook: incident.runbook,
    complications: incident.complications.length,
    missingPackages: usesContainer ? [] : listMissingPackages(incident.programs),
    difficulty: incident.difficulty,
    passed: progress.countPassed(incident),
  }));
  const lines = [
    ...formatOwn(own, progress, getWidth(output.terminal)),
    ...stock.flatMap((incident) => [
      wrap(incident.summary, getWidth(output.terminal), incident.name.padEnd(nameWidth)),
      `${" ".repeat(nameWidth)}${getDifficulty(incident)}, ${formatPassed(incident, progress)}`,
    ]),
    "",
    ...(usesContainer ? [formatNext(next, containerCommand)] : formatFooter(next, containerCommand)),
  ];
  const markdownIncidents = output.isJson ? describeMarkdown(markdown, progress, usesContainer) : [];
  print(output, { editionIncidents: ownRows, incidents: rows, markdownIncidents }, lines.join("\n"));
  return 0;
}
