// Runs a team's own programs in an empty sandbox, and grades the recovery without knowing anything about them.
import type { OwnIncidentFile } from "@fieldbook/content/incident-file";
import assert from "node:assert";
import { afterCheck, runAuthorCheck } from "../author-check.ts";
import { listBlocks } from "../blocks.ts";
import { getFaultSpan } from "../run-fault.ts";
import { toComplication } from "../teaching.ts";
import type { Check, FileIncident } from "../../../contract/incident.ts";
import { judgePrograms, readOverrides } from "../../../systems/own/check-programs.ts";
import { judgeService, watchService } from "../../../systems/own/check-service.ts";
import type { ServiceResult } from "../../../systems/own/check-service.ts";
import {
  excuseCutOff,
  excuseStranded,
  judgeServices,
  listGivenUp,
  listStopped,
  readServices,
  watchServices,
} from "../../../systems/own/check-services.ts";
import { checkStored, listLimits } from "../../../systems/own/check-stored.ts";
import type { IdCounts } from "../../../systems/own/ledger.ts";
import { breakSystem, startSystem } from "./prepare.ts";
import type { Comparison } from "./prepare.ts";
import { sparesAnyHost } from "../../../systems/own/reboot.ts";
import { requestsInRow } from "../../../systems/own/streak.ts";
import { getStallSeconds, rebootAndWatch, recoverySeconds } from "../../../systems/own/system.ts";
import type { OwnSystem } from "../../../systems/own/system.ts";
import { describeOwnIncident, describeUnchecked, getServiceName } from "./teaching.ts";

interface GradedSystem extends OwnSystem {
  /** It's set at the alert. */
  comparison?: Comparison;
  /** The latest service check's result. It may be absent if a runbook stopped, since that skips them. */
  isServed?: boolean;
  hasCheckedStored?: true;
  /** The stored IDs just before the network healed, if they could be read. */
  beforeHealing?: IdCounts;
  /** Set once the network has healed. */
  hasHealed?: true;
  /** Whether the first reboot left out a host that's running. */
  hasSparedHost?: boolean;
  /** The services that weren't required, because the fault cut off their hosts. */
  excusedServices?: readonly string[];
}

/** This streak takes over ten seconds, so it also catches a job that starts at boot and brings the fault back. */
const requestsAfterReboot = 2 * requestsInRow;

function getComparison({ comparison }: GradedSystem): Comparison {
  assert(comparison !== undefined, "The grade can't come before the fault.");
  return comparison;
}

function judge(system: GradedSystem, name: string, result: ServiceResult): Check {
  system.isServed = result.kind === "served";
  const wasUnreadableAtAlert = getComparison(system).stored.atAlert === undefined;
  return judgeService(name, result, { outage: getServiceName(system.file), wasUnreadableAtAlert });
}

async function checkService(system: GradedSystem, name: string): Promise<Check> {
  const inRow = requestsInRow + getComparison(system).survivors;
  return judge(system, name, await watchService(system.customers, { inRow, patienceSeconds: recoverySeconds }));
}

async function checkRecovery(system: GradedSystem, onStage?: (stage: string) => void): Promise<readonly Check[]> {
  const { sandbox, customers } = system;
  const { requirements: healthy, survivors, servicesAtAlert } = getComparison(system);
  const service = await checkService(system, "service");
  customers.emit("checked", service.ok === true);
  if (service.ok !== true) return [service];
  const services = await readServices(sandbox);
  const cutOff = sandbox.network.listCutOff(listGivenUp(healthy.running, servicesAtAlert, services));
  const running = excuseCutOff(healthy.running, cutOff, servicesAtAlert, services);
  system.excusedServices = healthy.running.filter((name) => !running.includes(name));
  const requirements = { ...healthy, running };
  const stopped = listStopped(running, servicesAtAlert, services);
  onStage?.("rebooting");
  system.hasSparedHost = await sparesAnyHost(sandbox);
  const { result, servicesAtBoot } = await rebootAndWatch(system, requestsAfterReboot + survivors);
  const rebooted = judge(system, "after a reboot", result);
  if (rebooted.ok !== true) return [service, rebooted];
  const problems = await watchServices(sandbox, requirements, servicesAtBoot);
  const unexcused = excuseStranded(problems, running, cutOff);
  const stranded = problems.filter((problem) => !unexcused.includes(problem)).map((problem) => problem.service);
  system.excusedServices = [...system.excusedServices, ...stranded];
  return [service, rebooted, judgeServices(stopped, unexcused)];
}

async function checkDamage(system: GradedSystem): Promise<readonly Check[]> {
  const { file, sandbox, customers } = system;
  const { healthyOverrides, overridesAtAlert, stored } = getComparison(system);
  const programs = judgePrograms(healthyOverrides, overridesAtAlert, await readOverrides(sandbox));
  // While the system is down, work that's waiting looks the same as work that's lost.
  if (file.stored === undefined || !(system.isServed ?? (await customers.isHealthyNow()))) return [programs];
  system.hasCheckedStored = true;
  const limits = listLimits(customers.ledger.entries, stored, file.isLossPermanent);
  const evidence = { removed: stored.removed, beforeHealing: system.beforeHealing };
  return [await checkStored(customers, limits, getStallSeconds(system), evidence), programs];
}

async function beforeHealing(system: GradedSystem): Promise<void> {
  const read = system.file.stored && (await system.customers.readStored());
  if (read !== undefined && "ids" in read) system.beforeHealing = read.ids;
}

/**
 * A host that the reboot spared has now come back with what it had in memory. It gets its own reboot afterward, which
 * catches a fence that was only made live, and a load balancer that's slow to go back to an old primary.
 */
async function checkAfterHealing(system: GradedSystem, name: string): Promise<Check> {
  system.hasHealed = true;
  const healed = await checkService(system, name);
  if (healed.ok !== true || system.hasSparedHost !== true) return healed;
  const { result } = await rebootAndWatch(system, requestsInRow + getComparison(system).survivors);
  const rebooted = judge(system, name, result);
  return rebooted.ok === true ? rebooted : { ...rebooted, saw: `after one more reboot, ${rebooted.saw}` };
}

export function createOwnIncident(file: OwnIncidentFile): FileIncident<GradedSystem> {
  const { check } = listBlocks(file, "");
  return {
    name: file.path,
    file,
    ...describeOwnIncident(file),
    programs: [],
    hosts: file.hosts,
    volumes: ["/var/lib"],
    user: "oncall",
    settings: "",
    start: (sandbox) => startSystem(sandbox, file),
    recoveryTimeoutSeconds: recoverySeconds,
    waitsForBacklog: file.stored !== undefined,
    getFaultSpan,
    getClient: ({ customers }) => customers,
    complications: [
      toComplication(file, async (system: GradedSystem, options) => {
        system.comparison = await breakSystem(system, options);
      }),
    ],
    // We don't know what an unfamiliar system's errors mean, so the debrief mustn't say that the fault is still there.
    hasFault: () => Promise.resolve(undefined),
    checkRecovery,
    checkAfterHealing,
    beforeHealing,
    checkDamage,
    ...(check !== undefined && {
      checkLast: (system) => runAuthorCheck(system.sandbox, check, () => checkService(system, afterCheck)),
    }),
    describeUnchecked: (system) =>
      describeUnchecked(file, {
        hasCheckedStored: system.hasCheckedStored === true,
        hasHealed: system.hasHealed === true,
        excusedServices: system.excusedServices ?? [],
        excused: file.isLossPermanent ? getComparison(system).stored.removed.size : 0,
      }),
  };
}
