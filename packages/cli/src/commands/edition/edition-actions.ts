import { bookDir } from "@fieldbook/book/dir";
import { assembleBook, ContentError, suggestNames, pinEdition } from "@fieldbook/content";
import type { Book, EditionBook, Override } from "@fieldbook/content";
import { isOutdated } from "@fieldbook/content/browser";
import { pluralize, quoteForShell } from "@fieldbook/kernel/internal";
import { isProved } from "@fieldbook/lab";
import { getEditionEvidenceDir, listOverriddenClaims, readEditionBook } from "@fieldbook/site/static";
import { basename, relative } from "node:path";
import { loadClaims } from "../../load-claims.ts";
import type { ExitStatus } from "../../command-line.ts";
import { withPlaceKey } from "../../json-keys.ts";
import type { Terminal } from "../../terminal.ts";
import { UserError } from "../../terminal.ts";
import { storeEvidence, proveAll } from "../verify.ts";

export async function printBlocks(page: string, dir: string | undefined, terminal: Terminal): Promise<void> {
  const claims = await loadClaims();
  const { parts } = dir === undefined ? assembleBook(bookDir, claims) : readEditionBook(dir, claims);
  terminal.out(listBlocks(parts, page));
}

export async function printStatus(
  dir: string,
  options: { readonly json?: true },
  terminal: Terminal,
  exitStatus: ExitStatus,
): Promise<void> {
  const book = readEditionBook(dir, await loadClaims());
  if (book.overrides.some((override) => isOutdated(override))) exitStatus.code = 1;
  terminal.out(
    options.json === true
      ? `${JSON.stringify(book.overrides.map(withPlaceKey), null, 2)}\n`
      : describeStatus(book, dir),
  );
}

/** @throws UserError that suggests existing pages. */
function listBlocks(parts: Book["parts"], page: string): string {
  const chapters = parts.flatMap((part) => part.chapters);
  const chapter = chapters.find(({ id }) => id === page);
  if (chapter === undefined) {
    const ids = chapters.map(({ id }) => id);
    throw new UserError(`Unknown page "${page}". ${suggestNames(page, ids)}`);
  }
  const lines = chapter.blocks.map(
    ({ id, kind, text }) => `${page}#${id}\n    ${kind}: ${text.slice(0, 100).split("\n")[0] ?? ""}\n`,
  );
  return lines.join("");
}

export async function pin(dir: string, ids: readonly string[], terminal: Terminal): Promise<void> {
  const only = ids.length === 0 ? undefined : new Set(ids);
  const pinned = pinEdition(dir, { bookDir, claims: await loadClaims() }, only);
  for (const { override, before, pin: hash } of pinned) {
    terminal.out(`${override.target} ${override.id}: ${before === undefined ? "" : `${before} → `}${hash}\n`);
  }
  terminal.out(pinned.length === 0 ? "All overrides were already pinned.\n" : `${pinned.length} pinned.\n`);
}

const indent = (text: string): string => text.replaceAll(/^/gm, "      ");

const stateMarks = { fits: "✓", "not tracked": "?", "base changed": "✕", "base gone": "✕" } as const;

function describeOverride(override: Override): string {
  const { target, id, action, location, file, state, movedTo, baseThen, now, ours } = override;
  const heading = `${stateMarks[state]} ${target} ${id}: ${action === "parameters" ? "custom numbers" : action}`;
  if (state === "fits") return `${heading}\n`;
  if (state === "not tracked")
    return `${heading}; changes aren't tracked without ${file === undefined ? "a pin" : "basedOn"} (${location.path}:${location.line})\n`;
  const formatPart = (name: string, text: string | undefined): string =>
    `    ${name}\n${indent(text ?? "(nothing)")}\n`;
  return (
    `${heading}; ${state} (${location.path}:${location.line})\n` +
    formatPart("pinned text", file === undefined ? baseThen : (baseThen ?? "(not saved)")) +
    formatPart(movedTo === undefined ? "current text" : `current text, now at ${movedTo}`, now?.text) +
    formatPart("your override", ours)
  );
}

/** Returns a pin command for each edition that declares one of the overrides, base first, as one line of shell. */
function formatPinCommand({ chain }: EditionBook["edition"], dir: string, overrides: readonly Override[]): string {
  return chain
    .filter((path) => overrides.some(({ location }) => location.path.startsWith(`${basename(path)}/`)))
    .map((path) => (path === chain.at(-1) ? dir : relative(process.cwd(), path) || "."))
    .map((path) => `fieldbook edition pin ${quoteForShell(path)}`)
    .join(" && ");
}

function describeStatus({ edition, overrides }: EditionBook, dir: string): string {
  const stale = overrides.filter((override) => isOutdated(override));
  const untracked = overrides.filter(({ state }) => state === "not tracked");
  const currentNote =
    untracked.length === 0
      ? "None of the original text has changed.\n"
      : `Changes to the original text aren't tracked for ${untracked.length} of them. To start, run: ${formatPinCommand(edition, dir, untracked)}\n`;
  const end =
    stale.length === 0
      ? currentNote
      : `The original text has changed for ${stale.length} of them. Review the changes, update your overrides where needed, then run: ${formatPinCommand(edition, dir, stale)}\n`;
  const missingNote = overrides.some(({ state }) => state === "base gone")
    ? "Pinning doesn't fix an override whose original text is gone. Remove it, or choose another target.\n"
    : "";
  return `${edition.title}: ${pluralize(overrides.length, "override")}\n${overrides.map(describeOverride).join("")}${end}${missingNote}`;
}

export interface VerifyOptions {
  readonly threads?: string;
  readonly json?: true;
}

export async function verify(editionDir: string, options: VerifyOptions, terminal: Terminal): Promise<void> {
  const book = readEditionBook(editionDir, await loadClaims());
  const retired = book.overrides.find(
    ({ target, action, state }) => target === "claim" && action === "add" && state === "base gone",
  );
  if (retired !== undefined) {
    const hint = `Fix or remove it. To see why, run: fieldbook edition check ${editionDir}`;
    throw new ContentError(retired.location, `The claim "${retired.id}" can no longer run.`, hint);
  }
  const dir = getEditionEvidenceDir(book.edition.dir);
  const claims = listOverriddenClaims(book).map(({ claim }) => claim);
  if (options.json === true) {
    const evidence = await proveAll(claims, options, terminal, (claim, result) => storeEvidence(dir, claim, result));
    terminal.out(`${JSON.stringify(evidence, null, 2)}\n`);
    return;
  }
  if (claims.length === 0) {
    terminal.out("No claim has custom numbers, so the handbook's evidence applies.\n");
    return;
  }
  let passed = 0;
  await proveAll(claims, options, terminal, (claim, evidence) => {
    storeEvidence(dir, claim, evidence);
    const { sides } = evidence;
    if (isProved(evidence)) passed += 1;
    const label = isProved(evidence)
      ? "✓ holds here     "
      : sides.claim.met
        ? "= no difference  "
        : "✕ doesn't hold   ";
    terminal.out(`${label} ${claim.id}\n    claim:   ${sides.claim.message}\n    control: ${sides.control.message}\n`);
  });
  terminal.out(`\n${passed} of ${claims.length} claims hold with the numbers in ${book.edition.title}.\n`);
}
