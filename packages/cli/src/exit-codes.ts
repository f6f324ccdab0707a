type ExitCodes = Readonly<Record<number, string>>;

const badInput = "invalid input or an internal error";
const unknown = "an unknown verdict, invalid input, or an internal error";
const defaultCodes: ExitCodes = { 0: "success", 2: badInput };
const verdict: ExitCodes = { 0: "no violation", 1: "a property is violated", 2: unknown };

/** Exit codes by command, where they differ from `defaultCodes`. */
const exitCodes: Readonly<Record<string, ExitCodes>> = {
  "": { 0: "success", 1: "a check failed", 2: unknown },
  run: { ...verdict, 0: "every property holds, or the experiment only has metrics" },
  check: { ...verdict, 0: "the history satisfies the model", 1: "it violates the model" },
  test: { 0: "passed", 1: "failed", 2: "unknown or an internal error", 254: "invalid input, as in Maelstrom" },
  database: {
    0: "the tests finished, and every --expect was met",
    1: "an --expect wasn't met, or a fault test found an anomaly that its settings should prevent",
    2: "no verdict, invalid input, or an internal error",
  },
  campaign: verdict,
  "campaign merge": verdict,
  shrink: {
    ...defaultCodes,
    0: "no run failed, so there was nothing to shrink",
    1: "found a counterexample",
    2: unknown,
  },
  replay: verdict,
  docs: { ...defaultCodes, 1: "no section matches the question" },
  mutants: {
    ...defaultCodes,
    0: "every mutant was caught",
    1: "a mutant wasn't caught",
    2: "a system without mutants, invalid input, or an internal error",
  },
  probe: {
    0: "every case that applies passed, or its finding is accepted",
    1: "a new finding",
    2: "a finding for review, another reason for no verdict, invalid input, or an internal error",
  },
  faults: {
    0: "every check passed, was accepted, or already failed in the --against baseline",
    1: "a check failed",
    2: "a result is unknown, invalid input, or an internal error",
  },
  rehearse: {
    0: "passed; with --detach, it started; with --in, the command succeeded",
    1: "failed; with --in, the command failed",
    2: "no verdict, invalid input, or an internal error",
  },
  ready: {
    0: "every item passed or is waived",
    1: "an item failed or expired",
    2: "an item is unknown, invalid input, or an internal error",
  },
  "slo backtest": {
    0: "every selected SLO and alert passed or was skipped by name",
    1: "found a problem, such as a missed incident",
    2: unknown,
  },
  simulate: {
    0: "success",
    1: "with --weak-spots, found a weak spot or an overload",
    2: `${badInput}; with --weak-spots, also an incomplete search that found nothing, or a guessed load or capacity`,
  },
  whatif: {
    0: "the service meets its objective",
    1: "it doesn't, or it could collapse",
    2: "no prediction, no data on failures, too wide a range, invalid input, or an internal error",
  },
  verify: {
    ...defaultCodes,
    0: "every claim is verified",
    1: "a claim is false",
    2: "readers' counterexamples can't be replayed, invalid input, or an internal error",
  },
  doctor: { ...defaultCodes, 0: "no blocking problems", 1: "a chapter doesn't meet its ring's requirements" },
  "drill check": { ...defaultCodes, 0: "every drill is fair", 1: "a drill isn't fair" },
  "edition check": { ...defaultCodes, 0: "the edition can be built", 1: "there's a warning, with --strict" },
  "edition status": { ...defaultCodes, 0: "every override is current", 1: "an override's original text has changed" },
  "edition test": {
    0: "every runbook passed",
    1: "a runbook failed",
    2: "no verdict, nothing to test, invalid input, or an internal error",
  },
  "edition verify": { ...defaultCodes, 0: "the results were stored, even if a claim doesn't hold in this edition" },
  "data audit": { ...defaultCodes, 0: "the audit log is intact", 1: "an entry was changed or removed" },
};

/** Formats the "Exit codes" section of a command's help. `path` is its name with its parents, such as `drill check`. */
export function formatExitCodes(path: string): string {
  const lines = Object.entries(exitCodes[path] ?? defaultCodes).map(
    ([code, meaning]) => `  ${code.padEnd(3)}  ${meaning}`,
  );
  return `\nExit codes:\n${lines.join("\n")}`;
}
