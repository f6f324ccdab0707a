// Installs the dependencies that `npm start` skips. `fieldbook publish` runs this before it prints a PDF or draws link previews.
import { prepare } from "./install.mjs";
import { runCommand } from "../shared/user-error.mjs";

await runCommand(async () => {
  await prepare();
  return 0;
});
