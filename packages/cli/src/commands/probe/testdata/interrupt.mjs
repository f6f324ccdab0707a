// Preloaded into the command, to press Ctrl-C as the second case starts.
import { subscribe } from "node:diagnostics_channel";

subscribe("child_process", (event) => {
  const { process: child } = /** @type {{ process: import("node:child_process").ChildProcess }} */ (event);
  child.on("message", (message) => {
    if (JSON.stringify(message).includes("case 2 of")) process.kill(process.pid, "SIGINT");
  });
});
