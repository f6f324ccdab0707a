import { readSiteBook } from "./site-book.ts";

/** Reading the handbook takes seconds, so a worker's test files share this copy. Don't modify it. */
export const book = await readSiteBook("");
