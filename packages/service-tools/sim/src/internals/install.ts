// This directory holds every use of Node's undocumented internals. Each installer throws if one is missing.
import { AsyncResource, createHook } from "node:async_hooks";
import { syncBuiltinESMExports } from "node:module";
import { abandon, currentProcess, unsupported } from "../context.ts";
import { messageOf, NoVerdictError } from "../errors.ts";
import type { SimProcess } from "../model.ts";
import { installClocks } from "./clocks.ts";
import { installRequire } from "./commonjs.ts";
import { installDns } from "./dns.ts";
import { installFiles } from "./files.ts";
import { installSubscriptionCleanup } from "./globals.ts";
import { installGuards } from "./guards.ts";
import { installRemovableGlobals } from "./host-globals.ts";
import { hasHttpMocks, installHttpPools } from "./http-pools.ts";
import { installHttp2Exchanges } from "./http2-exchanges.ts";
import { installOutput } from "./output.ts";
import { installPasswordHashes } from "./password-hashes.ts";
import { installProcess } from "./process.ts";
import { installRandom } from "./random.ts";
import { installSockets } from "./sockets.ts";
import { awaitAddonJob, awaitFileRequests, deferCompletion, installThreadPool } from "./thread-pool.ts";
import { hasFakeTimers, installTimers, onImmediateCreated, onTimerCreated } from "./timers.ts";
import type { NodeImmediate, NodeTimer } from "./timers.ts";

const harmless =
  /^(HTTP(INCOMINGMESSAGE|CLIENTREQUEST)|(SHUTDOWN|WRITE|TTY|PROCESS|PIPE|SIGNAL|UDP)WRAP|TLSWRAP|ZLIB|DNSCHANNEL|(FILE|DIR)HANDLE|BLOBREADER|(TCP|PIPE)CONNECTWRAP|GET\w+REQWRAP|QUERYWRAP)$/;
const forbidden = /^(TCPWRAP|TCPSERVERWRAP|PIPESERVERWRAP|WORKER|FSEVENTWRAP|STATWATCHER)$/;

function onResource(proc: SimProcess, id: number, type: string, resource: object): void {
  if (type === "Timeout") onTimerCreated(resource as NodeTimer, proc);
  else if (type === "Immediate") onImmediateCreated(resource as NodeImmediate, proc);
  else if (resource instanceof AsyncResource || harmless.test(type)) return;
  else if (type === "FSREQCALLBACK") deferCompletion(proc, resource, "oncomplete", "a file operation");
  else if (type.endsWith("REQUEST")) deferCompletion(proc, resource, "ondone", "a crypto operation");
  else if (type === "FSREQPROMISE" || type === "FILEHANDLECLOSEREQ") awaitFileRequests(proc);
  // These finish their work in native callbacks, which no hook announces.
  else if (/^(JSSTREAM|HTTP2|MESSAGEPORT)/.test(type)) proc.world.scheduler.extraTurns = 2;
  else if (forbidden.test(type)) unsupported(`opened a real ${type} handle. Disable the feature in the stack trace.`);
  else if (/^[A-Z\d_]+$/.test(type)) proc.world.warnings.add(`${proc.host.name} used ${type}, which isn't simulated.`);
  else awaitAddonJob(proc, id, type);
}

/** Takes over the asynchronous resources that simulated code creates. It's only enabled during a run. */
export const resourceHook = createHook({
  init(id, type, _trigger, resource) {
    if (type === "PROMISE" || type === "TickObject") return;
    const proc = currentProcess();
    try {
      if (proc !== undefined) onResource(proc, id, type, resource);
    } catch (error) {
      // An error that escapes from a hook kills the process.
      abandon(error);
    }
  },
});

/** Only the versions whose sockets are compared with real TCP are supported. */
export function isSupportedNode(version: string): boolean {
  const [major, minor = 0] = version.split(".").map(Number);
  return major === 26 || major === 24 || (major === 22 && minor >= 15);
}

function install(): string | undefined {
  const { node, bun, deno } = process.versions;
  if (bun ?? deno) return "fieldbook/sim only runs on Node.js. Use Node 24.";
  if (!isSupportedNode(node)) return `Node ${node} isn't supported. Use Node 24 or 26, or Node 22 from 22.15 on.`;
  try {
    installTimers();
    installClocks();
    installRandom();
    installThreadPool();
    installPasswordHashes();
    installFiles();
    installOutput();
    installSockets();
    installDns();
    installHttpPools();
    installHttp2Exchanges();
    installGuards();
    installProcess();
    installRequire();
    installSubscriptionCleanup();
    installRemovableGlobals();
    syncBuiltinESMExports();
    return undefined;
  } catch (error) {
    return `Node ${node} doesn't have the internals we expect: ${messageOf(error)}. Update Fieldbook, or use Node 24.18.`;
  }
}

// This runs on import, before the test's other imports can capture the original functions.
const installProblem = install();

/** @throws NoVerdictError if this process can't run simulations right now. */
export function assertUsable(): void {
  if (installProblem !== undefined) throw new NoVerdictError(installProblem);
  if (hasFakeTimers()) {
    throw new NoVerdictError("fake timers are on. Turn them off for this test, because simulate() has its own clock.");
  }
  if (hasHttpMocks()) {
    throw new NoVerdictError(
      "nock or msw is intercepting requests. Turn it off, and add a fake server with sim.host().",
    );
  }
}
