import { pluralize } from "@fieldbook/kernel/internal";
import type { CheckName } from "../catalog.ts";
import { checkNames, checks } from "../catalog.ts";
import type { Config } from "../config/config.ts";
import type { CheckFinding, Run } from "../finding.ts";
import { formatSubject } from "../finding.ts";

type Claims = Pick<Config, "complete" | "deadline">;

/** Returns whether passing every check proves an item. The others also depend on the callee, or on other layers. */
const isProvable = (item: string, { complete, deadline }: Claims): boolean =>
  complete &&
  (item === "recovery-was-tested" ||
    item === "fallbacks-were-tried" ||
    (item === "every-call-has-a-limit" && deadline !== undefined));

/** Returns whether a finding is about a dependency that no request calls. */
const isUntested = ({ edges }: Run, { dependency }: CheckFinding): boolean =>
  dependency !== undefined && !edges.some((edge) => edge.dependency === dependency);

/** Returns whether a finding comes from an outage experiment that never got to the fallback check. */
const endedEarly = ({ findings }: Run, { check, dependency }: CheckFinding): boolean =>
  check === "reconnect" && !findings.some((other) => other.check === "fallback" && other.dependency === dependency);

/** Returns the service's records for `item`. If `item` is undefined, returns all other services' records. */
function selectPreviousRecords(text: string, service: string, item: string | undefined): string[] {
  const prefix = `{"service":${JSON.stringify(service)},"item":`;
  const lines = text.split(/\r?\n/).filter((line) => line.trim() !== "");
  return lines.filter((line) =>
    item === undefined ? !line.startsWith(prefix) : line.startsWith(`${prefix}"${item}"`),
  );
}

/**
 * Formats records for `fieldbook ready`. One failure is proof, but a pass only covers the sample requests.
 *
 * @param earlier The file's current content. Records that this run didn't retest are kept.
 */
export function formatEvidence(run: Run, claims: Claims, earlier = ""): string {
  const { service, startedAt: at } = run;
  const items = new Set(checkNames.flatMap((name) => checks[name].item ?? []));
  const lines = [...items].flatMap((item) => {
    const isEvidence = (check: CheckName): boolean => checks[check].item === item;
    const required = checkNames.filter(isEvidence).map((name) => checks[name].experiment);
    const findings = run.findings.filter(({ check }) => isEvidence(check));
    const formatRecord = (result: string, note: string) =>
      JSON.stringify({ service, item, result, at, by: "fieldbook faults", note });
    const failure = findings.find(({ result }) => result === "failed");
    if (failure !== undefined)
      return [formatRecord("failed", `${formatSubject(failure)}: ${failure.summary.replace(/\.$/, "")}`)];
    const hasGap =
      run.edges.some(({ background }) => background !== undefined) ||
      findings.some(({ result }) => result === "unknown") ||
      run.findings.some(
        (finding) => isUntested(run, finding) || (item === "fallbacks-were-tried" && endedEarly(run, finding)),
      );
    if (hasGap || !required.every((name) => run.experiments.includes(name)))
      return selectPreviousRecords(earlier, service, item);
    if (findings.length === 0 || !isProvable(item, claims)) return [];
    return [formatRecord("passed", `${pluralize(findings.length, "check")} on the sample requests, none failed`)];
  });
  return [...selectPreviousRecords(earlier, service, undefined), ...lines].map((line) => `${line}\n`).join("");
}
