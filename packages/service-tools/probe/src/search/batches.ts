// A request's cases come in batches. Listing a batch takes clean runs, so it's put off until the batch is needed.
import { succeedsLike } from "../checks/runs.ts";
import type { View } from "../data/normalizer.ts";
import { listUniquePaths } from "../requests/declarations.ts";
import type { Step } from "../types.ts";
import { listCacheCases } from "./cache-cases.ts";
import type { Case, Subject } from "./case.ts";
import { listDeclaredCases, listUniqueCases } from "./declared-cases.ts";
import { listEarlyCases } from "./early-cases.ts";
import { listFaultCases } from "./fault-cases.ts";
import { markLikelyFaults, markLikelyRaces } from "./likely.ts";
import { listLimitCases } from "./limit-cases.ts";
import { findPairState } from "./pair-state.ts";
import { listRaceCases } from "./race-cases.ts";
import type { Rival } from "./race-cases.ts";
import { listReadBackCases } from "./read-back-cases.ts";
import { record } from "./remarks.ts";
import type { Remarks } from "./remarks.ts";
import { listResponseKillCases } from "./response-kill-cases.ts";
import { listRestartCases } from "./restart-cases.ts";
import { describeCopy, findChangedCopies, findRival } from "./rivals.ts";
import { listSeriesCases } from "./series-cases.ts";
import { listShortKeyCases } from "./short-key-cases.ts";
import { learnCleanRun } from "./subject.ts";

/** The request whose cases are being listed. */
export interface BatchContext {
  readonly steps: readonly Step[];
  readonly index: number;
  readonly subject: Subject;
  readonly remarks: Remarks;
}

export interface Batch {
  /** Its name in the list of what was left out. */
  readonly name: string;
  /** Its case numbers start at this multiple of 1,000, after those of the block's earlier batches. */
  readonly block: number;
  /** Whether it may have likely cases. */
  readonly isLikely?: boolean;
  /** Whether it only applies to a request that changes something. */
  readonly needsWrite?: boolean;
  /** The position of the request that it overlaps with. */
  readonly rival?: number;
  list(context: BatchContext): Promise<Case[]>;
}

async function listOverlaps({ subject, remarks }: BatchContext, rival: Rival | undefined): Promise<Case[]> {
  if (rival === undefined) return [];
  const prefix = rival.isOptional ? `races with ${rival.name}: ` : "races: ";
  return (await listRaceCases(subject, rival).catch(record(remarks, prefix, rival.isOptional))) ?? [];
}

/** Lists the overlaps on both real instances. Many servers take one request at a time, so the second isn't optional. */
async function listInstanceOverlaps(context: BatchContext, rival: Rival | undefined): Promise<Case[]> {
  const { service, step } = context.subject;
  if (rival === undefined || service.hasVirtualTime || service.instances === 1) return listOverlaps(context, rival);
  const target = { ...rival.target, instance: 1 };
  const alone = await service.run([target]).catch(record(context.remarks, "on the second instance: "));
  const works = alone !== undefined && succeedsLike(alone.responses[0]!, rival.alone);
  if (alone !== undefined && !works && rival.target === step)
    context.remarks.unknown.push(
      `it gets ${alone.responses[0]!.status} from the second instance. If the service keeps sessions in memory, add --instances 1.`,
    );
  const name = `${rival.name}, on another instance,`;
  const acrossInstances = works ? await listOverlaps(context, { ...rival, target, alone, name }) : [];
  return [
    ...(await listOverlaps(context, { ...rival, alsoRunsAcrossInstances: acrossInstances.length > 0 })),
    ...acrossInstances,
  ];
}

/** Lists the overlaps with one request, on the same worker and on another. */
async function listCasesWith(
  context: BatchContext,
  other: Step,
  mustChange: View | "nothing" = "data",
): Promise<Case[]> {
  const { steps, index, subject, remarks } = context;
  const cases: Case[] = [];
  const { instances, hasVirtualTime } = subject.service;
  for (const instance of hasVirtualTime && instances > 1 ? [0, 1] : [0]) {
    const isNext = instance === 0 && other === steps[index + 1];
    const onError = record(remarks, isNext ? "races: " : `races with ${other.route}: `, !isNext);
    const rival =
      instance === 0 && other === subject.step
        ? describeCopy(subject)
        : await findRival(subject, { ...other, instance }, isNext, mustChange).catch(onError);
    if (rival === undefined && instance > 0 && cases.length > 0)
      remarks.skipped.push(`${other.route} doesn't work on the second worker.`);
    cases.push(...(await listInstanceOverlaps(context, rival)));
  }
  return cases;
}

async function listOwnCases(context: BatchContext): Promise<Case[]> {
  const { service, step, once, twice } = context.subject;
  const races = twice === undefined ? [] : await listCasesWith(context, step);
  return [...markLikelyFaults(listFaultCases(context.subject)), ...markLikelyRaces(races, service.listOwnCalls(once))];
}

async function listChangedCopyCases(context: BatchContext): Promise<Case[]> {
  const cases: Case[] = [];
  for (const rival of await findChangedCopies(context.subject))
    cases.push(...(await listInstanceOverlaps(context, rival)));
  return cases;
}

/** Lists the overlaps with an earlier request, from a state in which neither request has been sent. */
async function listReorderedCases(context: BatchContext, first: Step, hasOverlapped: boolean): Promise<Case[]> {
  const { service: own, step: second } = context.subject;
  const earlier = await findPairState(context.subject, first, hasOverlapped);
  if (earlier === undefined) return [];
  const service = own.startingAfter(earlier);
  const once = await learnCleanRun(service, first, await service.runFirst(first));
  const subject = { service, step: first, once, twice: undefined };
  // One request's sessions may be data while the other's keys are only a cache.
  service.normalizer.expiringKeys = "unknown";
  // Every problem here only skips the pair, because the user never asked for this order.
  const remarks = { unknown: context.remarks.skipped, skipped: context.remarks.skipped };
  const mustChange = own.normalizer.expiringKeys === "data" ? "nothing" : "data";
  const cases = await listCasesWith({ ...context, subject, remarks }, second, mustChange);
  return cases.map((item) => ({ ...item, service }));
}

/** The earlier request of a pair tries first. If it has no cases, the later one tries every other way. */
async function listPairCases(context: BatchContext, position: number): Promise<Case[]> {
  const other = context.steps[position]!;
  if (position > context.index || context.subject.step.role !== "write") return listCasesWith(context, other);
  const cases = await listCasesWith(context, other, "with-expiring");
  const onError = record(context.remarks, `races with ${other.route}: `, true);
  cases.push(...((await listReorderedCases(context, other, cases.length > 0).catch(onError)) ?? []));
  if (cases.length === 0)
    context.remarks.skipped.push(`no overlap with ${other.route}, because they never both work from one state.`);
  return cases;
}

async function listLimitsAndCaches({ steps, subject, remarks }: BatchContext): Promise<Case[]> {
  const limits = await listLimitCases(subject).catch(record(remarks, "races at a limit: ", true));
  const caches = await listCacheCases(subject, steps).catch(record(remarks, "races with a cache: ", true));
  return [...(limits ?? []), ...(caches ?? [])];
}

/** Returns a batch whose cases may not apply to a service. */
const createOptional = (name: string, block: number, list: (subject: Subject) => Promise<Case[]>): Batch => ({
  name,
  block,
  needsWrite: true,
  async list({ subject, remarks }) {
    const cases = await list(subject).catch(record(remarks, `${name}: `, true));
    return (cases ?? []).map((item) => ({ ...item, isOptional: true }));
  },
});

/** Declarations have their own block, so that adding the one that a finding offers doesn't change that finding's case ID. */
function listDeclaredBatches(steps: readonly Step[], index: number, block: number): Batch[] {
  const step = steps[index]!;
  const hasUnique = steps.slice(0, index + 1).some((other) => listUniquePaths(step, other).length > 0);
  const list: Batch["list"] = async ({ subject }) =>
    markLikelyFaults([...listDeclaredCases(subject), ...listUniqueCases(subject, steps.slice(0, index))]);
  return step.isOnce || hasUnique ? [{ name: "its declarations", block, isLikely: true, list }] : [];
}

export const listBatches = (steps: readonly Step[], index: number): Batch[] => [
  { name: "faults and races with an exact copy", block: 0, isLikely: true, list: listOwnCases },
  { name: "races with changed copies", block: 0, needsWrite: true, list: listChangedCopyCases },
  ...steps.flatMap(({ role, route }, rival): Batch[] => {
    if (role !== "write" || rival === index) return [];
    const list = (context: BatchContext) => listPairCases(context, rival);
    return [{ name: `races with ${route}`, block: rival + 1, needsWrite: true, rival, list }];
  }),
  { name: "races at a limit or with a cache", block: steps.length + 1, list: listLimitsAndCaches },
  createOptional("a kill after the response", steps.length + 2, listResponseKillCases),
  createOptional("reading back", steps.length + 3, (subject) => listReadBackCases(subject, steps)),
  createOptional("early deliveries", steps.length + 4, (subject) => listEarlyCases(subject, steps)),
  createOptional("changed copies at a limit", steps.length + 5, listSeriesCases),
  createOptional("races on keys with a short TTL", steps.length + 6, listShortKeyCases),
  ...listDeclaredBatches(steps, index, steps.length + 7),
  ...(steps[index]!.isIdempotent
    ? [createOptional("a redelivery after a restart", steps.length + 8, listRestartCases)]
    : []),
];
