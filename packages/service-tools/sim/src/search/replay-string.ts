// A replay string is a seed, then each fault as "KIND,MESSAGE,WORD,PERCENT,MS,TARGET".
// A slow commit has its index in place of the percentage.
import { NoVerdictError } from "../errors.ts";
import type { Fault, FaultEffect, TestCase } from "../model.ts";

type Fields = [kind: string, percent: number, ms: number, target: string];

function toFields(fault: Fault): Fields {
  if (fault.kind === "reset") return [fault.kind, fault.deliveredPercent, 0, fault.closeWith];
  if (fault.kind === "delay") return [fault.kind, fault.deliveredPercent, fault.durationMs, ""];
  if (fault.kind === "slow-commit") return ["delay", fault.index, fault.durationMs, "commit"];
  if (fault.kind === "partition") return [fault.kind, 0, fault.durationMs, ""];
  return [fault.kind, fault.kind === "crash" && fault.isSent ? 100 : 0, fault.durationMs, fault.host];
}

function fromFields([kind, deliveredPercent, durationMs, target]: Fields): FaultEffect {
  if (kind === "reset") return { kind, deliveredPercent, closeWith: target === "fin" ? "fin" : "rst" };
  if (kind === "delay" && target === "commit") return { kind: "slow-commit", index: deliveredPercent, durationMs };
  if (kind === "delay") return { kind, deliveredPercent, durationMs };
  if (kind === "pause") return { kind, durationMs, host: target };
  if (kind === "crash") return { kind, durationMs, host: target, isSent: deliveredPercent > 0 };
  return { kind: "partition", durationMs };
}

export const formatReplay = ({ seed, faults }: Required<TestCase>): string =>
  [seed, ...faults.map((fault) => toFields(fault).toSpliced(1, 0, fault.at, fault.word).join())].join(" ");

export function parseReplay(text: unknown): Required<TestCase> {
  const invalid = new NoVerdictError(
    `${JSON.stringify(text)} isn't a replay string. Copy it from the failure's "Replay:" line.`,
  );
  const [seed = "", ...parts] = String(text).trim().split(" ");
  if (!/^\d{1,9}$/.test(seed)) throw invalid;
  const faults = parts.map((part): Fault => {
    const match = /^(reset|delay|partition|pause|crash),([^,]+),(\w+),(100|\d\d?),(\d{1,8}),([^,]*)$/.exec(part);
    if (match === null) throw invalid;
    const [, kind = "", at = "", word = "", percent, ms, target = ""] = match;
    return { at, word, ...fromFields([kind, Number(percent), Number(ms), target]) };
  });
  return { seed: Number(seed), faults };
}
