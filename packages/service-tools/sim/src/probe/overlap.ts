// Holds one request until its rival has finished or is blocked.
import { isSuccess } from "@fieldbook/probe";
import type { Contender, Overlapped, Target, Tools, Trap } from "@fieldbook/probe";
import type { Sim } from "../api.ts";
import type { TrapWatch } from "./traps.ts";
import { waits } from "./waits.ts";

/** How often to check whether the rival is blocked. It's longer than any round trip, and shorter than most timeouts. */
const checkMs = 500;
/** Lets the calls that the rival made just before its response arrive. */
const deliveryMs = 100;
/** The rival of a stalled call starts just before the call arrives, after a typical lease has expired. */
const stallHeadStartMs = 35_000;

interface Stage extends Pick<Tools, "send"> {
  readonly sim: Sim;
  readonly watch: TrapWatch;
  readonly trap: Trap | undefined;
}

/** Waits while the rival does what it does on its own. Returns whether that took more than one check. */
async function awaitRival({ sim, watch }: Stage, { alone }: Contender, sent: Promise<unknown>, limitMs: number) {
  const from = watch.calls.length;
  const count = (calls: typeof alone.calls, label: string) => calls.filter((call) => call.label === label).length;
  const isPolling = (): boolean =>
    watch.calls.slice(from).some(({ label }, _index, calls) => count(calls, label) > count(alone.calls, label));
  const hasLateWork = alone.calls.length > alone.foregroundCalls;
  const finished = sent.then(() => sim.sleep(hasLateWork ? checkMs : deliveryMs)).then(() => true);
  for (let waitedMs = checkMs; ; waitedMs += checkMs) {
    const isFinished = await Promise.race([finished, sim.sleep(checkMs).then(() => false)]);
    if (isFinished || waitedMs > limitMs || watch.hold.blocksOthers || isPolling()) return waitedMs > checkMs;
  }
}

/** @param isBrief Whether to release the hold at the first check, even if the rival is only slow. */
export async function overlap(
  stage: Stage,
  first: Target,
  rival: Contender,
  isBrief: boolean,
): Promise<Overlapped & { readonly wasHeldTooLong: boolean }> {
  const { sim, watch, trap, send } = stage;
  const { hold, calls } = watch;
  let hasTimedOut = false;
  const pending = send(first).then((response) => {
    hasTimedOut = (hold.isActive || watch.isDelaying()) && !isSuccess(response);
    return response;
  });
  if (trap) await Promise.race([watch.sprung, pending.then(() => sim.sleep(waits.quiet))]);
  if (trap?.action === "stall") await sim.sleep(stallHeadStartMs);
  if (rival.isAbsent) {
    await sim.sleep((rival.alone.durationMs ?? 0) + checkMs);
    hold.release();
    return { responses: [await pending], calls, hasTimedOut, wasHeldTooLong: false };
  }
  const second = send(rival.target).then(async (response) => {
    if (!rival.retries || isSuccess(response)) return response;
    await sim.sleep(deliveryMs);
    return hold.isActive ? send(rival.target) : response;
  });
  // Virtual time is exact, so a rival that takes longer than it does on its own is waiting for something.
  const limitMs = isBrief ? 0 : (rival.alone.durationMs ?? 0);
  const wasLong = hold.isActive && (await awaitRival(stage, rival, second, limitMs));
  const wasHeldTooLong = wasLong && (hasTimedOut || hold.wasAbandoned);
  hold.release();
  return { responses: await Promise.all([pending, second]), calls, hasTimedOut, wasHeldTooLong };
}
