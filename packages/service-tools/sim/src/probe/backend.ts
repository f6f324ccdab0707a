import type { Backend, Plan } from "@fieldbook/probe";
import { Bench } from "./bench.ts";
import type { Dependencies } from "./bench.ts";

const list = (label: string, names: ReadonlySet<string>): string[] =>
  names.size > 0 ? [`${label}: ${[...names].join(", ")}`] : [];

/** Returns the back end that runs a Node.js service in virtual time. */
export function createBackend(plan: Plan, dependencies: Dependencies): Backend {
  const { outside, keyColumns, catalog, postgres, redis } = dependencies;
  return {
    hints: { issuedIds: outside.issuedIds, outsideHosts: outside.hosts, keyColumns, catalog },
    hasVirtualTime: true,
    open: (earlier) => new Bench(plan, dependencies, earlier),
    summarize: () => ({
      notes: [
        ...list("Stubbed with 200 {}", outside.stubbed),
        ...list("Not available at startup", outside.absences.names),
        ...(postgres && redis ? ["Not compared: Redis keys that expire within 10 minutes"] : []),
      ],
      unknown: [
        ...[...outside.router.unsupported].map(
          (name) => `the service uses ${name}, which can't be simulated. Disable it with --env.`,
        ),
        ...outside.absences.listUnknown(plan.ignore),
      ],
    }),
  };
}
