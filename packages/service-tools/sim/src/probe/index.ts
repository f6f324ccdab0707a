/** The simulated back end of `fieldbook probe`. Importing this doesn't load the simulator. It can change in any release. */
export { inferProject } from "./project.ts";
export { runProbe } from "./run-probe.ts";
