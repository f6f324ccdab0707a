import { UserError } from "@fieldbook/kernel";
import { faultNames, scopes } from "./anomaly-names.ts";
import type { Scope } from "./anomaly-names.ts";
import { controlSetting, findResult, randomTest } from "./report/report.ts";
import type { Report } from "./report/report.ts";
import { scripts } from "./report/scripts.ts";
import type { Script } from "./report/scripts.ts";

/** A parsed `--expect`, such as "no write skew at serializable". */
export interface Expectation {
  readonly text: string;
  readonly isObserved: boolean;
  /** Set if the anomaly is a script's name. With neither this nor `scope`, every isolation test is covered. */
  readonly script?: Script;
  /** Set for any other name, such as "G2-item". */
  readonly scope?: Scope;
  /** Set if the anomaly is a fault test's name. */
  readonly fault?: string;
  /** Absent for the default setting. */
  readonly setting?: string;
}

export interface ExpectationResult {
  readonly expectation: string;
  readonly status: "met" | "not met" | "no verdict";
  readonly detail: string;
}

const normalize = (text: string): string =>
  text
    .toLowerCase()
    .replaceAll(/[\s_-]+/g, " ")
    .trim();

/** @throws UserError if it doesn't name an anomaly. */
export function parseExpectation(text: string): Expectation {
  const [, no, name = "", setting] = /^(no )?(.*?)(?: at (.+))?$/.exec(normalize(text))!;
  const matches = (candidate: string): boolean => [name, name.replace(/s$/, "")].includes(normalize(candidate));
  const parsed = { text, isObserved: no === undefined, setting };
  const script = scripts.find((candidate) => matches(candidate.name));
  if (script !== undefined || name === "anomalies") return { ...parsed, script };
  const [, scope] = [...scopes].find(([candidate]) => matches(candidate)) ?? [];
  if (scope !== undefined) return { ...parsed, scope, fault: faultNames.find(matches) };
  throw new UserError(
    `--expect takes "[no] ANOMALY [at SETTING]", such as "no write skew at serializable"; got "${text}". ANOMALY is "anomalies", a formal name such as G2-item, or one of: ${[...scripts.map((item) => item.name), "dirty read", ...faultNames].join(", ")}.`,
  );
}

/** @throws UserError if the database has no such setting. */
export function resolveSetting(
  { text, setting }: Expectation,
  settings: readonly string[],
  defaultSetting = "",
): string {
  const match = settings.find((name) => normalize(name) === (setting ?? normalize(defaultSetting)));
  if (match !== undefined) return match;
  const names = settings.map((name) => `"${name}"`).join(", ");
  throw new UserError(`--expect "${text}" doesn't name one of this database's settings: ${names}.`);
}

function buildScriptScope(script: Script | undefined): Scope {
  const covered = scripts.filter((item) => script === undefined || item === script || item.variantOf === script.name);
  return { tests: covered.map(({ name }) => name), anomalies: script?.anomaly === undefined ? [] : [script.anomaly] };
}

/** An anomaly counts as observed if its script, a variant of that script, or the random workload showed it. */
export function checkExpectation(expectation: Expectation, report: Report, setting: string): ExpectationResult {
  const { text, script, scope, isObserved } = expectation;
  const coversAll = script === undefined && scope === undefined;
  const { tests, anomalies } = scope ?? buildScriptScope(script);
  const isCovered = (found: readonly string[] = []): boolean =>
    coversAll || found.some((name) => anomalies.includes(name));
  const results = [...tests, ...(coversAll || anomalies.length > 0 ? [randomTest] : [])].map((test) => ({
    test,
    ...findResult(report, test, setting),
  }));
  const observed = results.filter(
    (result) => result.outcome === "observed" && (result.test !== randomTest || isCovered(result.anomalies)),
  );
  const hasControl = tests.length > 0 || isCovered(findResult(report, randomTest, controlSetting)?.anomalies);
  if (observed.length === 0 && !hasControl) {
    const detail = "no script covers it, and the random workload's control didn't show it";
    return { expectation: text, status: "no verdict", detail };
  }
  const unfinished = results.find(({ outcome = "no verdict" }) => outcome === "no verdict");
  if (observed.length === 0 && unfinished !== undefined) {
    return { expectation: text, status: "no verdict", detail: `${unfinished.test} has no verdict at ${setting}` };
  }
  const wasObserved = observed.length > 0;
  return {
    expectation: text,
    status: wasObserved === isObserved ? "met" : "not met",
    detail: wasObserved
      ? `observed at ${setting} (${observed.map(({ test }) => test).join(", ")})`
      : `not observed at ${setting}`,
  };
}
