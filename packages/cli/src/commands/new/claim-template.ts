import type { Scene, System } from "@fieldbook/engine";
import { experiments, findClaim, findExperiment, holds, plannedRun, systemExperiment, violated } from "@fieldbook/lab";
import type { AnyExperiment, Claim } from "@fieldbook/lab";
import { systems } from "@fieldbook/systems";
import { UserError } from "../../terminal.ts";
import { createUnknownNameError } from "../../unknown-name.ts";
import type { ExperimentCode, NewClaim } from "./experiment-code.ts";
import { describeImpact } from "./violation-impact.ts";
import type { CustomSystem } from "./custom-system.ts";
import { generateTestCaseCode } from "./planned-run-code.ts";

/** The number of seeds to search for a violation to base the claim on. */
const maxSeeds = 500;
/** The minimum number of runs to verify a claim. Rare bugs need more. */
const minSeeds = 200;
/** The number of runs in the claim's figure. */
const figureRuns = 100;

/** The template for a new claim. */
export interface Template extends Claim {
  /** Generates the claim's experiment if it isn't in the book yet. */
  readonly generateExperiment?: (claim: NewClaim) => ExperimentCode;
}

/**
 * Resolves a template: another claim, a system ("raft"), or a mutant ("raft/half-elects").
 *
 * @param custom The loaded system, if `like` is a file path.
 * @throws UserError that suggests a similar claim, system, or mutant.
 */
export function findTemplate(like: string, existingClaims: readonly Claim[], custom?: CustomSystem): Template {
  if (custom !== undefined) return buildCustomTemplate(custom, existingClaims);
  const claim = findClaim(existingClaims, like);
  if (claim !== undefined) return claim;
  const [id, mutantId] = like.split("/");
  const system = systems.find((candidate) => candidate.id === id);
  if (system !== undefined) return buildSystemTemplate(system, findExperiment(system.id), mutantId);
  const names = [...systems.map((item) => item.id), ...existingClaims.map((item) => item.id)];
  throw createUnknownNameError(`Unknown claim or system "${like}".`, like, names, "fieldbook list");
}

/** @throws UserError if the book already has a different experiment with this ID. */
function buildCustomTemplate({ system, mutantId, code }: CustomSystem, existingClaims: readonly Claim[]): Template {
  const { id } = system;
  const claim = existingClaims.find(({ experiment }) => experiment.id === id);
  if (claim === undefined && !experiments.some((experiment) => experiment.id === id)) {
    return { ...buildSystemTemplate(system, systemExperiment(system), mutantId), generateExperiment: code };
  }
  const hint = claim === undefined ? "" : ` If it's the same system, start from its claim: --like ${claim.id}`;
  throw new UserError(`The handbook already has an experiment "${id}". Choose another ID for your system.${hint}`);
}

function buildSystemTemplate(system: System, experiment: AnyExperiment, mutantId: string | undefined): Template {
  const mutants = system.mutants.filter(({ id }) => mutantId === undefined || id === mutantId);
  if (mutants.length === 0 && mutantId !== undefined) {
    const mutantIds = system.mutants.map(({ id }) => id);
    const problem = `The system "${system.id}" has no mutant "${mutantId}".`;
    throw createUnknownNameError(problem, mutantId, mutantIds, `fieldbook run ${system.id} --help`);
  }
  for (const mutant of mutants) {
    const violation = findViolation(system, experiment, mutant.id);
    if (violation !== undefined) return buildMutantClaim(system, experiment, mutant, violation);
    const scene = system.counterexamples[mutant.id];
    const scripted = scene === undefined ? undefined : buildScriptedTemplate(system, mutant, scene);
    if (scripted !== undefined) return scripted;
  }
  throw new UserError(describeNoViolation(system, experiment, mutantId));
}

/** Lists the mutants that would work as a template and explains how to proceed with this one. */
function describeNoViolation(system: System, experiment: AnyExperiment, mutantId: string | undefined): string {
  const { id, mutants, counterexamples } = system;
  if (mutantId === undefined) return `The system "${id}" has no mutant that affected a client or an operator.`;
  const others = mutants.filter(
    (mutant) =>
      mutant.id !== mutantId &&
      (counterexamples[mutant.id] ?? findViolation(system, experiment, mutant.id)) !== undefined,
  );
  return (
    `The mutant "${mutantId}" didn't affect a client or an operator in ${maxSeeds} runs of "${id}". ` +
    `These do: ${others.map((mutant) => mutant.id).join(", ")}.\n` +
    `To search for a run where it does: fieldbook shrink ${id} --mutant ${mutantId}\n` +
    "To script the faults yourself, see docs/contributing/scenarios.md."
  );
}

interface FoundViolation {
  /** The violated property's ID. */
  readonly property: string;
  /** The seed of the first failing run. */
  readonly seed: number;
}

/** Builds a claim about the mutant, with the correct system as its control. */
function buildMutantClaim(
  system: System,
  experiment: AnyExperiment,
  { id: mutantId, description: bugDescription }: System["mutants"][number],
  { property, seed }: FoundViolation,
): Claim {
  const seeds = Math.max(minSeeds, 2 * seed);
  const impact = describeImpact(property);
  const has = (name: string): boolean => Object.hasOwn(experiment.parameters, name);
  // Show one failing run for a rare violation, because a grid of 100 runs would have no failures.
  const isRare = seed > figureRuns;
  return {
    id: `${system.id}-${mutantId}`,
    description: `${bugDescription} In some runs, ${impact}.`,
    experiment,
    parameters: { mistake: mutantId },
    expect: violated(property, { seeds }),
    label: "With the bug",
    control: {
      label: "Without the bug",
      description: system.properties.find((candidate) => candidate.id === property)!.description,
      parameters: { mistake: "none" },
      expect: holds(property, { seeds }),
    },
    figure: isRare
      ? { kind: "operations" }
      : { kind: "runs", runs: figureRuns, violated: impact, held: "it didn't happen" },
    ...(has("strength") ? { slider: { parameter: "strength", label: "Fault intensity (%)" } } : {}),
    knobs: ["mistake", "strength", "nodes", "faults"].filter(has),
    sources: [],
    leavesOut: system.leavesOut,
    breaksWhen: "The bug stays hidden unless a fault occurs at just the wrong time.",
  };
}

const listOutcomeProperties = ({ properties }: System): readonly string[] =>
  properties.filter(({ kind }) => kind === "outcome").map(({ id }) => id);

/** Finds the first run where the mutant has a visible impact, and the property it violates. */
function findViolation(system: System, experiment: AnyExperiment, mutantId: string): FoundViolation | undefined {
  const outcomes = listOutcomeProperties(system);
  for (let seed = 1; seed <= maxSeeds; seed += 1) {
    const { verdicts } = experiment.run({ mistake: mutantId }, seed, outcomes);
    const property = outcomes.find((id) => verdicts[id]?.verdict === "violated");
    if (property !== undefined) return { property, seed };
  }
  return undefined;
}

/** Builds a claim from the mutant's scripted run. Undefined if that run passes or the correct system fails it too. */
function buildScriptedTemplate(
  system: System,
  { id: mutantId, description: bugDescription }: System["mutants"][number],
  scene: Scene,
): Template | undefined {
  const text = {
    title: `${system.title}, with scripted faults`,
    summary: "A few requests, with faults timed to trigger a bug.",
  };
  const experiment = plannedRun({ id: `${system.id}-planned`, ...text, system, scene });
  const [correct, withBug] = ["none", mutantId].map((value) => experiment.run({ mistake: value }, 1).verdicts);
  const violations = listOutcomeProperties(system).filter(
    (id) => withBug![id]?.verdict === "violated" && correct![id]?.verdict === "holds",
  );
  // Contradictory responses show the impact more clearly than the messages between nodes do.
  const contradiction = violations.find((id) => {
    const diagram = experiment.picture({ mistake: mutantId }, 1, undefined, id);
    return diagram.kind === "space-time" && diagram.operations.some(({ contradicts }) => contradicts);
  });
  const property = contradiction ?? violations[0];
  if (property === undefined) return undefined;
  const impact = describeImpact(property);
  return {
    id: `${system.id}-${mutantId}`,
    description: `${bugDescription} In a run with scripted faults, ${impact}.`,
    experiment,
    parameters: { mistake: mutantId },
    expect: violated(property, { seeds: 1 }),
    label: "With the bug",
    control: {
      label: "Without the bug",
      description: system.properties.find(({ id }) => id === property)!.description,
      parameters: { mistake: "none" },
      expect: holds(property, { seeds: 1 }),
    },
    figure: { kind: contradiction === undefined ? "picture" : "operations" },
    knobs: ["mistake"],
    sources: [],
    leavesOut: system.leavesOut,
    breaksWhen: "The bug rarely shows up if the faults occur at other times.",
    generateExperiment: (claim) => generateTestCaseCode(claim, { ...text, system, scene }),
  };
}
