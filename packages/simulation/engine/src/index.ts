/**
 * The protocol simulator: define nodes, run them under faults in virtual time, and shrink failing runs.
 *
 * @example
 * const { verdict, message } = runSystem(raftSystem, { seed: 25, mutant: "vote-not-durable" });
 */
export { asTheProtocolSays } from "./properties/protocol-conformance.ts";
export { drawClocks } from "./nodes/clock.ts";
export type { ClockError } from "./nodes/clock.ts";
export { defineSystem, errorProperty, recoveryProperty } from "./system/define-system.ts";
export type { System, SystemRun } from "./system/define-system.ts";
export type { Observer, SystemRunOptions } from "./properties/check-properties.ts";
export type { CheckedProperty } from "./properties/check-property.ts";
export type { AnyNode, SystemChanges } from "./system/system-changes.ts";
export type { MeasuredRun, Meter, SystemMetric } from "./system/system-metric.ts";
export type { NodeMeasures, SystemSetting } from "./system/system-parts.ts";
export type { Disk, DiskResult, DiskData, DiskRecord } from "./nodes/disk.ts";
export { drawFaults } from "./faults/draw-faults.ts";
export { faultFormProblem } from "./faults/fault-schema.ts";
export { faultKinds } from "./faults/fault.ts";
export type { Fault, FaultFamily, FaultKind } from "./faults/fault.ts";
export type { Body, ErrorBody, Message } from "./network/message.ts";
export { calmNetwork } from "./network/network.ts";
export type { LinkModel, NetworkModel } from "./network/network.ts";
export type { LiveNode, Machine } from "./nodes/live-node.ts";
export { defineNode } from "./nodes/node.ts";
export type { Context, NodeDefinition } from "./nodes/node.ts";
export type { HandledEvent, Formatters, Mark, Run, RunOptions, TimedOperation, ViewedState } from "./simulation/run.ts";
export type { ScriptedCall } from "./simulation/run-input.ts";
export type { PrioritySchedule } from "./simulation/priority-schedule.ts";
export { nodesProblem, untilTheEnd } from "./plans/plan.ts";
export { planScene } from "./plans/plan-scene.ts";
export { call, command, copied, crash, cut, cutOneWay, fullDisk, pause, scene, slow, wipe } from "./plans/scene.ts";
export type { PlannedCall, Scene } from "./plans/scene.ts";
export type { Plan, ConfigOverrides, SystemSettings } from "./plans/plan.ts";
export { runSystem, searchSeeds } from "./system/run-system.ts";
export type { SearchResult } from "./system/run-system.ts";
export { DeterminismError, guarded } from "./determinism/guard.ts";
export { readDeliveryKey } from "./network/delivery-schedule.ts";
export type { CopyLatencies, DeliverySchedule, RoutedMessage, Router } from "./network/delivery-schedule.ts";
export { simulate } from "./simulation/simulate.ts";
export { SimulationError } from "./simulation/simulation-error.ts";
export { mostAtOnce, StandstillError } from "./simulation/livelock.ts";
export type { Observed, WatchedEvent } from "./simulation/observed.ts";
export type { ExternalNodes } from "./nodes/external-nodes.ts";
export type {
  FinishedRun,
  Mutant,
  OperatorAction,
  Property,
  PropertyKind,
  PropertyResult,
  SystemDefinition,
} from "./system/system.ts";
export { TraceKind } from "./simulation/trace-kind.ts";
export type { Completion, Invocation, OperationDraws, Retry, Workload, WorkloadSize } from "./clients/workload.ts";
export { necessityOf } from "./shrink/necessity.ts";
export type { Necessity } from "./shrink/necessity.ts";
export { shrink } from "./shrink/shrink.ts";
export type { ShrinkResult, ShrinkOptions } from "./shrink/shrink.ts";
export { outerEvent, toldEvents } from "./shrink/timeline-events.ts";
export { shrinkSmallest } from "./shrink/smallest.ts";
export { planIn, readCounterexample, replayCounterexample, writeCounterexample } from "./shrink/counterexample.ts";
export type { Counterexample } from "./shrink/counterexample.ts";
export { searchWithFeedback } from "./search/feedback.ts";
export { createViolation } from "./properties/violation.ts";
export type { Violation, ViolationValues } from "./properties/violation.ts";
export type { FormerWording } from "./properties/former-wording.ts";
export { defineProperty } from "./properties/define-property.ts";
