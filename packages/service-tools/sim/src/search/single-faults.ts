import type { FaultKind } from "../api.ts";
import type { Fault, FaultEffect, FaultSite, Message, RunResult } from "../model.ts";
import type { Settings } from "../options.ts";
import { connectionOf, findRepeats, isWrite } from "./message-shapes.ts";

export interface FaultPlan {
  /** In the order to try them. */
  readonly faults: readonly Fault[];
  /** The number of messages that could get a fault, including `repeats`. */
  readonly messages: number;
  readonly repeats: number;
  /** The messages that get a fault. */
  readonly covered: ReadonlySet<Message>;
}

/** Returns the entry in the `faults` option that enables a fault. */
export const optionFor = ({ kind }: FaultEffect): FaultKind => (kind === "slow-commit" ? "delay" : kind);

/** The durations differ, so that between them they outlast the common timeouts and lease lengths. */
function listEffects({ message, targets }: FaultSite): FaultEffect[] {
  const always: FaultEffect[] = [
    { kind: "reset", deliveredPercent: 0, closeWith: "fin" },
    { kind: "delay", deliveredPercent: 0, durationMs: 10_000 },
  ];
  const partition: FaultEffect = { kind: "partition", durationMs: 60_000 };
  if (message.segment === "syn") return [...always, partition];
  return [
    ...always,
    ...Array.from(
      { length: message.commits },
      (_, index) => ({ kind: "slow-commit", index, durationMs: 10_000 }) as const,
    ),
    ...targets.map((host) => ({ kind: "crash", host, durationMs: 1000, isSent: false }) as const),
    { kind: "reset", deliveredPercent: 100, closeWith: "rst" },
    ...targets.slice(0, 1).map((host) => ({ kind: "pause", host, durationMs: 35_000 }) as const),
    partition,
  ];
}

/** Takes one fault from each message in turn. Each request and response pair starts with a different kind. */
function interleave(lists: readonly (readonly Fault[])[]): Fault[] {
  const rounds: Fault[][] = [];
  for (const [index, list] of lists.entries()) {
    for (const round of list.keys()) (rounds[round] ??= []).push(list[(round + (index >> 1)) % list.length]!);
  }
  return rounds.flat();
}

/** Lists each enabled fault at each distinct message of a fault-free run. Writes and their responses come first. */
export function planSingleFaults(baseline: RunResult, settings: Settings): FaultPlan {
  const repeated = findRepeats(baseline);
  const isSkipped = ({ message }: FaultSite): boolean =>
    repeated.has(message) && (settings.skipRepeats || message.phase === "settling");
  const [writes, others]: [Fault[][], Fault[][]] = [[], []];
  const writing = new Set<string>();
  const covered = new Set<Message>();
  let repeats = 0;
  for (const site of baseline.sites) {
    const { at, word, message } = site;
    if (message.isRequest) writing[isWrite(message) ? "add" : "delete"](connectionOf(message));
    if (isSkipped(site)) {
      if (message.phase === "open") repeats++;
      continue;
    }
    const faults = listEffects(site)
      .filter((effect) => settings.faults.includes(optionFor(effect)))
      .map((effect): Fault => {
        if (effect.kind === "reset") return { at, word, ...effect };
        return { at, word, ...effect, durationMs: Math.min(effect.durationMs, settings.maxFaultDuration) };
      });
    covered.add(message);
    (writing.has(connectionOf(message)) ? writes : others).push(faults);
  }
  return { faults: [...interleave(writes), ...interleave(others)], messages: covered.size + repeats, repeats, covered };
}
