/** Decides which experiments run on which calls, and why the others don't. */
import type { ExperimentName } from "../catalog.ts";
import { experimentNames } from "../catalog.ts";
import type { Config } from "../config/config.ts";
import { getDependency } from "../config/config.ts";
import { experiments } from "../experiments/experiments.ts";
import type { CheckFinding, Edge, Skip, Subject } from "../finding.ts";
import { buildFindingId } from "../finding.ts";

/** One experiment on one call. */
export interface Job {
  readonly experiment: ExperimentName;
  readonly edge: Edge;
  readonly subject: Subject;
}

interface Plan {
  readonly jobs: Job[];
  readonly skipped: Skip[];
  /** Unknown results for the skips that leave a gap, so that the run doesn't pass. */
  readonly gaps: CheckFinding[];
}

function listCandidates(config: Config, edges: readonly Edge[], experiment: ExperimentName): Job[] {
  const { scope } = experiments[experiment];
  const awaited = edges.filter(({ background }) => background === undefined);
  const preferred = [...awaited, ...edges];
  if (scope === "service") {
    const edge = awaited.find(({ dependency }) => !getDependency(config, dependency).optional) ?? preferred[0]!;
    return [{ experiment, edge, subject: {} }];
  }
  if (scope === "dependency") {
    return edges
      .filter((edge) => preferred.find(({ dependency }) => dependency === edge.dependency) === edge)
      .map((edge) => ({ experiment, edge, subject: { dependency: edge.dependency } }));
  }
  return edges.map((edge) => ({
    experiment,
    edge,
    subject: { dependency: edge.dependency, request: edge.request, call: edge.call },
  }));
}

/** Returns why a job can't run. There's a hint if the experiment applies and the user can make it run. */
function explainSkip({ experiment, edge }: Job, config: Config): { reason: string; hint?: string } | undefined {
  const { scope } = experiments[experiment];
  if (scope.endsWith("http-call") && edge.protocol !== "http") return { reason: "Only for HTTP dependencies." };
  if (scope === "tcp-call" && edge.protocol !== "tcp")
    return { reason: "Only for databases and other TCP dependencies." };
  if (experiment === "slow-query" && config.deadline === undefined) return { reason: "It needs a deadline." };
  if (experiment === "lost-commit" && edge.commits === undefined)
    return { reason: "No PostgreSQL or MySQL COMMIT was seen. The request has no transaction, or TLS hides it." };
  if (experiment === "slow-body" && edge.call?.startsWith("HEAD ") === true) return { reason: "HEAD has no body." };
  const hint = "To test this call, add a request that makes it directly and waits for it.";
  if (edge.background === "unprompted") {
    const reason = "The call also arrives without a request, so retries can't be told from other traffic.";
    return { reason, hint: "Disable the poller or queue worker for this test." };
  }
  if (edge.background === "queued")
    return { reason: "The request doesn't wait for the call, so a queue worker may be making it.", hint };
  if (edge.background === "detached" && experiment !== "timeout" && experiment !== "outage")
    return { reason: "The request doesn't wait for the call, so its retries could come at any time.", hint };
  if (scope !== "single-http-call" || edge.times === 1) return undefined;
  const reason = `The request makes this call ${edge.times} times, so retries can't be told apart.`;
  return { reason, hint: "Add a request that makes it once." };
}

export function planJobs(config: Config, edges: readonly Edge[], names: readonly ExperimentName[]): Plan {
  const plan: Omit<Plan, "gaps"> = { jobs: [], skipped: [] };
  const gaps = new Map<Job | Edge, CheckFinding>();
  for (const job of names.flatMap((name) => listCandidates(config, edges, name))) {
    const { experiment, edge, subject } = job;
    const skip = explainSkip(job, config);
    if (skip === undefined) plan.jobs.push(job);
    else plan.skipped.push({ experiment, ...subject, reason: skip.reason });
    // One unknown result is enough for a background call, because the list of skips has the rest.
    const key = edge.background === undefined ? job : edge;
    if (skip?.hint === undefined || (gaps.has(key) && experiment !== "timeout")) continue;
    const check = experiments[experiment].mainCheck;
    const id = buildFindingId(check, subject);
    gaps.set(key, { id, ...subject, check, result: "unknown", summary: skip.reason, hint: skip.hint });
  }
  const unused = config.dependencies.filter(({ name }) => !edges.some(({ dependency }) => dependency === name));
  for (const experiment of experimentNames) {
    if (!names.includes(experiment)) plan.skipped.push({ experiment, reason: "Not selected by --only." });
    else if (experiments[experiment].scope !== "service") {
      const reason = "No request calls it every time.";
      plan.skipped.push(...unused.map(({ name }) => ({ experiment, dependency: name, reason })));
    }
  }
  return { ...plan, gaps: [...gaps.values()] };
}
