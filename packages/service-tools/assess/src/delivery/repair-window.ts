import { msPerDay } from "../input/timestamp.ts";

/** A change that's reverted later than this, and not by the very next deployment, probably wasn't an emergency. */
export const repairWindow = 7 * msPerDay;
