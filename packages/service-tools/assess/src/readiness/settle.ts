/** The rule for a service's verdict, and the lines that settle an unknown item. */
import { decideVerdict } from "@fieldbook/kernel/verdict";
import type { CheckResult, ToolVerdict } from "@fieldbook/kernel/verdict";
import { stringify } from "yaml";
import type { Timestamp } from "../input/timestamp.ts";
import { formatDate, msPerDay } from "../input/timestamp.ts";
import type { ServiceReport } from "./check-services.ts";
import type { ItemResult, Result } from "./item-result.ts";

const checkResults: Readonly<Record<Result, CheckResult>> = {
  failed: "failed",
  expired: "failed",
  unknown: "unknown",
  waived: "excused",
  passed: "passed",
};

/** Decides the verdict for these services. A service only has no items if `drop:` has excused each of them by name. */
export const decideReadiness = (services: readonly Pick<ServiceReport, "findings">[]): ToolVerdict =>
  decideVerdict(
    services.flatMap(({ findings }): readonly CheckResult[] =>
      findings.length === 0 ? ["excused"] : findings.map(({ result }) => checkResults[result]),
    ),
  );

/** Any one of these lines settles an unknown item. */
export interface Settlement {
  /** A record with evidence. Undefined if only a file can show the item. */
  readonly record: string | undefined;
  readonly waiver: string;
  /** An entry for `items:` in `fieldbook.yaml`. */
  readonly drop: string;
}

const suggestedDays = 90;

export const formatSignOff = (service: string, item: string, now: Timestamp): string =>
  JSON.stringify({ service, item, result: "passed", at: formatDate(now), by: "Your name", note: "what you saw" });

/** Returns undefined unless the item is unknown. */
export function findSettlement(finding: ItemResult, service: string, now: Timestamp): Settlement | undefined {
  const { item, result, needsFile } = finding;
  if (result !== "unknown") return undefined;
  const until = formatDate(now + suggestedDays * msPerDay);
  const expiry = JSON.stringify({ service, what: "what expires", expires: until });
  const signOff = needsFile === true ? undefined : formatSignOff(service, item.id, now);
  return {
    record: signOff ?? (item.shownBy === "expiry" && item.requires === undefined ? expiry : undefined),
    waiver: JSON.stringify({ service, item: item.id, waived: "your reason", until, by: "Your name" }),
    drop: `- { drop: ${stringify(item.id).trim()}, why: your reason }`,
  };
}

/** A sentence, and the lines to copy. */
export interface SettlementGroup {
  readonly title: string;
  readonly lines: readonly string[];
}

/** Lists a line for each unknown item. An item that several services lack is only shown for the first of them. */
export function listSettlements(services: readonly ServiceReport[], now: Timestamp): readonly SettlementGroup[] {
  const all = services.flatMap(({ service, findings }) =>
    findings.flatMap((finding) => {
      const settlement = findSettlement(finding, service, now);
      return settlement === undefined ? [] : [{ ...settlement, id: finding.item.id }];
    }),
  );
  const byItem = Map.groupBy(all, ({ id, record }) => `${id} ${record === undefined}`);
  const shown = [...byItem.values()].map(([first]) => first!);
  const repeat = shown.length < all.length ? " Do the same for each service that lacks the item." : "";
  const waivers = shown.filter(({ record }) => record === undefined).map(({ waiver }) => waiver);
  return [
    {
      title: `Once you have the evidence, add its line to records.jsonl, next to fieldbook.yaml.${repeat}`,
      lines: shown.flatMap(({ record }) => record ?? []),
    },
    waivers.length > 0
      ? {
          title: `These need a file as evidence (see --explain). Until then, waive them in records.jsonl, as you can any item.${repeat}`,
          lines: waivers,
        }
      : {
          title: "To accept a risk instead, waive the item in records.jsonl.",
          lines: shown.slice(0, 1).map(({ waiver }) => waiver),
        },
    {
      title:
        "If an item doesn't apply to any of your services, drop it under items: in fieldbook.yaml. Add that key if it's missing.",
      lines: shown.slice(0, 1).map(({ drop }) => drop),
    },
  ].filter(({ lines }) => lines.length > 0);
}
