import { prebuilt, sourceDir } from "@fieldbook/installation";
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";

const isIgnored = (name: string): boolean =>
  /^(?:\..*|.*\.(?:test\.ts|tsbuildinfo)|__pycache__|node_modules|dist|dist\.building-.*|target)$/.test(name);

function listFiles(path: string): readonly string[] {
  if (!existsSync(path)) return [];
  return readdirSync(path, { withFileTypes: true })
    .filter(({ name }) => !isIgnored(name))
    .flatMap((entry) =>
      entry.isDirectory() ? listFiles(join(path, entry.name)) : entry.isFile() ? [join(path, entry.name)] : [],
    );
}

function hashFiles(files: readonly string[]): string {
  const hash = createHash("sha256");
  for (const file of files.toSorted()) hash.update(`\0${relative(sourceDir, file)}\0`).update(readFileSync(file));
  return hash.digest("hex");
}

/** Hashes the handbook's text and code. */
export const hashHandbook = (): string =>
  prebuilt("handbook-hash", () =>
    hashFiles([
      ...["package.json", "package-lock.json", "CHANGELOG.md"]
        .map((name) => join(sourceDir, name))
        .filter((file) => existsSync(file)),
      ...["book", "docs", "packages"].flatMap((name) => listFiles(join(sourceDir, name))),
    ]),
  );
