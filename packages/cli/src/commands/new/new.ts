import { bookDir } from "@fieldbook/book/dir";
import type { Command } from "commander";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { readTextFile } from "../../files.ts";
import { loadClaims } from "../../load-claims.ts";
import { assertClone } from "../../requirements.ts";
import type { Terminal } from "../../terminal.ts";
import { UserError } from "../../terminal.ts";
import { draftChapterFiles } from "./new-chapter.ts";
import type { ChapterOptions } from "./new-chapter.ts";
import { draftClaimFiles } from "./new-claim.ts";
import { draftSourceFile, readWork } from "./new-source.ts";
import type { SourceOptions } from "./new-source.ts";
import { readCustomSystem } from "./custom-system.ts";
import { writeValidated } from "./validate-draft.ts";

type NewChapterOptions = Pick<ChapterOptions, "title" | "owner" | "claim" | "like">;

const getToday = (): string => new Date().toISOString().slice(0, 10);

/** `fieldbook new …`: scaffolds book files that pass the book's checks without edits. */
export function addNew(program: Command, terminal: Terminal): void {
  const newCommand = program
    .command("new")
    .hook("preSubcommand", () =>
      assertClone("new", "add pages, claims, and sources to its directory: see `fieldbook docs guides/edition`"),
    );
  newCommand
    .command("chapter")
    .description("Create a chapter with one verified claim and add it to the book")
    .argument("<part/name>", "the chapter ID, such as physics/elections")
    .requiredOption("--title <title>", "the chapter's title")
    .option("--owner <name>", "the chapter's owner")
    .option("--claim <id>", "the first claim's ID (default: the chapter name plus -first-claim)")
    .option(
      "--like <claim>",
      "the first claim's template: a claim, a system such as raft or raft/half-elects, or your own system's file",
      "twenty-hard-dependencies",
    )
    .action(async (id: string, options: NewChapterOptions) => {
      const existingClaims = await loadClaims();
      const custom = await readCustomSystem(options.like);
      const draft = draftChapterFiles(id, {
        ...options,
        customSystem: custom,
        existingClaims,
        read,
        today: getToday(),
      });
      await writeValidated(draft.files, draft.claim, getToday());
      terminal.out(
        `Wrote ${[...draft.files.keys()].map((file) => `book/${file}`).join(", ")}.\n` +
          `Its claim "${draft.claim}" is based on "${options.like}" and is verified. Change it, then run: npx --no-install fieldbook verify ${draft.claim} --write\n` +
          `To list the remaining placeholders in the text and the claim: npx --no-install fieldbook doctor ${id}\n`,
      );
    });
  newCommand
    .command("claim")
    .description("Add a verified claim to an existing chapter")
    .argument("<id>", "the claim ID, in lowercase with hyphens")
    .requiredOption("--chapter <part/name>", "the chapter to add it to")
    .option(
      "--like <claim>",
      "the template: a claim, a system such as raft or raft/half-elects, or your own system's file",
      "twenty-hard-dependencies",
    )
    .action(async (id: string, options: { readonly chapter: string; readonly like: string }) => {
      const custom = await readCustomSystem(options.like);
      const files = draftClaimFiles(id, { ...options, customSystem: custom, existingClaims: await loadClaims(), read });
      await writeValidated(files, id, getToday());
      terminal.out(
        `Wrote ${[...files.keys()].map((file) => `book/${file}`).join(", ")}. The claim is based on "${options.like}" and is verified.\n` +
          `Change it, then run: npx --no-install fieldbook verify ${id} --write\n` +
          `To list the remaining placeholders: npx --no-install fieldbook doctor ${options.chapter}\n`,
      );
    });
  addNewSource(newCommand, terminal);
}

function addNewSource(newCommand: Command, terminal: Terminal): void {
  newCommand
    .command("source")
    .description("Add a source to book/sources.yaml from BibTeX, CSL-JSON, or options")
    .argument("<key>", "the citation key, such as ongaro-2014")
    .option("--bibtex <file>", "import from BibTeX (- for stdin); the options below override its fields")
    .option("--csl <file>", "import from CSL-JSON, as exported by Zotero (- for stdin)")
    .option("--type <type>", "the CSL type, such as paper-conference")
    .option("--author <name...>", "'Family, Given' or an organization's name")
    .option("--title <title>", "the source's title")
    .option("--container <title>", "the journal, proceedings, or site")
    .option("--publisher <name>", "the publisher")
    .option("--year <year>", "the publication year")
    .option("--doi <doi>", "the DOI, bare or as a URL")
    .option("--url <url>", "the source's URL")
    .requiredOption("--topic <topic>", "the source's topic")
    .requiredOption("--level <level>", "introduction, practice, or research")
    .action(async (key: string, options: SourceOptions) => {
      const text = draftSourceFile(key, await readWork(options), {
        ...options,
        today: getToday(),
        sources: read("sources.yaml"),
      });
      await writeValidated(new Map([["sources.yaml", text]]), undefined, getToday());
      terminal.out(
        `Added to book/sources.yaml. Cite it: :cite[§3]{key="${key}"}\n` +
          "In its entry, set read: to full, part, abstract, or secondhand. For a fixed work, such as a paper, add canChange: false.\n",
      );
    });
}

function read(file: string): string {
  const path = join(bookDir, file);
  if (!existsSync(path)) throw new UserError(`No such file: book/${file}.`);
  return readTextFile(path);
}
