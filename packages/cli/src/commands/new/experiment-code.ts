import * as lab from "@fieldbook/lab";
import type { Claim } from "@fieldbook/lab";
import { parseModule } from "@fieldbook/lab/node";
import { posix } from "node:path";
import { UserError } from "../../terminal.ts";

/** The way a claims file refers to its experiment. */
export interface ExperimentCode {
  /** The name of an experiment or scenario, or `systemExperiment(raftSystem)`. */
  readonly code: string;
  /** The import from another file in the book. Undefined for a lab experiment. */
  readonly from?: {
    readonly name: string;
    /** The path relative to the book. */
    readonly file: string;
    /** The contents, if the file is generated along with the claim. */
    readonly text?: string;
  };
}

/** The claim that a new experiment belongs to. */
export interface NewClaim {
  readonly id: string;
  /** The variable name in the claims file. */
  readonly variable: string;
  /** The part of the book that contains the claim. */
  readonly dir: string;
}

/** Returns the file generated along with the claim, if any. */
export const listNewFiles = ({ from }: ExperimentCode): readonly (readonly [file: string, text: string])[] =>
  from?.text === undefined ? [] : [[from.file, from.text]];

/**
 * Works out how another file in the book can refer to a claim's experiment.
 *
 * @param read Reads a file from the book.
 * @throws UserError if the scenario can't be imported.
 */
export function findExperimentCode({ id, experiment }: Claim, read: (file: string) => string): ExperimentCode {
  // A chapter may spread its claims over several files.
  const files = listImportedClaimFiles("index.ts", read);
  for (const file of files) {
    const text = read(file);
    files.push(...listImportedClaimFiles(file, read));
    const pos = text.indexOf(`id: ${JSON.stringify(id)},`);
    if (pos < 0) continue;
    const { code, name } =
      /experiment: (?<code>(?:systemExperiment\()?(?<name>\w+)\)?),/.exec(text.slice(pos))?.groups ?? {};
    if (code === undefined || name === undefined) continue;
    const from = findImport(name, text, file);
    if (from?.startsWith(".") === true) return { code, from: { name, file: posix.join(posix.dirname(file), from) } };
  }
  const name = findLabExportName(experiment);
  if (name !== undefined) return { code: name };
  if (lab.systems.some((system) => system.id === experiment.id)) {
    return { code: `systemExperiment(${getSystemExportName(experiment.id)})` };
  }
  throw new UserError(`The claim "${id}" uses an experiment declared in the same file. Copy that file by hand.`);
}

/** Finds the name that the lab exports a value under. */
const findLabExportName = (item: unknown): string | undefined =>
  Object.entries(lab).find(([, exported]) => exported === item)?.[0];

/** Returns a built-in system's export name in the lab. */
export const getSystemExportName = (id: string): string => findLabExportName(lab.findSystem(id))!;

/** Returns the specifier that a file imports a name from, if it imports that name. */
export const findImport = (name: string, text: string, file: string): string | undefined =>
  parseModule(text, file).imports.find(({ names }) => names?.includes(name) === true)?.from;

/** Lists the claims files that a file imports or re-exports. */
export function listImportedClaimFiles(file: string, read: (file: string) => string): string[] {
  const { imports, reexports, starExports } = parseModule(read(file), file);
  const specifiers = new Set([...[...imports, ...reexports.values()].map(({ from }) => from), ...starExports]);
  return [...specifiers]
    .filter((specifier) => specifier.startsWith(".") && specifier.endsWith(".claims.ts"))
    .map((specifier) => posix.join(posix.dirname(file), specifier));
}

/** Returns the path for a new chapter's claims, relative to the book. */
export const getNewClaimsPath = (chapter: string): string =>
  `${posix.dirname(chapter)}/claims/${posix.basename(chapter)}.claims.ts`;

/** A chapter's claims file, which is in `claims/` or next to the chapter. */
export function resolveClaimsFile(chapter: string, read: (file: string) => string): string {
  const flat = `${chapter}.claims.ts`;
  return listImportedClaimFiles("index.ts", read).includes(flat) ? flat : getNewClaimsPath(chapter);
}

/** Returns the import statement for the scenario or system, or "" for a lab experiment. */
export function formatImport({ from }: ExperimentCode, importer: string): string {
  if (from === undefined) return "";
  const path = posix.relative(posix.dirname(importer), from.file);
  return `import { ${from.name} } from "${path.startsWith(".") ? path : `./${path}`}";\n`;
}
