// Chooses a race's clearest evidence among its cases, and prints it.
import type { Cause, Replay } from "../types.ts";

export interface Reproduction extends Omit<Replay, "staggered"> {
  /** Whether it only happened while the probe held a call back. It's missing if too few cases ran to tell. */
  readonly needsDelay?: boolean;
}

export function chooseReproduction(causes: readonly Cause[], isComplete: boolean): Reproduction | undefined {
  const replays = causes.flatMap(({ replay }) => replay ?? []);
  // A held call shows which request read what, and a commit is the hardest thing for a user to delay.
  const score = ({ reads, delay, write }: Replay): number =>
    8 * Number(reads.length > 0) +
    (delay ? 4 + 2 * Number(delay.position !== "commit") + Number(delay.call === write) : 0);
  const [clearest] = replays.toSorted((a, b) => score(b) - score(a));
  const together = replays.find(({ delay }) => delay === undefined);
  if (clearest === undefined) return undefined;
  const { staggered, ...evidence } = clearest;
  if (together) return { ...evidence, commands: together.commands, needsDelay: false };
  return isComplete ? { ...evidence, commands: staggered, needsDelay: true } : evidence;
}

const indent = (text: string): string[] => text.split(/\r?\n/).map((line) => `    ${line.replaceAll("\t", "  ")}`);

function formatDelay({ delay, needsDelay, write }: Reproduction): string[] {
  if (delay === undefined) return ["  It happened when both started at once. It may take several tries."];
  const lead = needsDelay
    ? "It needs a delay: it only happened with a call held back. Make the first request"
    : `It ${needsDelay === false ? "also happened when both started at once" : "may need a delay"}. If a few tries miss it, make the service`;
  const where = delay.position === "commit" ? "before it commits" : delay.position;
  const advice = `  ${lead} sleep ${delay.seconds} s ${where}`;
  return delay.call === write ? [`${advice} that write.`] : [`${advice}:`, ...indent(delay.call)];
}

export function formatReproduction(reproduction: Reproduction | undefined): string[] {
  if (reproduction === undefined) return [];
  const { reads, write, commands } = reproduction;
  const origins = commands.some((line) => line.includes("${SERVICE2"))
    ? "SERVICE and SERVICE2 to the URLs of two test instances"
    : "SERVICE to a test instance's URL";
  return [
    ...(reads.length > 0
      ? [`  Stale read${reads.length > 1 ? " (one of these)" : ""}:`, ...reads.flatMap(indent)]
      : []),
    ...(write === undefined ? [] : ["  Conflicting write, by the other request:", ...indent(write)]),
    commands.length === 0
      ? "  There are no curl commands, because a request uses a WebSocket or has a body over 20 kB."
      : `  To reproduce it in Bash, start from fresh data, and set ${origins}:`,
    ...commands.flatMap(indent),
    ...formatDelay(reproduction),
  ];
}
