/**
 * Simulates services under load: queues, timeouts, retries, caches, and incidents. The same graph and seed give the same
 * run on every machine.
 *
 * @example
 * const run = simulateGraph(readServiceGraph(yaml, "shop.yaml"), 1);
 * run.sources["shoppers"].totals.latency.p99; // in µs
 */
export type { CapacityStep } from "./capacity.ts";
export { DeclarationError } from "./declare/declaration-error.ts";
export type { DeclarationProblem, Position } from "./declare/declaration-error.ts";
export { readServiceGraph } from "./declare/read-service-graph.ts";
export { nearestName, suggest } from "./declare/nearest-name.ts";
export type { DeclarationEdit } from "./declare/tree-edit.ts";
export { simulateDependencies } from "./dependencies.ts";
export type { DependenciesRun, Dependency } from "./dependencies.ts";
export { outagesBefore, totalLength } from "./outages.ts";
export type { Outage } from "./outages.ts";
export { noRetries } from "./retry-policy.ts";
export type { RetryDelay, RetryPolicy } from "./retry-policy.ts";
export type { ClientModel, ServiceModel, ServiceOrder, StationModel } from "./service-model.ts";
export type { ServiceRun, ServiceSeries, ServiceTotals } from "./service-run.ts";
export { simulateService } from "./simulate-service.ts";
export { problemsOfAction } from "./graph/check/check-action.ts";
export { checkGraph } from "./graph/check/check-graph.ts";
export { GraphError } from "./graph/check/graph-error.ts";
export type { GraphProblem } from "./graph/check/graph-error.ts";
export type * from "./graph/declaration.ts";
export type { DurationDistribution } from "./graph/durations/duration-distribution.ts";
export type {
  CallRecord,
  Failure,
  FailureOrigin,
  GraphEvent,
  GraphRun,
  InstanceRecord,
  LatencySummary,
  QueueRecord,
  RequestsRecord,
  Series,
  ServiceRecord,
  SourceRecord,
  Span,
} from "./graph/graph-run.ts";
export type { CallTelemetry, InstanceTelemetry, RunTelemetry } from "./graph/observation/telemetry-record.ts";
export type { FailedAttempt, CustomBackoff } from "./graph/clients/custom-backoff.ts";
export type { Action } from "./graph/action.ts";
export { simulateGraph, startGraph } from "./graph/simulate-graph.ts";
export { startCheckedGraph } from "./graph/live-run.ts";
export type { AttemptObserver, ServedAttempt } from "./graph/served-attempt.ts";
export type { LiveRun, SimulationOptions } from "./graph/live-run.ts";
export { whatChanged } from "./graph/report/key-figures.ts";
export type { FigureChange, FigureUnit } from "./graph/report/key-figures.ts";
export { openMetrics } from "./graph/report/open-metrics.ts";
export { replicatedChanges, replicateGraph } from "./graph/report/replications.ts";
export type { ReplicatedChange, ReplicatedFigure, Replications } from "./graph/report/replications.ts";
export * from "./fleet/index.ts";
export { estimateMean } from "./statistics/estimate.ts";
export type { Estimate } from "./statistics/estimate.ts";
export type { ModelCheck } from "./fit/check-model.ts";
export type { Caveat } from "./fit/caveats.ts";
export type { Change, Mitigation } from "./fit/mitigations.ts";
export type { Latencies, TrafficRecord } from "./fit/traffic.ts";
export { whatIf } from "./fit/what-if.ts";
export type { WhatIf } from "./fit/what-if.ts";
export { durationText } from "./fit/format-graph.ts";
export { samplesOfRun } from "./graph/report/counter-samples.ts";

// The package has no `fieldbook/slo`, so users get these here. Inside the repository, import `@fieldbook/slo`.
export {
  backtest,
  budgetMinutes,
  budgetOf,
  burnRate,
  counterObjective,
  counterSeries,
  countsOf,
  measure,
  ObjectiveError,
  objectiveRules,
  problemsOf,
  workbookAlerts,
} from "@fieldbook/slo";
export type {
  BacktestProblem,
  BacktestResult,
  Budget,
  BudgetAlert,
  BurnCondition,
  CounterSamples,
  Counts,
  KnownIncident,
  Measured,
  Objective,
  PrometheusRelease,
  ServiceObjective,
  TimeSeries,
} from "@fieldbook/slo";
export type { Cohort, FieldCondition, FieldValues, RequestFields } from "./graph/request-fields.ts";
