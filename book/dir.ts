import { fileURLToPath } from "node:url";

/** The directory that contains the handbook's text. */
export const bookDir = fileURLToPath(new URL(".", import.meta.url));

/** The evidence directory, with one file per claim. */
export const evidenceDir = fileURLToPath(new URL("evidence", import.meta.url));
