// Starts a team's system, proves that it can pass its own grade, and breaks it. Any problem here is the file's.
import type { OwnIncidentFile } from "@fieldbook/content/incident-file";
import { pluralize, quoteForShell } from "@fieldbook/kernel/internal";
import { toPrintable } from "@fieldbook/kernel/printable";
import { setTimeout as sleep } from "node:timers/promises";
import { listBlocks, mentionTimers } from "../blocks.ts";
import { runFault } from "../run-fault.ts";
import { createBlockError, requireBlock } from "../../../blocks/judge-script.ts";
import type { Block } from "../../../blocks/run-block.ts";
import type { FaultOptions } from "../../../contract/incident.ts";
import type { Sandbox } from "../../../sandbox/sandbox.ts";
import { formatList } from "../../../text/wrap.ts";
import { truncate } from "../../../text/truncate.ts";
import { healthyStreak, readClock } from "../../../contract/timeline/requests.ts";
import { readOverrides } from "../../../systems/own/check-programs.ts";
import type { Overrides } from "../../../systems/own/check-programs.ts";
import { watchService } from "../../../systems/own/check-service.ts";
import type { ServiceResult } from "../../../systems/own/check-service.ts";
import {
  describeProblem,
  hasCrashed,
  isNamed,
  listRequired,
  readServices,
  watchServices,
} from "../../../systems/own/check-services.ts";
import type { Requirements, Services } from "../../../systems/own/check-services.ts";
import { checkStored, listLimits } from "../../../systems/own/check-stored.ts";
import type { Baseline } from "../../../systems/own/check-stored.ts";
import { Customers } from "../../../systems/own/customers.ts";
import type { IdCounts } from "../../../systems/own/ledger.ts";
import { listProcesses } from "../../../systems/own/reboot.ts";
import { countSurvivors, judgeOutage, requestsInRow } from "../../../systems/own/streak.ts";
import { drain, getStallSeconds, rebootAndWatch } from "../../../systems/own/system.ts";
import type { OwnSystem } from "../../../systems/own/system.ts";

/** The state that a fix is compared with. */
export interface Comparison {
  readonly requirements: Requirements;
  /** The number of requests that succeeded after the fault. Luck, or a restart that fixes nothing, can repeat that. */
  readonly survivors: number;
  readonly servicesAtAlert: Services;
  readonly healthyOverrides: Overrides;
  readonly overridesAtAlert: Overrides;
  readonly stored: Baseline;
}

/** A short fault runs with nothing in flight, so that it can't destroy a request by chance. A longer one may need traffic. */
const quietFaultSeconds = 2;

/** It's shorter than a boot's, because an author waits this long to see each mistake. */
const setupPatienceSeconds = 20;

const servicesHint =
  "Run each program as an enabled service, with Restart=always and RestartSec=3 if it needs another one, and keep its files out of /tmp and /run.";

const exitedHint = "With start=quick, have the setup wait for any service that exits, as Type=oneshot does.";

/** @throws FileError */
export async function startSystem(sandbox: Sandbox, file: OwnIncidentFile): Promise<OwnSystem> {
  const { setup, request, stored } = listBlocks(file, "");
  const customers = new Customers(sandbox, request!, stored, file.within);
  sandbox.network.canMoveHostNames = true;
  const ownProcesses = await listProcesses(sandbox);
  await requireBlock(sandbox, setup!);
  customers.start();
  return { file, sandbox, customers, ownProcesses };
}

/** Returns the end of each crashed service's log, which usually has the reason that requests fail. */
async function readCrashLogs({ sandbox }: OwnSystem): Promise<string> {
  const crashed = [...(await readServices(sandbox))].filter(([, service]) => hasCrashed(service));
  const logs = crashed.map(async ([name]) => {
    const [unit, host] = name.split(" on ").map((word) => quoteForShell(word));
    const { output } = await sandbox.run(`ssh -n ${host} tail -n 5 /var/log/journal/${unit}.log`);
    return `\n${name} crashed. Its log ends with:\n${output.replaceAll(/[^\n\t]+/gu, toPrintable)}`;
  });
  return (await Promise.all(logs)).join("");
}

async function assertServed(system: OwnSystem, result: ServiceResult, when: string, hint: string): Promise<void> {
  if (result.kind === "served") return;
  const { path, stored, within } = system.file;
  const { failure, id } = result.lastFailure;
  const logs = await readCrashLogs(system);
  if (failure !== undefined) {
    const problem = `The ${failure.block} block fails ${when}`;
    // Waiting or rebooting has nothing to do with a missing command.
    const advice = failure.isBroken ? "Correct its name, or add it to packages=." : hint;
    throw createBlockError(
      { path, line: failure.line },
      problem,
      `Its last error was: ${failure.reason}\n${advice}${logs}`,
    );
  }
  const read = system.customers.ledger.lastRead!;
  const lastLines = "ids" in read ? [...read.ids.keys()].slice(-3).map((line) => truncate(line, 100)) : [];
  const printed = lastLines.length === 0 ? "It printed nothing." : `Its output ends with:\n${lastLines.join("\n")}`;
  throw createBlockError(
    { path, line: stored!.line },
    `The stored block didn't print ${id} within ${pluralize(within, "second")} ${when}`,
    `Check that the request block sends $ID, and that this block prints each finished ID alone on its line. If the work is slow, raise within=. ${hint} ${printed}${logs}`,
  );
}

async function requireIds({ file, customers }: OwnSystem): Promise<IdCounts> {
  if (file.stored === undefined) return new Map();
  const read = await customers.readStored();
  if ("ids" in read) return read.ids;
  const { line, reason } = read.failure;
  const hint = `It has to work every time. Its last error was: ${reason}`;
  throw createBlockError({ path: file.path, line }, "The stored block fails before the fault", hint);
}

async function assertStored(system: OwnSystem, beforeReboot: IdCounts): Promise<void> {
  const { file, customers } = system;
  if (file.stored === undefined) return;
  const limits = new Map([
    ...[...beforeReboot.keys()].map((id) => [id, { min: 1, max: Infinity }] as const),
    ...listLimits(customers.ledger.entries, { beforeFault: new Map(), atAlert: undefined, removed: new Set() }, false),
  ]);
  const { ok, saw } = await checkStored(customers, limits, getStallSeconds(system));
  if (ok === true) return;
  throw createBlockError(
    { path: file.path, line: file.stored.line },
    `The healthy system fails its own grade after a reboot: ${saw}`,
    'Write each ID to disk before acknowledging it, and print nothing but IDs. If repeats are allowed, add "| sort -u".',
  );
}

/** Grades the healthy system, so that a player is never blamed for its flaws. Returns the services that have to run. */
async function gradeHealthy(system: OwnSystem, setup: Block, options: FaultOptions): Promise<readonly string[]> {
  const { file, sandbox, customers } = system;
  const firstRun = { inRow: healthyStreak, patienceSeconds: setupPatienceSeconds, isFirstRun: true } as const;
  const hint = `The system has to work within ${setupPatienceSeconds} seconds of the setup, so wait there for a slow program.`;
  await assertServed(system, await watchService(customers, firstRun), "before the fault", hint);
  if (options.skipsHealthyGrade === true) {
    // A short fault has to run with nothing in flight here too.
    const [services] = await Promise.all([readServices(sandbox), drain(system)]);
    return listRequired(services, file.mayChange);
  }
  const [ids, services] = await Promise.all([requireIds(system), readServices(sandbox)]);
  const { result, servicesAtBoot } = await rebootAndWatch(system, requestsInRow);
  await assertServed(system, result, "after a reboot of the healthy system", servicesHint);
  const required = listRequired(services, file.mayChange);
  const problems = await watchServices(sandbox, { running: required, steady: [] }, servicesAtBoot);
  // A service that does its job and exits, such as one that loads data, may have been caught running. A game that
  // starts quickly can't find that out, and would require it.
  const problem = problems.find(({ kind }) => kind !== "exited" || file.startsQuickly);
  if (problem !== undefined) {
    const text = `After a reboot of the healthy system, ${describeProblem(problem)}`;
    throw createBlockError(
      setup,
      text,
      `${problem.kind === "exited" ? exitedHint : servicesHint}${await readCrashLogs(system)}`,
    );
  }
  await drain(system);
  await assertStored(system, ids);
  return required.filter((name) => !problems.some(({ service }) => service === name));
}

/** Runs the fault, and confirms that doing nothing would fail. Returns the number of requests that survived it. */
async function causeOutage(system: OwnSystem, fault: Block): Promise<number> {
  const { customers } = system;
  const { entries } = customers.ledger;
  const first = entries.length;
  const script = runFault(system, fault);
  await Promise.race([script, sleep(quietFaultSeconds * 1000)]);
  customers.resume();
  const output = await script;
  const endedAt = readClock();
  const outage = await customers.waitFor(() => judgeOutage(entries.slice(first), endedAt));
  if (outage === "lasting") return countSurvivors(entries, endedAt);
  if (outage === "healed") {
    const hint = "Make it last until someone fixes it, and fail at least one request in five.";
    throw createBlockError(fault, "The fault ended by itself, or fails too few requests", hint, output);
  }
  const hint =
    system.file.stored === undefined
      ? 'Break something that the request block needs. A stuck queue still accepts work, so it needs an "sh fault stored" block.'
      : "Break something that the request block needs, or keep new IDs from being stored in time.";
  throw createBlockError(fault, "No request failed after the fault", await mentionTimers(system, hint), output);
}

function assertKnownNames({ mayChange }: OwnIncidentFile, fault: Block, services: readonly string[]): void {
  const unknown = mayChange.find((name) => !services.some((service) => isNamed(service, name)));
  if (unknown === undefined) return;
  const names = [...new Set(services.map((service) => toPrintable(service.split(" ")[0]!)))];
  const hint = `With on=ours, it names the services that a fix may leave off. This system has ${formatList(names) || "none"}.`;
  throw createBlockError(fault, `may-change names ${unknown}, which isn't a service`, hint);
}

/** Tracks the stored IDs that the fault removed, but only until they come back. After that, losing one is the player's. */
async function recordStored({ file, customers }: OwnSystem, beforeFault: IdCounts): Promise<Baseline> {
  const { ledger } = customers;
  const read = file.stored && (await customers.readStored());
  if (read !== undefined && "failure" in read && file.isLossPermanent) {
    const { line, reason } = read.failure;
    const hint = `With data-loss=permanent, it has to show which IDs are left. Its last error was: ${reason}`;
    throw createBlockError({ path: file.path, line }, "The stored block fails after the fault", hint);
  }
  if (read === undefined || "failure" in read) return { beforeFault, atAlert: undefined, removed: new Set() };
  const printed = ledger.entries.filter((entry) => entry.state !== "unknown" && !ledger.backlog.has(entry));
  const removed = [...beforeFault.keys(), ...printed.map(({ id }) => id)].filter((id) => !read.ids.has(id));
  return { beforeFault, atAlert: read.ids, removed: ledger.trackAbsent(removed) };
}

/** @throws FileError */
export async function breakSystem(system: OwnSystem, options: FaultOptions): Promise<Comparison> {
  const { file, sandbox, customers } = system;
  const { setup, fault } = listBlocks(file, "");
  const running = await gradeHealthy(system, setup!, options);
  const [beforeFault, healthyOverrides, healthyServices] = await Promise.all([
    requireIds(system),
    readOverrides(sandbox),
    readServices(sandbox),
    customers.forgetFailures(),
  ]);
  const survivors = await causeOutage(system, fault);
  const [stored, overridesAtAlert, servicesAtAlert] = await Promise.all([
    recordStored(system, beforeFault),
    readOverrides(sandbox),
    readServices(sandbox),
  ]);
  assertKnownNames(file, fault, [...healthyServices.keys(), ...servicesAtAlert.keys()]);
  const steady = running.filter((name) => healthyServices.get(name)?.exits.includes("clean") === false);
  return {
    requirements: { running, steady },
    survivors,
    servicesAtAlert,
    healthyOverrides,
    overridesAtAlert,
    stored,
  };
}
