// Checks the services that ran before the fault, so that turning off the source of the load isn't a fix.
import { setTimeout as sleep } from "node:timers/promises";
import type { Check } from "../incident.ts";
import type { Sandbox } from "../sandbox/sandbox.ts";
import { readUnitStates } from "../sandbox/unit-states.ts";

export interface Service {
  readonly state: string;
  readonly startup: string;
  /** The number of crashes that `Restart=` has covered up since its host booted. */
  readonly crashes: number;
}

/** Keyed by a phrase such as "worker.service on app". */
export type Services = ReadonlyMap<string, Service>;

/** A service may crash a few times while it waits for another, so it gets this many more chances to stay up. */
const retries = { count: 2, seconds: 10 };

const listCrashes = `list='cd /run/unit-state; grep -Hcs "" *.crashes'
bash -c "$list" | sed 's/^/app /'
for host in $(ls /.hosts); do
  if [ -e /.hosts/$host/pid ]; then timeout 10 ssh -n $host "$list" | sed "s/^/$host /"; fi
done`;

/** Leaves out timers, which never fire, and any host that's off. */
export async function readServices(sandbox: Sandbox): Promise<Services> {
  const [units, { output }] = await Promise.all([readUnitStates(sandbox), sandbox.run(listCrashes)]);
  const rows = [...output.matchAll(/^(\S+) (\S+)\.crashes:(\d+)$/gmu)];
  const crashes = new Map(rows.map(([, host, unit, count]) => [`${unit} on ${host}`, Number(count)]));
  const services = [...units].filter(([name]) => name.includes(".service on "));
  return new Map(services.map(([name, unit]) => [name, { ...unit, crashes: crashes.get(name) ?? 0 }]));
}

/** Whether one of `may-change`'s names, such as "fleet" or "fleet.service", refers to a service. */
export const isNamed = (service: string, name: string): boolean =>
  service.toLowerCase().startsWith(`${name.toLowerCase().replace(/\.service$/u, "")}.service on `);

/** A service that's waiting to restart counts, since some exit after each batch by design. */
const isRunning = (service: Service | undefined): boolean =>
  service?.state === "active" || service?.state === "activating";

/** Lists the services that are running, or that were meant to be and have crashed. */
export const listRequired = (services: Services, mayChange: readonly string[]): readonly string[] =>
  [...services]
    .filter(([, service]) => isRunning(service) || (service.state === "failed" && service.startup === "enabled"))
    .map(([name]) => name)
    .filter((service) => !mayChange.some((name) => isNamed(service, name)));

/** Lists the services that the player stopped. A reboot would start them again, and hide that. */
export const listStopped = (required: readonly string[], atAlert: Services, now: Services): readonly string[] =>
  required.filter((name) => isRunning(atAlert.get(name)) && now.get(name)?.state === "inactive");

interface Problem {
  readonly service: string;
  readonly text: string;
  /** Whether it could go away by itself. */
  readonly mayPass?: true;
}

/** Compares two readings from after a reboot, which are several seconds apart. */
export function findProblems(required: readonly string[], earlier: Services, later: Services): readonly Problem[] {
  return required.flatMap((service): Problem | [] => {
    const now = later.get(service);
    if (now === undefined) return { service, text: "is gone, or its host is off" };
    if (!isRunning(now)) {
      if (now.startup !== "enabled") return { service, text: `is ${now.startup}` };
      return { service, text: now.state === "failed" ? "crashed" : "exited" };
    }
    const isWaitingAfterCrash = now.state === "activating" && now.crashes > 0;
    const isCrashing = isWaitingAfterCrash || now.crashes > (earlier.get(service)?.crashes ?? 0);
    return isCrashing ? { service, text: "keeps crashing", mayPass: true } : [];
  });
}

/** @param earlier A reading from after the reboot, and several seconds ago. */
export async function watchServices(
  sandbox: Sandbox,
  required: readonly string[],
  earlier: Services,
  retriesLeft = retries.count,
): Promise<readonly Problem[]> {
  const later = await readServices(sandbox);
  const problems = findProblems(required, earlier, later);
  if (retriesLeft === 0 || !problems.some(({ mayPass }) => mayPass)) return problems;
  await sleep(retries.seconds * 1000);
  return watchServices(sandbox, required, later, retriesLeft - 1);
}

export function judgeServices(stopped: readonly string[], problems: readonly Problem[]): Check {
  const findings = [
    ...stopped
      .filter((name) => !problems.some(({ service }) => service === name))
      .map((name) => `${name} was left stopped`),
    ...problems.map(({ service, text }) => `after a reboot, ${service} ${text}`),
  ];
  return {
    name: "services",
    ok: findings.length === 0,
    saw: findings.join("; ") || "every service that has to run is running",
    consequence: "The system ran this before the outage, and isn't whole without it.",
  };
}
