import { trackImport } from "../../shared/track-import.ts";
import type * as LiveFigures from "./live-figure.ts";

/** Lazily loads the drawing code, which is most of the script and isn't needed until the first run. */
export const loadFigures = async (): Promise<typeof LiveFigures> => trackImport(import("./live-figure.ts"));
