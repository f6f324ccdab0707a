import { describeRange, experiments, writeValue } from "@fieldbook/lab";
import type { AnyExperiment, Claim, System } from "@fieldbook/lab";
import { findPurpose, systems } from "@fieldbook/systems";
import type { Command } from "commander";
import type { Environment, ExitStatus } from "../command-line.ts";
import { loadCurrentClaims } from "../load-claims.ts";
import type { Terminal } from "../terminal.ts";

/** The chapters' scenarios, found through the claims that use them. */
const collectScenarios = (claims: readonly Claim[]): readonly AnyExperiment[] =>
  [...new Set(claims.map(({ experiment }) => experiment))].filter(
    ({ id }) => !experiments.some((item) => item.id === id),
  );

/** `fieldbook list`: lists experiments and their parameters, systems, and claims. */
export function addList(program: Command, terminal: Terminal, _exitStatus: ExitStatus, environment: Environment): void {
  program
    .command("list")
    .option("--json", "print the list as JSON")
    .action(async (options: { json?: true }) => {
      const claims = await loadCurrentClaims(environment);
      const scenarios = collectScenarios(claims);
      if (options.json === true) {
        const data = {
          experiments: [...experiments, ...scenarios].map(
            ({ id, title, summary, parameters, properties, metrics }) => ({
              id,
              title,
              summary,
              parameters,
              properties,
              metrics,
            }),
          ),
          systems: systems.map(({ id, title, description, source, survives, properties, mutants }) => ({
            id,
            title,
            description,
            source,
            survives,
            properties,
            mutants,
          })),
          claims: claims.map(({ id, description, experiment }) => ({
            id,
            description,
            experiment: experiment.id,
            system: experiment.system,
          })),
        };
        terminal.out(`${JSON.stringify(data, null, 2)}\n`);
        return;
      }
      terminal.out(describeAll(claims, scenarios));
    });
}

function describeAll(claims: readonly Claim[], scenarios: readonly AnyExperiment[]): string {
  const systemIds = new Set(systems.map(({ id }) => id));
  const standalone = experiments.filter(({ id }) => !systemIds.has(id));
  const parts = [
    ["Experiments (fieldbook run ID)", standalone.map(describeExperiment)],
    ["Chapter scenarios, with their systems (fieldbook run ID)", scenarios.map(describeScenario)],
    [
      "Systems and their claims (fieldbook run ID or fieldbook campaign ID)",
      systems.map((system) => describeSystem(system, claims)),
    ],
    [
      "Claims, with their experiments (fieldbook verify ID)",
      claims.map(({ id, description, experiment }) => `  ${id} (${experiment.id})\n      ${description}\n`),
    ],
  ] as const;
  return parts.map(([title, lines]) => `${title}:\n${lines.join("")}`).join("\n");
}

const describeScenario = ({ id, title, system }: AnyExperiment): string =>
  `  ${id} – ${title}${system === undefined ? "" : ` (${system})`}\n`;

function describeSystem({ id, title, mutants }: System, claims: readonly Claim[]): string {
  const claimIds = claims.filter(({ experiment }) => experiment.system === id).map((claim) => claim.id);
  const listed = claimIds.length === 0 ? "" : `      claims: ${claimIds.join(", ")}\n`;
  const chapter = findPurpose(id).chapter;
  return `  ${id} – ${title}; ${mutants.length} known bugs; chapter ${chapter}\n${listed}`;
}

/** Formats the title and the parameters with their ranges and defaults. */
function describeExperiment(experiment: AnyExperiment): string {
  const lines = [`  ${experiment.id} – ${experiment.title}`];
  for (const [name, spec] of Object.entries(experiment.parameters)) {
    lines.push(`      ${name}=${writeValue(spec.default)}  ${spec.label}; ${describeRange(spec)}`);
  }
  return `${lines.join("\n")}\n\n`;
}
