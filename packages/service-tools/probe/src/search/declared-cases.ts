// Checks that a request's declarations apply to it, and that they hold without any fault or overlap.
import { NoVerdict } from "../backend.ts";
import { writesTo } from "../calls.ts";
import { checkSentTwice, checkUnique } from "../checks/declarations.ts";
import { succeedsLike } from "../checks/runs.ts";
import { shorten } from "../data/describe-changes.ts";
import { listLeaves } from "../data/effects.ts";
import { listUniquePaths } from "../requests/declarations.ts";
import { selectText } from "../requests/references.ts";
import type { Step } from "../types.ts";
import type { Case, Subject } from "./case.ts";

/** Returns a reason for no verdict for each declaration that has nothing to check. */
export function listUnmatched({ step, once, twice, service }: Subject): string[] {
  const { unique = [], bestEffort = [], isOnce = false, location } = step;
  const { normalizer } = service;
  const [response] = once.responses;
  const tables = normalizer.listChangedTables(once.effect, "with-expiring");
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

export function listDeclaredCases(subject: Subject): Case[] {
  const { service, step } = subject;
  if (!step.isOnce && step.unique === undefined) return [];
  const script: Case["script"] = async (tools) => {
    const twice = await service.createScript([step, step])(tools);
    return async () => checkSentTwice(service.normalizer, subject, twice);
  };
  return [{ step, when: "it's sent a second time", hasTrap: false, isWrite: true, needsFreshStart: true, script }];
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
      if (succeedsLike(response, once)) return alarms;
      throw new NoVerdict(`it got ${response.status} with no faults.`);
    };
  };
  return [{ step, when: "it follows the earlier requests", hasTrap: false, isWrite: true, script }];
}
