import { UserError } from "@fieldbook/kernel";
import { renameFields } from "@fieldbook/kernel/internal";
import type { System, SystemRun } from "../system/define-system.ts";
import { encodeEndpoint, toDeliveryKey, readDeliveryKey } from "../network/delivery-schedule.ts";
import type { Fault } from "../faults/fault.ts";
import type { Plan } from "../plans/plan.ts";
import type { RunOptions } from "../simulation/run.ts";

const format = "fieldbook counterexample 2";

/** A message with a nonstandard delivery, identified by its link and zero-based sequence number. */
export interface WrittenMessage {
  readonly from: string;
  readonly to: string;
  readonly k: number;
  /** The latency of each copy, in µs. Empty if the message is lost. */
  readonly arrives: readonly number[];
}

/**
 * The saved form of a counterexample. It lists every nonstandard decision instead of just the seed, so it still
 * reproduces after unrelated code changes.
 */
export interface Counterexample {
  readonly format: typeof format;
  readonly system: string;
  readonly seed: number;
  readonly plan: Omit<Plan, "deliverySchedule"> & { readonly messages?: readonly WrittenMessage[] };
  /** The violated property and its details. */
  readonly property: string;
  readonly kind: string;
  readonly message: string;
  /** The trace hash when the file was saved. */
  readonly traceHash: string;
  /** A digest of the engine and system sources when the file was saved. */
  readonly code: string;
}

/** Thrown for an invalid counterexample file. The message gives the location and the fix. */
export class CounterexampleError extends UserError {
  override readonly name = "CounterexampleError";
}

/** @param code A digest of the sources that determine the run. */
export function writeCounterexample(system: System, result: SystemRun, code: string): Counterexample {
  const { deliverySchedule, ...plan } = result.plan;
  const messages =
    deliverySchedule === undefined
      ? undefined
      : [...deliverySchedule]
          .filter(([, delays]) => !(delays.length === 1 && delays[0] === system.calmLatency))
          .map(([key, arrives]) => ({ ...readDeliveryKey(key), arrives }));
  return {
    format,
    system: system.id,
    seed: result.seed,
    plan: { ...plan, messages },
    property: result.property,
    kind: result.kind,
    message: result.message,
    traceHash: result.run.traceHash,
    code,
  };
}

/** Returns the saved run's plan. */
export function planIn({ plan: { messages, ...rest } }: Counterexample): Plan {
  const deliverySchedule = messages?.map(
    ({ from, to, k, arrives }) => [toDeliveryKey(encodeEndpoint(from), encodeEndpoint(to), k), arrives] as const,
  );
  return { ...rest, deliverySchedule: deliverySchedule && new Map(deliverySchedule) };
}

/** The result of a replay. */
export interface Replay {
  readonly result: SystemRun;
  /** `same` if the trace hash matches. Otherwise `changed`, and `result` says whether the run still fails. */
  readonly match: "same" | "changed";
  /** A summary of whether the failure reproduced and whether the code has changed. */
  readonly message: string;
}

/**
 * Replays a counterexample.
 *
 * @param code The digest of the current sources.
 * @throws PlanError if the system no longer has the mutant.
 */
export function replayCounterexample(
  system: System,
  counterexample: Counterexample,
  code: string,
  options: RunOptions = {},
): Replay {
  const plan = planIn(counterexample);
  const savedProperty = resolvePropertyId(system, counterexample.property);
  const result = system.run(
    plan,
    counterexample.seed,
    plan.pastSteps === true || savedProperty === "" ? options : { ...options, violated: savedProperty },
  );
  const same = result.run.traceHash === counterexample.traceHash;
  const fails =
    result.verdict === "violated" && result.property === savedProperty && result.kind === counterexample.kind;
  const codeStatus =
    code === counterexample.code
      ? "The code hasn't changed since this counterexample was saved."
      : "The code has changed since this counterexample was saved.";
  const finding = fails
    ? `It still violates "${result.property}": ${result.message}`
    : describeResult(system, result, savedProperty);
  const runStatus = same ? "The run is identical, event for event." : "Events or node states have changed.";
  return { result, match: same ? "same" : "changed", message: `${runStatus} ${codeStatus} ${finding}` };
}

/** Returns the current ID of a property that may have been renamed since the file was saved. */
const resolvePropertyId = ({ properties }: System, name: string): string =>
  properties.find(({ id, formerly }) => id === name || formerly?.includes(name) === true)?.id ?? name;

/** @param savedProperty The property that was violated when the file was saved, or "". */
function describeResult(system: System, { verdict, property, message }: SystemRun, savedProperty: string): string {
  const newViolation = verdict === "violated" ? `It now violates "${property}"` : undefined;
  if (savedProperty === "")
    return newViolation === undefined ? "Nothing is violated, as before." : `${newViolation}: ${message}`;
  if (!system.properties.some(({ id }) => id === savedProperty)) {
    const unchecked = `This version no longer checks "${savedProperty}".`;
    return newViolation === undefined ? unchecked : `${unchecked} ${newViolation}: ${message}`;
  }
  return newViolation === undefined
    ? `It no longer violates "${savedProperty}".`
    : `${newViolation} instead of "${savedProperty}": ${message}`;
}

/**
 * Parses a counterexample file.
 *
 * @throws CounterexampleError naming the missing or invalid field.
 */
export function readCounterexample(text: string): Counterexample {
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new CounterexampleError(
      `The file isn't valid JSON (${reason}). Create a counterexample with "fieldbook shrink --save".`,
    );
  }
  const file = upgrade(expectObject(data, "the file"));
  if (file["format"] !== format) {
    throw new CounterexampleError(`"format" is ${JSON.stringify(file["format"])}; this version reads "${format}".`);
  }
  for (const name of ["system", "property", "kind", "message", "traceHash", "code"]) {
    if (typeof file[name] !== "string") throw createFieldError(name, "a string", file[name]);
  }
  expectCount(file["seed"], "seed");
  checkPlan(expectObject(file["plan"], "plan"));
  return file as unknown as Counterexample;
}

/** Converts a file in an older format. */
const upgrade = (file: Record<string, unknown>): Record<string, unknown> =>
  file["format"] === "fieldbook counterexample 1" ? { ...renameFields(file, { says: "message" }), format } : file;

function checkPlan(plan: Record<string, unknown>): void {
  for (const name of ["nodes", "clients", "operations", "healedAt", "until"]) expectCount(plan[name], `plan.${name}`);
  for (const name of ["calm", "recovers"]) {
    if (typeof plan[name] !== "boolean") throw createFieldError(`plan.${name}`, "true or false", plan[name]);
  }
  for (const name of ["undisturbed", "answersAll", "pastSteps"]) {
    if (plan[name] !== undefined && plan[name] !== true)
      throw createFieldError(`plan.${name}`, "true or absent", plan[name]);
  }
  if (plan["config"] !== undefined) expectObject(plan["config"], "plan.config");
  if (plan["retry"] !== undefined) {
    const { attempts, wait } = expectObject(plan["retry"], "plan.retry");
    expectCount(attempts, "plan.retry.attempts");
    expectCount(wait, "plan.retry.wait");
  }
  expectList(plan["core"], "plan.core");
  for (const [index, clock] of expectList(plan["clocks"], "plan.clocks").entries()) {
    const path = `plan.clocks[${index}]`;
    const { offset, drift } = expectObject(clock, path);
    if (!Number.isSafeInteger(offset)) throw createFieldError(`${path}.offset`, "an integer, in µs", offset);
    if (!Number.isSafeInteger(drift))
      throw createFieldError(`${path}.drift`, "an integer, in parts per million", drift);
  }
  for (const [index, fault] of expectList(plan["faults"], "plan.faults").entries()) {
    const { kind, at, until } = expectObject(fault, `plan.faults[${index}]`) as Partial<Fault>;
    if (typeof kind !== "string") throw createFieldError(`plan.faults[${index}].kind`, "a fault kind", kind);
    expectCount(at, `plan.faults[${index}].at`);
    expectCount(until, `plan.faults[${index}].until`);
  }
  for (const [index, message] of expectList(plan["messages"] ?? [], "plan.messages").entries()) {
    const path = `plan.messages[${index}]`;
    const { from, to, k, arrives } = expectObject(message, path);
    for (const [side, name] of [
      ["from", from],
      ["to", to],
    ] as const) {
      if (typeof name !== "string" || !/^[nc][1-9]\d{0,2}$/.test(name)) {
        throw createFieldError(`${path}.${side}`, 'a node or client ("n1", "c2")', name);
      }
    }
    expectCount(k, `${path}.k`);
    for (const delay of expectList(arrives, `${path}.arrives`)) expectCount(delay, `${path}.arrives`);
  }
  for (const [index, call] of expectList(plan["script"] ?? [], "plan.script").entries()) {
    const path = `plan.script[${index}]`;
    const { client, k, at } = expectObject(call, path);
    expectCount(client, `${path}.client`);
    expectCount(k, `${path}.k`);
    expectCount(at, `${path}.at`);
  }
}

const createFieldError = (path: string, expected: string, actual: unknown): CounterexampleError =>
  new CounterexampleError(`"${path}" must be ${expected}; got ${JSON.stringify(actual) ?? "nothing"}.`);

function expectObject(data: unknown, path: string): Record<string, unknown> {
  if (typeof data !== "object" || data === null || Array.isArray(data)) throw createFieldError(path, "an object", data);
  return data as Record<string, unknown>;
}

function expectList(data: unknown, path: string): readonly unknown[] {
  if (!Array.isArray(data)) throw createFieldError(path, "a list", data);
  return data;
}

function expectCount(data: unknown, path: string): void {
  if (typeof data !== "number" || !Number.isSafeInteger(data) || data < 0) {
    throw createFieldError(path, "a non-negative integer", data);
  }
}
