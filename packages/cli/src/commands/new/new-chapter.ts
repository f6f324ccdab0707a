import { completeValues } from "@fieldbook/lab";
import type { Claim } from "@fieldbook/lab";
import { parseDocument, YAMLSeq } from "yaml";
import { UserError } from "../../terminal.ts";
import { findTemplate } from "./claim-template.ts";
import { getNewClaimsPath, listNewFiles } from "./experiment-code.ts";
import { checkNewId, generateClaimFile, buildExperimentCode } from "./new-claim.ts";
import type { ReadBookFile } from "./new-claim.ts";
import type { CustomSystem } from "./custom-system.ts";
import type { Draft } from "./validate-draft.ts";

export interface ChapterOptions {
  readonly title: string;
  /** The chapter's owner, if it has one yet. */
  readonly owner?: string;
  /** The ID of the chapter's first claim. */
  readonly claim?: string;
  readonly like: string;
  /** The loaded system, if `like` is a file path. */
  readonly customSystem?: CustomSystem;
  readonly existingClaims: readonly Claim[];
  /** YYYY-MM-DD. */
  readonly today: string;
  readonly read: ReadBookFile;
}

/**
 * Drafts a complete chapter with one verified claim, and adds it to the book's indexes.
 *
 * @throws UserError
 */
export function draftChapterFiles(
  id: string,
  options: ChapterOptions,
): { readonly files: Draft; readonly claim: string } {
  const [part = "", name = "", extra] = id.split("/");
  if (!/^[a-z0-9-]+$/.test(part) || !/^[a-z0-9]+(-[a-z0-9]+)*$/.test(name) || extra !== undefined) {
    throw new UserError(`A chapter ID is its part and file name, such as physics/elections; got "${id}".`);
  }
  const template = findTemplate(options.like, options.existingClaims, options.customSystem);
  const claim = options.claim ?? `${name}-first-claim`;
  checkNewId(claim, options.existingClaims);
  const experiment = buildExperimentCode(claim, id, template, options.read);
  const files = new Map([
    ...listNewFiles(experiment),
    [`${id}.md`, formatChapter(claim, template, options)],
    [getNewClaimsPath(id), generateClaimFile(getNewClaimsPath(id), claim, template, experiment)],
    ["parts.yaml", withChapter(options.read("parts.yaml"), part, name)],
    ["course.yaml", withStep(options.read("course.yaml"), part, id)],
    ["published.yaml", withDate(options.read("published.yaml"), id, options.today)],
    ["index.ts", withImport(options.read("index.ts"), id)],
  ]);
  return { files, claim };
}

function withDate(text: string, id: string, today: string): string {
  const document = parseDocument(text);
  document.set(id, today);
  return document.toString();
}

function withChapter(text: string, part: string, name: string): string {
  const document = parseDocument(text);
  const parts = document.toJS() as readonly { readonly id: string; readonly chapters: readonly string[] }[];
  const index = parts.findIndex(({ id }) => id === part);
  if (index < 0) {
    throw new UserError(
      `Unknown part "${part}". Parts: ${parts.map(({ id }) => id).join(", ")}. Add one to book/parts.yaml.`,
    );
  }
  if (parts[index]?.chapters.includes(name) === true) throw new UserError(`Chapter "${part}/${name}" already exists.`);
  const chapters = document.getIn([index, "chapters"]);
  if (chapters instanceof YAMLSeq) chapters.add(name);
  return document.toString({ lineWidth: 0 });
}

/** Adds the chapter to the last unit that has a chapter from the same directory, ahead of that unit's drills. */
function withStep(text: string, part: string, id: string): string {
  const document = parseDocument(text);
  const { units } = document.toJS() as {
    readonly units: readonly { readonly steps: readonly { readonly chapter?: string; readonly drill?: string }[] }[];
  };
  const related = units.findLastIndex(({ steps }) => steps.some(({ chapter }) => chapter?.startsWith(`${part}/`)));
  const unit = related < 0 ? units.length - 1 : related;
  const steps = document.getIn(["units", unit, "steps"]);
  if (!(steps instanceof YAMLSeq)) throw new UserError("book/course.yaml has no unit with steps. Add one first.");
  const position = units[unit]!.steps.findLastIndex(({ drill }) => drill === undefined) + 1;
  steps.items.splice(position, 0, document.createNode({ chapter: id }));
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}

/**
 * Converts "operate/two-regions" to "operateTwoRegions". Including the part keeps the name unique and ensures that it
 * isn't a reserved word and doesn't start with a digit.
 */
const toVariableName = (id: string): string =>
  id.replaceAll(/[-/]([a-z0-9])/g, (_, char: string) => char.toUpperCase());

/** Adds the import in path order, and the entry after the last one from the same part. */
function withImport(text: string, id: string): string {
  const variable = toVariableName(id);
  const added = `import { claims as ${variable} } from "./${getNewClaimsPath(id)}";`;
  const lines = text.split("\n");
  const imports = lines.filter((line) => line.startsWith("import { claims as"));
  const parseImportPath = (line: string): string => /"(.+)"/.exec(line)?.[1] ?? "";
  const next = imports.find((line) => parseImportPath(line) > parseImportPath(added));
  const index = next === undefined ? lines.lastIndexOf(imports.at(-1) ?? "") + 1 : lines.indexOf(next);
  lines.splice(index, 0, added);
  const part = `  "book/${id.split("/")[0] ?? ""}/`;
  const last = lines.findLastIndex((line) => line.startsWith(part));
  const end = last >= 0 ? last : lines.findLastIndex((line) => line.startsWith('  "book/'));
  lines.splice(end + 1, 0, `  "book/${getNewClaimsPath(id)}": ${variable},`);
  return lines.join("\n");
}

/** Picks a number that's safe to quote as is: one of the claim's parameters, or that every run fails. */
function buildNumberDirective(claim: string, template: Claim): string {
  const values = completeValues(template, template);
  const { expect } = template;
  const [name, spec] =
    Object.entries(template.experiment.parameters).find(
      ([, parameter]) => parameter.kind === "integer" || parameter.kind === "number",
    ) ?? [];
  if (name === undefined || spec === undefined) {
    if (expect.kind === "violated" && expect.atLeast === expect.seeds) return `:number[100%]{claim="${claim}"}`;
    throw new UserError(
      `The claim "${template.id}" has no number to quote in the executive summary. Choose another with --like.`,
    );
  }
  const unit = "unit" in spec && spec.unit !== "" ? ` ${spec.unit}` : "";
  return `:number[${values[name]}${unit}]{claim="${claim}" of="${name}"}`;
}

/** The placeholder text in a new chapter. */
export const placeholders: readonly string[] = [
  "The topic in a few words",
  "One or two plain sentences for the chapter list.",
  "Start with a situation the reader knows, then introduce the topic.",
  "Answer in one sentence for someone in a hurry.",
  "Say what we pay or give up.",
  "What should an executive ask their teams?",
  "It has a name and a date.",
  "State what should be true. Evidence: how to prove it.",
  "Set up the experiment: what runs, and what fails.",
  "Explain why this happens.",
  "- State the lesson in at most five one-line bullets.",
  "List the settings, alerts, runbooks, and recipes.",
  "- What the model leaves out.",
  "- When this advice doesn't apply.",
];

/** Placeholders that the template no longer has. `fieldbook doctor` still has to find them in existing drafts. */
export const formerPlaceholders: readonly string[] = [
  "Introduce the simulation and have the reader predict the result.",
  "Say in one sentence what goes wrong.",
  "Say why, and what helps.",
  "and the impact in minutes, money, or customers.",
  "In a few words, what it is about",
  "One or two plain sentences for lists of chapters.",
  "Begin with a case that the reader has met. Say what the chapter is about.",
  "Answer in one sentence, for somebody who has a minute.",
  "Say what should be true. Evidence: what would show it.",
  "and what it costs: minutes, money, or customers.",
  "What would you have your own teams answer?",
  "Say what the reader is about to see, and let them guess.",
  "Say why it is so.",
  "- Where the advice ends.",
];

const formatChapter = (claim: string, template: Claim, { title, owner }: ChapterOptions): string => `---
title: ${JSON.stringify(title)}
subject: ${JSON.stringify(title)}
subtitle: The topic in a few words
summary: One or two plain sentences for the chapter list.
${owner === undefined ? "" : `owner: ${JSON.stringify(owner)}\n`}---

Start with a situation the reader knows, then introduce the topic.

:::brief[Could it happen to us?]
Answer in one sentence for someone in a hurry. Quote a result, such as ${buildNumberDirective(claim, template)}.

- Without the fix: Say what goes wrong.
- The fix costs: Say what we pay or give up.
- Ask: What should an executive ask their teams?
- A good answer: It has a name and a date.
- [ ] first-check: State what should be true. Evidence: how to prove it.
:::

## What happens

Set up the experiment: what runs, and what fails.

::claim{id="${claim}"}

Explain why this happens.

## Summary

- State the lesson in at most five one-line bullets.

## In production

List the settings, alerts, runbooks, and recipes.

## Limits

- What the model leaves out.
- When this advice doesn't apply.
`;
