// Checks that a request's declarations apply to it, and that they hold without any fault or overlap.
import { NoVerdict } from "../backend.ts";
import { writesTo } from "../calls.ts";
import type { Alarm } from "../checks/alarm.ts";
import { readStableFields } from "../checks/races.ts";
import type { CleanRun } from "../checks/runs.ts";
import { shorten } from "../data/describe-changes.ts";
import { differ, listLeaves, listTables } from "../data/effects.ts";
import { listUniquePaths } from "../requests/declarations.ts";
import { selectText } from "../requests/references.ts";
import { isAcknowledged, readSharedValue } from "../responses.ts";
import type { Response, Step } from "../types.ts";
import type { Case, Subject } from "./case.ts";

/** Returns a reason for no verdict for each declaration that has nothing to check. */
export function listUnmatched({ step, once, twice, references }: Subject): string[] {
  const { unique = [], bestEffort = [], isOnce = false, location } = step;
  const { normalizer } = references;
  const [response] = once.responses;
  const tables = listTables(normalizer.apply(once.effect, "with-expiring"));
  const paths = listLeaves(response!.body, "$").map(([path]) => path);
  const describe = (line: string, reason: string): string =>
    `"# @${line}" above ${location} matches nothing. ${reason}`;
  const needsRace = [...unique.map((path) => `unique ${path}`), ...(isOnce ? ["once"] : [])];
  return [
    ...unique
      .filter((path) => selectText(response, `body.${path}`) === undefined)
      .map((path) => describe(`unique ${path}`, `The response has: ${shorten(paths.join(", "), 200)}`)),
    ...bestEffort
      .filter((name) => !tables.includes(name) && !normalizer.ignored.has(name))
      // Deleting a cache entry that isn't there changes nothing.
      .filter(
        (name) =>
          !name.startsWith("redis:") ||
          !once.calls.some((call) => call.decoded.kind === "redis" && writesTo(call, name)),
      )
      .map((name) => describe(`best-effort ${name}`, `The request writes to: ${tables.join(", ") || "nothing"}`)),
    ...(twice
      ? []
      : needsRace.map((line) => describe(line, "The request has no write to overlap, so remove the line."))),
  ];
}

const describeResponses = (responses: readonly Response[]): Alarm["states"] =>
  responses.map(({ status, body }, index) => ({
    label: `${index === 0 ? "The first" : "The second"} response (${status})`,
    changes: [shorten(JSON.stringify(body ?? ""), 200)],
  }));

function checkSeries(
  { step, once, twice, references: { normalizer } }: Subject,
  { responses, effect }: CleanRun,
): Alarm[] {
  if (!isAcknowledged(responses[1]!, responses[0]!)) return [];
  const isReplay = differ(normalizer.apply(once.effect), normalizer.apply(effect)).length === 0;
  if (isReplay && step.isIdempotent) return [];
  const raise = (topic: string, summary: string): Alarm => ({
    check: "duplicate",
    summary,
    topic,
    detail: "(responses)",
    states: describeResponses(responses),
    fix: 'Make the service keep to the declaration. If it replays its first response on purpose, add "# @idempotent".',
  });
  const shared = (step.unique ?? []).filter((path) => readSharedValue(responses, path) !== undefined);
  // A service may reject a copy in words, as in 200 {"claimed":false}.
  const again = twice && readStableFields(twice, 1);
  const isRejectedInWords =
    isReplay &&
    twice &&
    readStableFields(twice, 0)
      .entries()
      .some(([path, value]) => again!.has(path) && again!.get(path) !== value);
  return [
    ...shared.map((path) => raise(path.replace("$", "body"), `returns the same ${path} twice, although it's @unique`)),
    ...(step.isOnce && !isRejectedInWords ? [raise("both-succeed", "succeeds twice, although it's @once")] : []),
  ];
}

export function listDeclaredCases(subject: Subject): Case[] {
  const { references, step } = subject;
  if (!step.isOnce && step.unique === undefined) return [];
  const script: Case["script"] = async (tools) => {
    const twice = await references.createScript([step, step])(tools);
    return async () => checkSeries(subject, twice);
  };
  return [{ step, when: "it's sent a second time", hasTrap: false, isWrite: true, needsFreshStart: true, script }];
}

/** Compares a `# @unique` value with an earlier request's. Unless both declare it on one route, they may have separate series. */
function checkUnique(step: Step, other: Step, responses: readonly Response[]): Alarm[] {
  return listUniquePaths(step, other)
    .filter((path) => readSharedValue(responses, path) !== undefined)
    .map((path) => ({
      check: "duplicate",
      summary: `returns the same ${path} as an earlier ${other.route}, although it's @unique`,
      topic: path.replace("$", "body"),
      detail: "(responses)",
      states: describeResponses(responses),
      needsReview: step.route !== other.route || ![step, other].every(({ unique }) => unique?.includes(path)),
      fix: "Take the value from one sequence, and give its column a unique constraint.",
    }));
}

export function listUniqueCases({ step, once, twice }: Subject, earlier: readonly Step[]): Case[] {
  const others = earlier.filter((other) => listUniquePaths(step, other).length > 0);
  if (others.length === 0 || twice === undefined) return [];
  const script: Case["script"] = async (tools) => {
    const response = await tools.send(step);
    await tools.settle();
    const alarms = others.flatMap((other) =>
      tools.listResponses([other]).flatMap((first) => checkUnique(step, other, [first, response])),
    );
    return async () => {
      if (isAcknowledged(response, once.responses[0]!)) return alarms;
      throw new NoVerdict(`it got ${response.status} with no faults.`);
    };
  };
  return [{ step, when: "it follows the earlier requests", hasTrap: false, isWrite: true, script }];
}
