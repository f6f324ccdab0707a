import { bookDir } from "@fieldbook/book/dir";
import { cpSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";

/** Copies the book to a directory inside the project, so its imports still resolve. */
export async function withBookCopy(use: (book: string) => Promise<void>): Promise<void> {
  const cache = join(dirname(bookDir), ".cache");
  mkdirSync(cache, { recursive: true });
  const dir = mkdtempSync(join(cache, "test-"));
  const book = join(dir, "book");
  cpSync(bookDir, book, { recursive: true, filter: (path) => !path.includes("node_modules") });
  try {
    await use(book);
  } finally {
    rmSync(dir, { recursive: true });
  }
}
