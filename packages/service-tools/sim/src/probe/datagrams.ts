import dgram from "node:dgram";
import { patch } from "../internals/patch.ts";

/** Drops UDP packets, as any network may. They're usually StatsD metrics or syslog lines. */
export function dropDatagrams(onDrop: () => void): void {
  for (const key of ["connect", "send"]) {
    patch(dgram.Socket.prototype, key, (_proc, args) => {
      onDrop();
      const done = args.at(-1);
      if (typeof done === "function") process.nextTick(done, null);
    });
  }
}
