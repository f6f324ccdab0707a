import { bookDir } from "@fieldbook/book/dir";
import { reuse } from "@fieldbook/content/browser";
import { readDrill } from "@fieldbook/drills";
import type { Drill } from "@fieldbook/drills";
import { decodeText } from "@fieldbook/input/decode-text";
import { UserError } from "@fieldbook/kernel";
import { existsSync, readdirSync, readFileSync, realpathSync } from "node:fs";
import { join, relative } from "node:path";

const extension = ".drill.yaml";

export interface DrillFile {
  readonly id: string;
  readonly file: string;
  readonly drill: Drill;
}

const getPosition = ({ drill }: DrillFile): number => drill.order ?? Number.MAX_SAFE_INTEGER;

/** Parses the drills of the book or of an edition, without running them. They're sorted by `order`, then by ID. */
export function listDrills(bookOrEdition: string): readonly DrillFile[] {
  const dir = join(bookOrEdition, "drills");
  if (!existsSync(dir)) return [];
  const read = (name: string): string => {
    const path = join(dir, name);
    if (!relative(realpathSync(bookOrEdition), realpathSync(path)).startsWith(".."))
      return decodeText(readFileSync(path), path);
    throw new UserError(`${dir}: a drill uses "${name}", which is outside the edition. Copy the file into drills/.`);
  };
  return readdirSync(dir)
    .filter((name) => name.endsWith(extension) && !/^[.#]/.test(name))
    .toSorted()
    .map((name) => {
      const file = join(dir, name);
      const parse = (): Drill => readDrill(read(name), file, read);
      const drill = bookOrEdition === bookDir ? reuse("book", ["drill", name], parse) : parse();
      return { id: name.slice(0, -extension.length), file, drill };
    })
    .toSorted((a, b) => getPosition(a) - getPosition(b));
}
