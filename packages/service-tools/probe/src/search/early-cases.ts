// Delivers an `# @idempotent` request, such as a webhook, before the request that creates its record has finished.
import { NoVerdict } from "../backend.ts";
import type { Tools } from "../backend.ts";
import type { Alarm } from "../checks/alarm.ts";
import { checkEarlyEvent, listUntouched } from "../checks/early-event.ts";
import type { Delivery } from "../checks/early-event.ts";
import type { Baseline } from "../checks/runs.ts";
import { replaceReferences, selectText } from "../requests/references.ts";
import { isAcknowledged, isSuccess } from "../responses.ts";
import type { Response, Step } from "../types.ts";
import { onOtherInstance, quote } from "./case.ts";
import type { Case, Subject } from "./case.ts";
import { canFollow } from "./pair-state.ts";
import { readValue } from "./service.ts";

const readCredentials = ({ headers }: Step) => headers.find(([name]) => name === "authorization")?.[1];

/** Returns the responses in the file's order. */
async function sendEarly(tools: Tools, step: Step, { event, usual, cause }: Delivery): Promise<readonly Response[]> {
  if (cause === undefined) {
    const early = await tools.send(event);
    await tools.pause("next-request");
    return [await tools.send(step), early];
  }
  const target = onOtherInstance(event, tools.instances);
  const run = await tools.overlap(step, { target, alone: usual }, { action: "hold-reply", call: cause });
  if (run.obstacle !== undefined) throw new NoVerdict(`it didn't overlap with ${event.route}.`);
  return run.responses;
}

function createCase(subject: Subject, delivery: Delivery): Case {
  const { service, step, once } = subject;
  const { event, usual, cause } = delivery;
  const isOk = (response: Response, index: number): boolean => isAcknowledged(response, usual.responses[index]!);
  const script: Case["script"] = async (tools) => {
    const responses = [...(await sendEarly(tools, step, delivery))];
    let effect = await tools.settle();
    // A sender only looks at the status, and repeats a rejected event.
    if (!isSuccess(responses[1]!)) {
      responses[1] = await tools.send(event);
      effect = await tools.settle();
    }
    tools.endDiagram();
    const find = (): Alarm[] =>
      responses.every(isOk) ? checkEarlyEvent(service.normalizer, once, delivery, effect) : [];
    if (find().length > 0) effect = await tools.settle("takeover");
    return async () => find();
  };
  const when = `it arrives before ${step.route}${cause ? ` has the reply to ${quote(cause)}` : ""}`;
  // A fake's IDs only repeat on a fresh service.
  const needsFreshStart = service.hasVirtualTime;
  return { step: event, when, script, needsFreshStart, isWrite: true, hasTrap: cause !== undefined };
}

/** PUT and DELETE set a state, so their order is meant to matter. So is the order of one client's requests. */
const mayOvertake = (event: Step, step: Step): boolean =>
  event.isIdempotent === true &&
  event.role === "write" &&
  event.method === "POST" &&
  (step.isIdempotent === true ||
    readCredentials(event) === undefined ||
    readCredentials(event) !== readCredentials(step));

/** Gives an event the values that it takes from the request's response. */
const fillIn = (event: Step, { step, once }: Baseline): Step =>
  replaceReferences(event, (whole, name, path) => (name === step.name && selectText(once.responses[0], path)) || whole);

export async function listEarlyCases(subject: Subject, steps: readonly Step[]): Promise<Case[]> {
  const { service, step, once } = subject;
  const index = steps.indexOf(step);
  const cause = service.listOwnCalls(once).findLast(({ decoded }) => decoded.kind === "http" && decoded.isWrite);
  const cases: Case[] = [];
  for (const later of steps.slice(index + 1).filter((other) => step.role === "write" && mayOvertake(other, step))) {
    // Only the provider can know a value before the client does.
    const event = cause ? fillIn(later, subject) : later;
    if (!canFollow(event, steps.slice(0, index))) continue;
    // With other serial IDs, an event that guessed one does nothing.
    const varied = readValue(await service.attempt(service.createScript([step, event], once), service.hasVirtualTime));
    if (!varied.responses.every(isSuccess) || listUntouched(service.normalizer, once, varied, once.effect).length === 0)
      continue;
    const usual = await service.repeat([step, event], await service.run([step, event]));
    cases.push(createCase(subject, { event, usual, cause }));
  }
  return cases;
}
