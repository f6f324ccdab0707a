/** The parts of a reader's progress that the command line, the browser, and the server share. It has no dependencies. */
export { findLaterPass, passPrefix, undatedPass } from "./passes.ts";
