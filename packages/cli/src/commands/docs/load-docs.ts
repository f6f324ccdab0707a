/** Loads an edition, or its last copy. The stock advice may be overridden, so it's never substituted. */
import { rmSync } from "node:fs";
import type { Environment } from "../../command-line.ts";
import { UserError } from "../../terminal.ts";
import type { Terminal } from "../../terminal.ts";
import { readEditionDocs } from "./edition-docs.ts";
import { AccessDeniedError, fetchDocs, UnreachableError } from "./fetch-docs.ts";
import type { Source } from "../../find-edition.ts";
import { locatePrivateFile } from "./private-files.ts";
import { readDocs } from "./read-docs.ts";
import type { Docs } from "./read-docs.ts";
import { markChecked, readCopy, writeCopy } from "./saved-copy.ts";
import type { Copy } from "./saved-copy.ts";
import { explainWithheldToken, findToken } from "./tokens.ts";

interface Staleness {
  /** When the copy last matched its source, in ISO 8601. */
  readonly checkedAt: string;
  readonly ageSeconds: number;
  /** Why the source couldn't be read. */
  readonly reason: string;
}

export interface LoadedDocs {
  readonly docs: Docs;
  /** The edition's directory or URL. */
  readonly source?: string;
  readonly stale?: Staleness;
}

const unitSeconds = { day: 86_400, hour: 3_600, minute: 60 };

export function describeStaleness({ ageSeconds, reason }: Staleness): string {
  const [unit, seconds] = Object.entries(unitSeconds).find(([, length]) => ageSeconds >= length) ?? ["second", 1];
  const count = Math.floor(ageSeconds / seconds);
  return `Warning: using a saved copy from ${count} ${unit}${count === 1 ? "" : "s"} ago, which may be out of date. ${reason}`;
}

/** @throws UserError if the source can't be read. Only a server that's unavailable falls back to the saved copy. */
export async function loadDocs(source: Source, environment: Environment, terminal: Terminal): Promise<LoadedDocs> {
  const { kind, location, namedBy } = source;
  const file = locatePrivateFile("docs", location, environment);
  const indexFile = { path: `${file}.index`, kind: "cache" } as const;
  if (kind === "built site") return { docs: { ...readDocs(location), indexFile } };
  const saved = readCopy(file);
  const token = kind === "url" ? findToken(location, environment) : undefined;
  // An assistant's sandbox may have a read-only home directory.
  const updateCopy = (update: () => void): void => {
    try {
      update();
    } catch (error) {
      terminal.err(`Warning: can't update the saved copy. Check XDG_CACHE_HOME. ${(error as Error).message}\n`);
    }
  };
  let current: Copy;
  try {
    current = await (kind === "url" ? fetchDocs(location, token, saved) : readEditionDocs(location, saved));
  } catch (error) {
    if (error instanceof AccessDeniedError) {
      const hint = explainWithheldToken(location, environment);
      if (hint !== undefined) throw new UserError(`${error.message}\n${hint}`);
      // Someone who has lost access shouldn't get it back by going offline.
      for (const path of [file, indexFile.path]) updateCopy(() => rmSync(path, { force: true }));
    }
    if (!(error instanceof UnreachableError)) throw error;
    if (saved === undefined)
      throw new UserError(`${error.message}\nThere's no saved copy of this edition, which ${namedBy} selects.`);
    const ageSeconds = Math.max(0, Math.round((Date.now() - saved.checkedAt.getTime()) / 1000));
    const stale = { checkedAt: saved.checkedAt.toISOString(), ageSeconds, reason: error.message };
    return { docs: { ...saved.docs, indexFile }, source: location, stale };
  }
  updateCopy(() => (current === saved ? markChecked(file) : writeCopy(file, current)));
  return { docs: { ...current.docs, indexFile }, source: location };
}
