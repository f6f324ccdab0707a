// Runs cases, confirms their alarms, and collects them into findings.
import { NoVerdict } from "../backend.ts";
import type { Attempt } from "../backend.ts";
import { crash, isFailure } from "../checks/alarm.ts";
import type { Alarm } from "../checks/alarm.ts";
import { listFormerKeys } from "../report/former-keys.ts";
import { explainRace, hashSite, redact } from "../replay/explain.ts";
import { record } from "../replay/record.ts";
import type { Recording } from "../replay/record.ts";
import { listKeys, reviewSuffix } from "../report/keys.ts";
import { listOffers } from "../report/settle.ts";
import type { Cause, Finding, Step } from "../types.ts";
import { quote } from "./case.ts";
import type { Case, Judge } from "./case.ts";
import { readValue } from "./service.ts";
import type { Service } from "./service.ts";

const identify = (key: string): string => (key.endsWith(reviewSuffix) ? key.slice(0, -reviewSuffix.length) : key);

function toFinding(owner: Step, alarm: Alarm, cause: Cause, diagram: string): Finding {
  const { check, summary, states = [], needsReview = false, fix, solo } = alarm;
  const step = solo?.step ?? owner;
  const [key = "", ...aliases] = listKeys(step, alarm);
  return {
    key,
    aliases,
    check,
    route: step.route,
    summary,
    states,
    diagram,
    fix,
    needsReview,
    formerKeys: listFormerKeys(owner, alarm),
    causes: [cause],
    ...listOffers(step, alarm),
    ...(solo && {
      diagram: solo.diagram,
      causes: [{ case: cause.case, when: `${quote(solo.call)} is slow`, site: hashSite(step, solo.call) }],
    }),
  };
}

async function judge({ hasTrap }: Case, attempt: Attempt<Judge>): Promise<Alarm[]> {
  if (attempt.crash !== undefined && (attempt.wasSprung || !hasTrap)) return [crash];
  const check = readValue(attempt);
  if (hasTrap && !attempt.wasSprung) throw new NoVerdict("the call didn't happen again, so it got no fault.");
  return check(attempt.isWarm);
}

export class Findings {
  /** The findings on a warm service that made a case run again on a fresh one. */
  suspected: Finding[] | undefined;
  readonly #byKey = new Map<string, Finding>();
  readonly #confirmed: readonly Finding[];

  /** @param confirmed The findings of earlier cases. They aren't listed, but they need no second confirmation. */
  constructor(confirmed: readonly Finding[] = []) {
    this.#confirmed = confirmed;
  }

  /** The first finding with a key describes it, unless a later one turns it from a review item into a failure. */
  merge(finding: Finding): void {
    const known = this.#byKey.get(identify(finding.key));
    if (known === undefined) return void this.#byKey.set(identify(finding.key), finding);
    const [main, other] = known.needsReview && !finding.needsReview ? [finding, known] : [known, finding];
    const formerKeys = [...new Set([...known.formerKeys, ...finding.formerKeys])];
    this.#byKey.set(identify(finding.key), { ...main, formerKeys, causes: [...main.causes, ...other.causes] });
  }

  /** Whether a finding would need no confirmation. */
  has({ key, needsReview }: Pick<Finding, "key" | "needsReview">): boolean {
    const known = [...this.list(), ...this.#confirmed].find((other) => identify(other.key) === identify(key));
    return known !== undefined && (needsReview || !known.needsReview);
  }

  list(): Finding[] {
    return [...this.#byKey.values()];
  }

  /**
   * Runs a case on the warm service, which earlier cases have used. If that raises a new alarm or has no verdict, the
   * case runs again on a fresh service, and only that run counts.
   */
  async tryCase(service: Pick<Service, "attempt" | "close" | "context">, id: string, item: Case): Promise<void> {
    let recording: Recording = { before: [], after: [] };
    const script: Case["script"] = (tools) => item.script(record(tools, (recording = { before: [], after: [] })));
    let attempt = await service.attempt(script, item.needsFreshStart);
    const { step, when, faulted } = item;
    const { context } = service;
    const describe = (alarm: Alarm): Finding => {
      const evidence = faulted ? { site: hashSite(step, faulted) } : explainRace(alarm, recording, context);
      const cause = { case: id, when, error: attempt.crash, ...evidence };
      const finding = redact(toFinding(step, alarm, cause, attempt.drawDiagram()), context);
      return { ...finding, causes: [{ ...finding.causes[0]!, states: finding.states }] };
    };
    let alarms = await judge(item, attempt).catch((error: unknown) => {
      if (error instanceof NoVerdict && attempt.isWarm) return undefined;
      throw error;
    });
    const isKnown = (alarm: Alarm) => this.has({ key: listKeys(step, alarm)[0]!, needsReview: !isFailure(alarm) });
    if (alarms === undefined || (attempt.isWarm && !alarms.every(isKnown))) {
      const warmAlarm = alarms?.[0];
      const error = attempt.crash ?? "The request got no response.";
      this.suspected = alarms?.map(describe);
      attempt = await service.attempt(script, true);
      alarms = await judge(item, attempt);
      if ((warmAlarm?.check === "crash" || warmAlarm?.check === "hang") && alarms.length === 0)
        throw new NoVerdict(
          `there was a ${warmAlarm.check} when ${item.when}, but only after the earlier cases.\n  ${error}\n  Look for a connection or state that an earlier fault left behind.`,
        );
    }
    if (alarms.some(({ check }) => check === "stuck" || check === "hang")) await service.close();
    for (const alarm of alarms) this.merge(describe(alarm));
  }
}
