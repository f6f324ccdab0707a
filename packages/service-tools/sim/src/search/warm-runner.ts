import type { SimTest } from "../api.ts";
import type { Message, RunResult, TestCase } from "../model.ts";
import type { Settings } from "../options.ts";
import { firstWord } from "../report/describe-message.ts";
import { runOnce } from "../world/run.ts";
import { WarmSession } from "../world/warm-session.ts";

/** After this many sessions in a row without a usable warm run, trying costs more than it saves. */
const maxMisses = 5;

/** Names each message with data, from the test's first request until the first fault or `settle`. */
function listOpening({ trace }: RunResult): string[] {
  const messages = trace.filter((entry): entry is Message => "phase" in entry && entry.phase === "open");
  const end = messages.findIndex(({ fault }) => fault !== undefined);
  return messages
    .slice(0, end < 0 ? undefined : end + 1)
    .filter(({ id, segment, protocol }) => typeof segment !== "string" && !(protocol && id.startsWith("test>")))
    .map((message) => `${message.id} ${firstWord(message)}`);
}

/**
 * Runs each test case on warm hosts if it can, and otherwise on fresh ones. A warm run only counts if it passes and
 * sends the fault-free run's messages until its first fault, so every failure comes from fresh hosts.
 */
export class WarmRunner {
  readonly #args: readonly [SimTest, Settings];
  readonly #messages: number;
  #expected: ReadonlySet<string>;
  #session: WarmSession | undefined;
  #misses = 0;

  /** @param baseline The fault-free run. Without it, that has to be the first case. */
  constructor(test: SimTest, settings: Settings, messages: number, baseline?: RunResult) {
    this.#args = [test, settings];
    this.#messages = messages;
    this.#expected = new Set(baseline && listOpening(baseline));
  }

  readonly run = async (testCase: TestCase): Promise<RunResult> => {
    const isFaultFree = testCase.faults?.length === 0;
    const warm = isFaultFree ? undefined : await this.#session?.run(testCase);
    if (warm?.outcome.kind === "pass" && this.#isFaithful(warm, testCase)) {
      this.#misses = 0;
      return warm;
    }
    const reason = this.#session?.endReason ?? (warm && "the hosts behave differently after a run");
    await this.close();
    if (reason !== undefined) this.#misses++;
    if (!isFaultFree && this.#misses < maxMisses) {
      this.#session = new WarmSession(...this.#args, this.#messages);
      return (await this.#session.run(testCase))!;
    }
    const result = await runOnce(...this.#args, testCase, this.#messages);
    if (isFaultFree) this.#expected = new Set(listOpening(result));
    if (reason === undefined || this.#misses < maxMisses) return result;
    return { ...result, warnings: [...result.warnings, `The search stopped reusing hosts, because ${reason}.`] };
  };

  async close(): Promise<void> {
    await this.#session?.close();
    this.#session = undefined;
  }

  #isFaithful(result: RunResult, { faults }: TestCase): boolean {
    const opening = listOpening(result);
    if (!opening.every((message) => this.#expected.has(message))) return false;
    if (faults !== undefined) return result.faults.length === faults.length;
    return result.faults.length > 0 || opening.length === this.#expected.size;
  }
}
