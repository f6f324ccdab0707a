// Runs cases, confirms their alarms, and collects them into findings.
import { createHash } from "node:crypto";
import { NoVerdict } from "../backend.ts";
import type { Attempt } from "../backend.ts";
import { crash } from "../checks/alarm.ts";
import type { Alarm, KeyParts } from "../checks/alarm.ts";
import { listKeys, reviewSuffix } from "../report/keys.ts";
import type { Cause, Finding, Step } from "../types.ts";
import type { Case, Judge } from "./case.ts";
import { readValue } from "./references.ts";
import type { References } from "./references.ts";

const formatFormerKey = ({ route }: Step, [check, detail]: KeyParts): string => `${check} ${route} ${detail}`.trim();

const identify = (key: string): string => (key.endsWith(reviewSuffix) ? key.slice(0, -reviewSuffix.length) : key);

function hashSite({ step, faulted }: Case): string | undefined {
  return faulted && createHash("sha256").update(`${step.route} ${faulted.label}`).digest("hex").slice(0, 12);
}

async function judge({ hasTrap }: Case, attempt: Attempt<Judge>): Promise<Alarm[]> {
  if (attempt.crash !== undefined && (attempt.wasSprung || !hasTrap)) return [crash];
  const check = readValue(attempt);
  if (hasTrap && !attempt.wasSprung) throw new NoVerdict("the call didn't happen again, so it got no fault.");
  return check(attempt.isWarm);
}

export class Findings {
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

  list(): Finding[] {
    return [...this.#byKey.values()];
  }

  /** A new finding, or a run without a verdict, only counts on a fresh service. */
  async tryCase(references: Pick<References, "attempt" | "close">, id: string, item: Case): Promise<void> {
    let attempt = await references.attempt(item.script, item.needsFreshStart);
    let alarms = await judge(item, attempt).catch((error: unknown) => {
      if (error instanceof NoVerdict && attempt.isWarm) return undefined;
      throw error;
    });
    if (alarms === undefined || (attempt.isWarm && alarms.some((alarm) => this.#isNew(item.step, alarm)))) {
      const [[warmAlarm], error] = [alarms ?? [], attempt.crash ?? "The request got no response."];
      attempt = await references.attempt(item.script, true);
      alarms = await judge(item, attempt);
      if ((warmAlarm?.check === "crash" || warmAlarm?.check === "hang") && alarms.length === 0)
        throw new NoVerdict(
          `there was a ${warmAlarm.check} when ${item.when}, but only after the earlier cases.\n  ${error}\n  Look for a connection or state that an earlier fault left behind.`,
        );
    }
    if (alarms.some(({ check }) => check === "stuck" || check === "hang")) await references.close();
    for (const alarm of alarms)
      this.#add(item, { case: id, when: item.when, error: attempt.crash, site: hashSite(item) }, alarm, attempt);
  }

  /** Whether an alarm has a new key, or turns a finding for review into a failure. */
  #isNew(step: Step, alarm: Alarm): boolean {
    const id = identify(listKeys(step, alarm)[0]!);
    const known = [...this.list(), ...this.#confirmed].find(({ key }) => identify(key) === id);
    return known === undefined || (known.needsReview && !alarm.needsReview);
  }

  #add({ step }: Case, cause: Cause, alarm: Alarm, attempt: Attempt<Judge>): void {
    const { check, detail, summary, states = [], needsReview = false, fix } = alarm;
    const [key = "", ...aliases] = listKeys(step, alarm);
    const others = [[check, detail] as const, ...(alarm.formerKeys ?? [])].map((parts) => formatFormerKey(step, parts));
    const described = { key, aliases, check, route: step.route, summary, states, diagram: attempt.drawDiagram(), fix };
    this.merge({ ...described, needsReview, formerKeys: [...new Set(others)], causes: [cause] });
  }
}
