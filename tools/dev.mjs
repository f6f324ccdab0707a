// npm run dev: installs missing dependencies, then serves a preview that reloads when a file changes.
import { prepare } from "./install/install.mjs";
import { checkPort, choosePort } from "./serving/port.mjs";
import { onRequestProgram, runServerProgram } from "./serving/server.mjs";
import { runCommand } from "./shared/user-error.mjs";

await runCommand(async () => {
  const port = choosePort(process.argv.slice(2), process.env["PORT"]);
  await checkPort(port);
  await prepare({ servingOnly: true });
  return runServerProgram([onRequestProgram, "preview", String(port)]);
});
