// Breaks out of endless loops. A second thread watches a heartbeat, and interrupts this one through the inspector.
import { isMainThread, threadId, Worker } from "node:worker_threads";
import { abandon, active, outside, unsupported } from "../context.ts";

const shared = new Int32Array(new SharedArrayBuffer(12));
const [beats, limitMs, phase] = [0, 1, 2];
/** The watchdog probes this thread, which either goes back to `running` or is `ready` and waits to be terminated. */
const [running, probed, ready] = [0, 1, 2];
const hookName = "fieldbook.sim.stalled";

/** Counts polls instead of reading a clock, so that suspending the machine doesn't look like a stall. */
const script = `
const { shared, isMainThread, threadId } = process.getBuiltinModule("worker_threads").workerData;
const { Session } = process.getBuiltinModule("inspector/promises");
const sleep = process.getBuiltinModule("timers/promises").setTimeout;
const load = (index) => Atomics.load(shared, index);
// Returns a function that resolves once a command is queued, with a promise of its reply.
async function attach(session) {
  session.connectToMainThread();
  if (isMainThread) return async (method, params) => ({ reply: session.post(method, params) });
  const sessionId = await new Promise((resolve) => {
    session.on("NodeWorker.attachedToWorker", ({ params }) => {
      if (Number(params.workerInfo.title.match(/\\d+/)) === threadId) resolve(params.sessionId);
    });
    session.post("NodeWorker.enable", { waitForDebuggerOnStart: false });
  });
  const waiting = [];
  session.on("NodeWorker.receivedMessageFromWorker", ({ params }) => waiting[JSON.parse(params.message).id]?.());
  return async (method, params) => {
    const message = JSON.stringify({ id: waiting.length, method, params });
    const reply = new Promise((resolve) => waiting.push(resolve));
    await session.post("NodeWorker.sendMessageToWorker", { sessionId, message });
    return { reply };
  };
}
async function interrupt(beat) {
  const session = new Session();
  const send = await attach(session);
  while (load(${beats}) === beat) {
    Atomics.store(shared, ${phase}, ${probed});
    const probe = await send("Runtime.evaluate", { expression: 'Atomics[Symbol.for("${hookName}")](' + beat + ")" });
    while (load(${phase}) === ${probed}) await sleep(1);
    if (load(${phase}) === ${ready}) {
      const { reply } = await send("Runtime.terminateExecution");
      Atomics.store(shared, ${phase}, ${running});
      await reply;
      break;
    }
    await probe.reply;
    await sleep(1);
  }
  session.disconnect();
}
let last, polls = 0;
setInterval(() => {
  const [beat, limit] = [load(${beats}), load(${limitMs})];
  polls = beat === last && limit > 0 ? polls + 1 : 0;
  last = beat;
  if (polls > 0 && polls === Math.ceil(limit / 100)) interrupt(beat);
}, 100);`;

export const heartbeat = (): void => void shared[beats]!++;

/**
 * Terminated code runs on until its next call or loop iteration. In these modules, that's enough to enter an async
 * context that it never leaves, and Node would abort the process.
 */
const entersAsyncContexts = /node:(internal\/)?(async_hooks|promise_hooks|process\/task_queues|timers)/;

/** Runs on top of the stalled code's stack, and decides whether that code can be terminated where it is. */
function onStall(beat: number): void {
  const stalledIn = process.getBuiltinModule("node:util").getCallSites(3)[2]?.scriptName ?? "";
  const canStop = shared[beats] === beat && !entersAsyncContexts.test(stalledIn);
  Atomics.store(shared, phase, canStop ? ready : running);
  while (Atomics.load(shared, phase) === ready);
  if (!canStop || active.world === undefined) return;
  const frames = String(new Error("probe").stack)
    .split("\n")
    .slice(3)
    .filter((frame) => !frame.includes("node:"))
    .slice(0, 3)
    .join("\n");
  const advice = 'Look for an endless loop, or raise "stallLimit".';
  const error = unsupported(`ran for ${shared[limitMs]} ms without yielding. ${advice}\n${frames}`);
  // Termination skips `finally` blocks. Node's handler for uncaught errors resets the async stack that they'd unwind.
  (process as unknown as { _fatalException(error: Error): void })._fatalException(error);
}

let thread: Worker | undefined;

/** Watches for stalls until the returned function is called. */
export function watchForStalls(ms: number): () => void {
  // A breakpoint looks like an endless loop.
  if (process.getBuiltinModule("node:inspector").url() !== undefined) return () => {};
  if (thread === undefined) {
    // A host can't see new properties of `process` or `globalThis`.
    Reflect.set(Atomics, Symbol.for(hookName), onStall);
    const workerData = { shared, isMainThread, threadId };
    thread = outside(() => new Worker(script, { eval: true, workerData, execArgv: [], env: {} }));
    thread.on("error", abandon).unref();
  }
  heartbeat();
  shared[limitMs] = ms;
  const timer = setInterval(heartbeat, 50);
  return () => {
    clearInterval(timer);
    shared[limitMs] = 0;
  };
}
