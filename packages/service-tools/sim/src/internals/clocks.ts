import http from "node:http";
import perfHooks from "node:perf_hooks";
import { currentProcess, outside } from "../context.ts";
import type { SimProcess } from "../model.ts";
import { patch } from "./patch.ts";

/** Matches `ProcessClock`. It must be in the real future, so that a Redis on the real clock never expires a key. */
export const epochMs = 2_000_000_000_000;

const wallMs = ({ world }: SimProcess): number => epochMs + Math.floor(world.scheduler.readClockMicros() / 1000);
/** Starts at one second, because some libraries treat a zero timestamp as missing. */
const uptimeMicros = ({ world }: SimProcess): number => 1e6 + world.scheduler.readClockMicros();

function installDate(): void {
  const RealDate = Date;
  patch(RealDate, "now", wallMs);
  globalThis.Date = new Proxy(RealDate, {
    construct(target, args, newTarget) {
      const proc = args.length === 0 ? currentProcess() : undefined;
      return Reflect.construct(target, proc === undefined ? args : [wallMs(proc)], newTarget) as Date;
    },
    apply: () => new Date().toString(),
  });
  RealDate.prototype.constructor = Date;
  // Node's HTTP servers cache the real time for the Date header, through a constructor that can't be replaced.
  type Response = http.ServerResponse & { _header: string };
  patch(http.ServerResponse.prototype, "_storeHeader", (_proc, args, original, response: Response) => {
    const { sendDate } = response;
    response.sendDate = false;
    original(...args);
    response.sendDate = sendDate;
    if (!sendDate || /\r\ndate:/i.test(response._header)) return;
    response._header = `${response._header.slice(0, -2)}Date: ${new Date().toUTCString()}\r\n\r\n`;
  });
  patch(RealDate.prototype, "toUTCString", (proc, _args, original, date: Date) => {
    const isRealTime = Math.abs(date.getTime() - outside(Date.now)) < 10_000;
    const isHttp2Header = isRealTime && String(new Error("probe").stack).includes("node:internal/http:");
    return isHttp2Header ? new Date(wallMs(proc)).toUTCString() : original();
  });
}

export function installClocks(): void {
  installDate();
  const { timeOrigin } = performance;
  Object.defineProperty(performance, "timeOrigin", {
    configurable: true,
    get: () => (currentProcess() === undefined ? timeOrigin : epochMs - 1000),
  });
  patch(performance, "now", (proc) => uptimeMicros(proc) / 1000);
  patch(process, "uptime", (proc) => uptimeMicros(proc) / 1e6);
  patch(process.hrtime, "bigint", (proc) => BigInt(uptimeMicros(proc)) * 1000n);
  patch(process, "hrtime", (proc, [since]: [[number, number]?]) => {
    const total = uptimeMicros(proc) * 1000 - (since ? since[0] * 1e9 + since[1] : 0);
    return [Math.floor(total / 1e9), total % 1e9];
  });
  // Code takes no virtual time, so load shedders and metrics see an idle event loop.
  patch(performance, "eventLoopUtilization", () => ({ idle: 1, active: 0, utilization: 0 }));
  patch(perfHooks.PerformanceObserver.prototype, "observe", () => {});
  patch(perfHooks, "monitorEventLoopDelay", () => {
    const histogram = perfHooks.createHistogram();
    histogram.record(1);
    return Object.assign(histogram, { enable: () => true, disable: () => true, reset() {} });
  });
}
