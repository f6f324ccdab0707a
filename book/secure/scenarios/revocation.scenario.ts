import { milliseconds, seconds } from "@fieldbook/kernel";
import type { AnyExperiment, Fault, RunResult, ValuesOf } from "@fieldbook/lab";
import { choice, defineExperiment, integer } from "@fieldbook/lab";
import type { Recorder } from "@fieldbook/lab/internal";
import { permissions } from "./permissions.system.ts";
import type { Refund } from "./record-revocation.ts";
import { recordRevocation } from "./record-revocation.ts";

const parameters = {
  check: choice(
    "each server checks",
    { copy: "its own copy", primary: "with Permissions", expiring: "its own copy, until that expires" },
    "copy",
    "A server that has to ask Permissions rejects the refund if it gets no response.",
  ),
  maxAge: integer(
    "a copy expires after",
    { unit: "s", min: 2, max: 60, default: 10 },
    "Counted from the last poll that got a response. It only applies to a copy that expires.",
  ),
  cut: integer(
    "server B is cut off for",
    { unit: "s", min: 0, max: 60, default: 60 },
    "It can’t reach Permissions, but still gets requests.",
  ),
} as const;
type Values = ValuesOf<typeof parameters>;

/** The link fails and Dana is removed at this time, in seconds. */
const removalTime = 10;
const duration = 80;
/** Each user sends one refund per second to each of the two servers. */
const users = ["Dana", "user 1", "user 2", "user 3", "user 4", "user 5"];
const manager = 2 * users.length;

const scripted = permissions.with({
  workload: (base) => ({
    ...base,
    next(client, k, draws) {
      if (client === manager) {
        const body = { type: "revoke", user: "Dana" };
        return k > 0
          ? undefined
          : { f: "revoke", input: "Dana", body, node: 0, think: 0, notBefore: seconds(removalTime) };
      }
      if (k >= duration) return undefined;
      const user = users[client % users.length]!;
      const notBefore = seconds(k) + milliseconds(50) + draws.below(milliseconds(500), 0);
      const node = client < users.length ? 1 : 2;
      return { f: "refund", input: user, body: { type: "refund", user }, node, think: 0, notBefore };
    },
  }),
});

function simulate({ check, maxAge, cut }: Values, seed: number) {
  const partition: Fault = {
    kind: "partition",
    at: seconds(removalTime),
    until: seconds(removalTime + cut),
    sides: [["n1"], ["n3"]],
  };
  // A copy that outlasts the run never expires.
  const ageLimit = { copy: 2 * duration, primary: 0, expiring: maxAge }[check];
  const plan = {
    nodes: 3,
    clients: manager + 1,
    operations: duration,
    config: { maxAge: seconds(ageLimit) },
    faults: cut > 0 ? [partition] : [],
    clocks: [],
    calm: false,
    healedAt: seconds(duration),
    recovers: false,
    core: [],
    until: seconds(duration + 1),
  };
  const { run } = scripted.run(plan, seed, { judge: [] });
  const removedAt = run.history.find(({ f }) => f === "revoke")!.returnedAt;
  const refunds = run.history
    .filter(({ f }) => f === "refund")
    .map(({ process, input, outcome, output, calledAt }): Refund => {
      const isDana = input === "Dana";
      const approval = isDana && calledAt > removedAt ? "late" : "approved";
      const decision = output === true ? approval : "denied";
      return {
        second: Math.floor(calledAt / seconds(1)),
        server: process < users.length ? "A" : "B",
        isDana,
        result: outcome === "ok" ? decision : "failed",
      };
    });
  return { refunds, traceHash: run.traceHash, events: run.events };
}

const isLate = ({ result }: Refund): boolean => result === "late";
const isBystander = ({ isDana, result }: Refund): boolean => !isDana && result === "failed";

function measure(values: Values, seed: number, record?: Recorder): RunResult {
  const { refunds, traceHash, events } = simulate(values, seed);
  if (record) recordRevocation(record, refunds, removalTime, values.cut);
  const late = refunds.filter(isLate).length;
  const message = `${late} of Dana’s refunds are approved after her removal was acknowledged.`;
  return {
    verdicts: { revoked: { verdict: late === 0 ? "holds" : "violated", message } },
    metrics: { late, failed: refunds.filter(isBystander).length },
    traceHash,
    events,
  };
}

/** A permission is revoked while one of the servers that check it can't be reached. */
export const revocation: AnyExperiment = defineExperiment({
  id: "revocation",
  title: "A revoked permission",
  summary:
    "Two Payments servers check refunds against the Permissions service, or against a copy that they refresh every " +
    "second. Dana and five other users each send one refund per second to each server. Dana is removed just as " +
    "server B loses its link to Permissions.",
  leavesOut: "Failed refunds aren’t retried on the other server. Permissions never crashes or fails over.",
  parameters,
  properties: { revoked: { description: "No refund that Dana requests after her removal is approved." } },
  metrics: {
    late: { label: "Dana’s refunds approved after her removal", unit: "", digits: 0 },
    failed: { label: "other users’ refunds that fail", unit: "", digits: 0 },
  },
  run: (values, seed) => measure(values, seed),
  record: measure,
  picture(values, seed) {
    const { refunds } = simulate(values, seed);
    const x = Array.from({ length: duration }, (_, second) => second);
    const panel = (title: string, matches: (refund: Refund) => boolean) => {
      const matching = refunds.filter(matches);
      const counts = x.map((time) => matching.filter(({ second }) => second === time).length);
      return { title, unit: "per second", series: [{ label: "refunds", role: "run" as const, values: counts }] };
    };
    return {
      kind: "time-series",
      x,
      panels: [panel("Approved after Dana’s removal", isLate), panel("Other users’ failed refunds", isBystander)],
      spans: [{ from: removalTime, to: removalTime + values.cut, label: "server B is cut off" }],
      description: `Dana is removed after ${removalTime} s, and server B is cut off for the next ${values.cut} s.`,
    };
  },
});
