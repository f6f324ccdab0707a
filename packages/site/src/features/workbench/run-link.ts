import { pack, unpack } from "../../shared/code-link.ts";
import { fetchPostedRun, isThreadLink } from "./posted-run.ts";
import { decodeSetup, encodeSetup, incompleteLinkMessage, SetupError } from "./setup.ts";
import type { RunSetup } from "./setup.ts";
import type { SystemData } from "./system-data.ts";

/** A run that a seed generates, or the file of a run that was shrunk, opened, or edited after that. */
export type LinkedRun = { readonly setup: RunSetup } | { readonly file: string };

const savedPrefix = "#saved=";

/** In characters. It's larger than any real run needs. */
const maxFileLength = 1_000_000;

/** Encodes a run as a URL fragment, including the #. */
export async function encodeRun(run: LinkedRun): Promise<string> {
  if ("setup" in run) return `#${await encodeSetup(run.setup)}`;
  return savedPrefix + (await pack(JSON.stringify(JSON.parse(run.file)), maxFileLength));
}

/**
 * Reads the run in a URL fragment, or returns `undefined` if there isn't one.
 *
 * @throws SetupError if the link is invalid
 */
export async function decodeRun(fragment: string, { id, sizes }: SystemData): Promise<LinkedRun | undefined> {
  if (isThreadLink(fragment)) return { file: await fetchPostedRun(fragment) };
  if (!fragment.startsWith(savedPrefix)) {
    const setup = await decodeSetup(fragment, id, sizes);
    return setup && { setup };
  }
  const file = await unpack(fragment.slice(savedPrefix.length), maxFileLength);
  if (file === undefined) throw new SetupError(incompleteLinkMessage);
  return { file };
}
