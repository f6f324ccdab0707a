import { readSiteBook } from "./site-book.ts";

/**
 * Reading the handbook takes seconds, so a worker's test files share this copy. Don't modify it. The empty string
 * ignores FIELDBOOK_EDITION.
 */
export const book = await readSiteBook("");
