// Finds the services and timers that the operator left off. They're only shown, since a good fix pauses jobs too.
import type { Sandbox } from "./sandbox.ts";

/** Keyed by a phrase such as "backup.timer on app". */
export type UnitStates = ReadonlyMap<string, { readonly state: string; readonly startup: string }>;

const listUnits = `systemctl list-units | sed 's/^/app /'
for host in $(ls /.hosts); do
  if [ -e /.hosts/$host/pid ]; then timeout 10 ssh -n $host systemctl list-units | sed "s/^/$host /"; fi
done`;

/** Parses rows of `systemctl list-units` that each start with a host's name. */
export const parseUnitStates = (text: string): UnitStates =>
  new Map(
    Array.from(text.matchAll(/^(\S+) (\S+\.(?:service|timer)) +(\w+) +(\w+)/gmu), ([, host, unit, state, startup]) => [
      `${unit} on ${host}`,
      { state: state!, startup: startup! },
    ]),
  );

/** Leaves out any host that's off or doesn't respond. */
export const readUnitStates = async (sandbox: Sandbox): Promise<UnitStates> =>
  parseUnitStates((await sandbox.run(listUnits)).output);

export const describeUnitsLeftOff = (before: UnitStates, after: UnitStates): readonly string[] =>
  [...after].flatMap(([unit, { state, startup }]) => {
    const earlier = before.get(unit);
    if (earlier === undefined) return [];
    const changes = [
      ...(earlier.state === "active" && state === "inactive" ? ["stopped"] : []),
      ...(startup !== earlier.startup && startup !== "enabled" ? [startup] : []),
    ];
    return changes.length === 0 ? [] : [`${unit} was left ${changes.join(" and ")}`];
  });
