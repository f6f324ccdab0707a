import { findClaim } from "@fieldbook/lab";
import type { AnyValues, Claim, Expectation } from "@fieldbook/lab";
import { posix } from "node:path";
import { UserError } from "../../terminal.ts";
import { formatTaskComment } from "./claim-tasks.ts";
import { findTemplate } from "./claim-template.ts";
import type { Template } from "./claim-template.ts";
import { resolveClaimsFile, findExperimentCode, findImport, formatImport, listNewFiles } from "./experiment-code.ts";
import type { ExperimentCode } from "./experiment-code.ts";
import type { CustomSystem } from "./custom-system.ts";
import type { Draft } from "./validate-draft.ts";

/** Reads a file from the book. Throws a UserError if it's missing. */
export type ReadBookFile = (file: string) => string;

const idPattern = /^[a-z0-9]+(-[a-z0-9]+)*$/;

/** @throws UserError if the ID is invalid or taken. */
export function checkNewId(id: string, existingClaims: readonly Claim[]): void {
  if (!idPattern.test(id)) throw new UserError(`An ID must be lowercase, with hyphens between words; got "${id}".`);
  if (findClaim(existingClaims, id) !== undefined)
    throw new UserError(`Claim "${id}" already exists. Choose another ID.`);
}

/** Converts "soft-landing" to "softLanding", avoiding reserved words, lab exports, and the name of the claims list. */
const toVariableName = (id: string): string => {
  const name = id.replaceAll(/-([a-z0-9])/g, (_, char: string) => char.toUpperCase());
  if (/^\d/.test(name)) return `claim${name}`;
  return id.includes("-") && !name.endsWith("Experiment") ? name : `${name}Claim`;
};

/** Works out how the new claim's file refers to the template's experiment. */
export const buildExperimentCode = (
  id: string,
  chapter: string,
  template: Template,
  read: ReadBookFile,
): ExperimentCode =>
  template.generateExperiment?.({ id, variable: toVariableName(id), dir: posix.dirname(chapter) }) ??
  findExperimentCode(template, read);

const toLiteral = (value: unknown): string => JSON.stringify(value);

const generateValuesCode = (values: AnyValues): string =>
  `{ ${Object.entries(values)
    .map(([name, value]) => `${name}: ${toLiteral(value)}`)
    .join(", ")} }`;

function generateExpectationCode(expect: Expectation): string {
  const { kind, ...rest } = expect;
  const { property, metric, ...bounds } = rest as { property?: string; metric?: string } & AnyValues;
  return `${kind}(${toLiteral(property ?? metric)}, ${generateValuesCode(bounds)})`;
}

/** Generates a line for each of these fields that the claim defines. */
function generateFieldsCode<Field extends string>(
  source: Partial<Record<Field, unknown>>,
  fields: readonly Field[],
): string {
  const defined = fields.filter((field) => source[field] !== undefined);
  return defined.map((field) => `  ${field}: ${toLiteral(source[field])},\n`).join("");
}

/** Generates the claim's TypeScript declaration under a new ID. */
export function generateClaimCode(id: string, template: Claim, experiment: ExperimentCode): string {
  const { control } = template;
  return `// A copy of "${template.id}" to start from.
const ${toVariableName(id)} = claim({
  id: ${toLiteral(id)},
${formatTaskComment("description")}  description: ${toLiteral(template.description)},
  experiment: ${experiment.code},
  parameters: ${generateValuesCode(template.parameters)},
  expect: ${generateExpectationCode(template.expect)},
${generateFieldsCode(template, ["label", "inFigure"])}${formatTaskComment("control")}  control: {
${generateFieldsCode(control, ["label", "inFigure"])}    description: ${toLiteral(control.description)},
    parameters: ${generateValuesCode(control.parameters)},
    expect: ${generateExpectationCode(control.expect)},
  },
${generateFieldsCode(template, ["figure", "slider", "knobs"])}${formatTaskComment("sources")}${generateFieldsCode(template, ["sources", "leavesOut", "breaksWhen"])}});
`;
}

/** Lists the names that a claims file imports from the lab. */
const listRequiredImports = ({ expect, control }: Claim, { code, from }: ExperimentCode): readonly string[] => {
  const identifiers = code.match(/\w+/g)!.filter((name) => name !== from?.name);
  return [...new Set(["claim", ...identifiers, expect.kind, control.expect.kind])].toSorted();
};

/**
 * Generates a file that contains only this claim.
 *
 * @param file The path relative to the book.
 */
export const generateClaimFile = (
  file: string,
  id: string,
  template: Claim,
  experiment: ExperimentCode,
): string => `import type { Claim } from "@fieldbook/lab";
import { ${listRequiredImports(template, experiment).join(", ")} } from "@fieldbook/lab";
${formatImport(experiment, file)}
${generateClaimCode(id, template, experiment)}
export const claims: readonly Claim[] = [${toVariableName(id)}];
`;

const labImportPattern = /import\s*\{(?<names>[^}]+)\}\s*from "@fieldbook\/lab";/;
const claimsListPattern = /export const claims: readonly Claim\[\] = \[(?<names>[^\]]*)\];/;

/** Adds the claim to an existing claims file. */
function withClaim(text: string, id: string, template: Claim, experiment: ExperimentCode, file: string): string {
  const imported = labImportPattern.exec(text)?.groups?.["names"];
  const listed = claimsListPattern.exec(text)?.groups?.["names"];
  if (imported === undefined) {
    throw new UserError(`book/${file} has no \`import { … } from "@fieldbook/lab";\`. Add the claim by hand.`);
  }
  if (listed === undefined) {
    throw new UserError(
      `book/${file} doesn't end with \`export const claims: readonly Claim[] = […];\`. Add the claim by hand.`,
    );
  }
  const split = (names: string): string[] =>
    names
      .split(",")
      .map((name) => name.trim())
      .filter((name) => name !== "");
  const all = [...new Set([...split(imported), ...listRequiredImports(template, experiment)])].toSorted((a, b) =>
    a.localeCompare(b, "en"),
  );
  const needsImport = experiment.from !== undefined && findImport(experiment.from.name, text, file) === undefined;
  const extraImport = needsImport ? `\n${formatImport(experiment, file).trimEnd()}` : "";
  return text
    .replace(labImportPattern, () => `import { ${all.join(", ")} } from "@fieldbook/lab";${extraImport}`)
    .replace(
      claimsListPattern,
      () =>
        `${generateClaimCode(id, template, experiment)}\nexport const claims: readonly Claim[] = [${[...split(listed), toVariableName(id)].join(", ")}];`,
    );
}

export interface ClaimOptions {
  readonly chapter: string;
  readonly like: string;
  /** The loaded system, if `like` is a file path. */
  readonly customSystem?: CustomSystem;
  readonly existingClaims: readonly Claim[];
  readonly read: ReadBookFile;
}

/**
 * Declares a claim and embeds it in an existing chapter, at the end of its lesson.
 *
 * @throws UserError
 */
export function draftClaimFiles(
  id: string,
  { chapter, like, customSystem: custom, existingClaims, read }: ClaimOptions,
): Draft {
  checkNewId(id, existingClaims);
  const template = findTemplate(like, existingClaims, custom);
  const text = read(`${chapter}.md`);
  const end = text.search(/\n## (?:Summary|Limits)\n/);
  if (end < 0) throw new UserError(`book/${chapter}.md has no section "## Summary" or "## Limits".`);
  const chapterText = `${text.slice(0, end)}\n::claim{id="${id}"}\n${text.slice(end)}`;
  const file = resolveClaimsFile(chapter, read);
  const experiment = buildExperimentCode(id, chapter, template, read);
  return new Map([
    ...listNewFiles(experiment),
    [`${chapter}.md`, chapterText],
    [file, withClaim(read(file), id, template, experiment, file)],
  ]);
}
