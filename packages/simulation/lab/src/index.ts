/**
 * Experiments, the claims that the handbook makes about them, and the campaigns that verify those claims.
 *
 * @example
 * import { findExperiment } from "@fieldbook/lab";
 *
 * const retryStorm = findExperiment("retry-storm");
 * retryStorm.run({ policy: "naive" }, 1).verdicts["recovers"]?.verdict; // "violated"
 * retryStorm.run({ policy: "budget" }, 1).verdicts["recovers"]?.verdict; // "holds"
 */
// For claims that compare runs with closed forms.
export { constant, exponential, milliseconds, naturalExponential, seconds, uniform } from "@fieldbook/kernel";
// The consistency model map uses the same checkers as runs do.
export {
  checkCausal,
  checkCausalMemory,
  checkConvergence,
  checkIsolation,
  checkLinearizable,
  checkSequential,
  checkSession,
  checkWritersOrder,
  keyValueMap,
  models,
} from "@fieldbook/check";
export type { History, Isolation, Operation, SessionGuarantee, Step, Transaction, Value } from "@fieldbook/check";
export { chunkSeeds, chunksOf, mergeTallies, runChunk } from "./campaign.ts";
export type { PropertyTally, Tally } from "./campaign.ts";
export { agrees, claim, ClaimError, controlProblem, differs, findClaim, holds, violated } from "./claim.ts";
export type {
  AgreesExpectation,
  Claim,
  ClaimSide,
  DiffersExpectation,
  Expectation,
  HoldsExpectation,
  ViolatedExpectation,
} from "./claim.ts";
export type * from "./claim-page.ts";
export { fillText, filledText } from "./fill-text.ts";
export type { PlaceholderValues, TextPiece } from "./fill-text.ts";
export { departure, valueText } from "./claim-scope.ts";
export { defineExperiment, ExperimentError, maxSeed } from "./experiment.ts";
export type {
  ComparisonRun,
  AnyExperiment,
  Experiment,
  MetricSpec,
  PropertySpec,
  PropertyVerdict,
  RunResult,
} from "./experiment.ts";
export { dependencyAvailability } from "./experiments/dependency-availability.ts";
export { addExperiments, experiments, findExperiment } from "./experiments/index.ts";
export {
  causalRegisterExperiment,
  gossipRegisterExperiment,
  orderedRegisterExperiment,
} from "./experiments/local-registers.ts";
export { controlSeries, pointsOf } from "./experiments/curve-figure.ts";
export { defineGraphExperiment } from "./experiments/graph-experiment.ts";
export { threeDigits, timeText } from "./experiments/service-figure.ts";
export { quorumRegisterExperiment } from "./experiments/quorum-register.ts";
export { retryStorm } from "./experiments/retry-storm.ts";
export {
  choice,
  decimal,
  describeRange,
  fitParameters,
  flag,
  integer,
  ParameterError,
  writeValue,
} from "./parameters.ts";
export type {
  AnyValues,
  ChoiceParameter,
  FlagParameter,
  NumberParameter,
  Parameter,
  ParameterSpecs,
  ParameterValue,
  ValuesOf,
} from "./parameters.ts";
export type * from "./visualization.ts";
export { completeValues, isCurrent, isProved, sideEvidence } from "./evidence.ts";
export type { EngineIdentity, Evidence, SideEvidence } from "./evidence.ts";
export { exportGraphRun, graphExportFormats } from "./export/graph/index.ts";
export { exportFormats, exportRun } from "./export/index.ts";
export type { ExportFormat } from "./export/index.ts";
export { count, judge, wantedProperties } from "./judge.ts";
export { metricText, unitSuffix } from "./metric-text.ts";
export { meanInterval } from "./statistics.ts";
export type { Moments } from "./statistics.ts";
export { huntMutant, shrinkHunted } from "./systems/mutant-search.ts";
export { describeFault } from "./timeline/describe-fault.ts";
export { afterVerdict, controlOf, tellStory } from "./timeline/timeline.ts";
export type { Timeline } from "./timeline/timeline.ts";
export type { TimelineLine } from "./timeline/timeline-line.ts";
export { faultsProblem } from "./systems/validate-faults.ts";
export { faultFamilies, faultKindsOf } from "./systems/fault-families.ts";
export { endless, mergeSystemTallies, runSystemChunk } from "./systems/system-campaign.ts";
export type { MarkTally, SystemChunk, SystemTally, Violation } from "./systems/system-campaign.ts";
export type * from "./service-visualization.ts";
export { compareRuns } from "./systems/compare-runs.ts";
export type { RunDifference } from "./systems/compare-runs.ts";
export {
  addedFault,
  editableFaults,
  familyOf,
  faultChoices,
  isFaultKind,
  runEdited,
  withFaults,
} from "./systems/edit-faults.ts";
export { addedCommand, operatorCommands } from "./systems/operator-commands.ts";
export type { OperatorCommand } from "./systems/operator-commands.ts";
export { plannedRun } from "./systems/planned-run.ts";
export { outages, scenario } from "./systems/scenario.ts";
export type { ScenarioDefinition } from "./systems/scenario.ts";
export type { Setup } from "./systems/setup.ts";
export { systemExperiment } from "./systems/system-experiment.ts";
export { visualizeSystem } from "./systems/system-diagram.ts";
// For defining a system next to its chapter.
export { defineNode, defineSystem } from "@fieldbook/engine";
export type { Body, Context, Message } from "@fieldbook/engine";
// Helpers for scripted runs.
export { call, command, copied, crash, cut, cutOneWay, fullDisk, pause, scene, slow, wipe } from "@fieldbook/engine";
export {
  planScene,
  readCounterexample,
  replayCounterexample,
  runSystem,
  shrink,
  shrinkSmallest,
  writeCounterexample,
} from "@fieldbook/engine";
export type { Fault, FaultKind, Plan, System, SystemRun, SystemSettings } from "@fieldbook/engine";
export {
  causalBroadcastSystem,
  chainReplicationSystem,
  chandyLamportSnapshotSystem,
  consistentHashingSystem,
  crdtCountersSystem,
  findSystem,
  gossipBroadcastSystem,
  hybridLogicalClocksSystem,
  lamportMutualExclusionSystem,
  leaseWithFencingSystem,
  lwwRegisterSystem,
  multiPaxosSystem,
  orSetSystem,
  partitionedLogSystem,
  phiAccrualSystem,
  primaryBackupSystem,
  quorumRegisterSystem,
  raftSystem,
  sagaSystem,
  sequenceCrdtSystem,
  singleDecreePaxosSystem,
  snapshotIsolationSystem,
  swimSystem,
  systems,
  twoPhaseCommitSystem,
  viewstampedReplicationSystem,
} from "@fieldbook/systems";
export { findLesson, findPurpose } from "@fieldbook/systems";
export type { ItemView, Lesson, LessonBug, NodeView } from "@fieldbook/systems";
export { playScene, recordRun } from "./lessons/record-scene.ts";
export type { PlayedScene, RecordedCall, RecordedMessage, SceneRecord } from "./lessons/record-scene.ts";
