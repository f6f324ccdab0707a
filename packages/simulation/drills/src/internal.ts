/** Helpers for the site and for the lab's released names. They can change in any release. */
export { isHardMode } from "./moves.ts";
export { pickDrill } from "./pick-drill.ts";
export { toGraphActions } from "./progress.ts";
