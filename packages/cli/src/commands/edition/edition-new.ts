import { quoteForShell } from "@fieldbook/kernel/internal";
import type { Command } from "commander";
import { existsSync, mkdirSync, readdirSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { writeFile } from "../../files.ts";
import type { Terminal } from "../../terminal.ts";
import { UserError } from "../../terminal.ts";
import { findPackageSource, parsePackageOption } from "./package-source.ts";
import { writeProjectFiles } from "./project-files.ts";
import { starterFiles } from "./starter-files.ts";

interface NewOptions {
  readonly title?: string;
  readonly owner?: string;
  readonly package?: string;
}

/** Adds `fieldbook edition new`. */
export function addEditionNew(edition: Command, terminal: Terminal): void {
  edition
    .command("new")
    .argument("<dir>", "the directory to create; its name becomes the edition's ID")
    .description("Create an edition")
    .option("--title <title>", "the edition's title")
    .option("--owner <owner>", "the edition's owner")
    .option("--package <source>", "the Fieldbook tarball or Git URL to depend on (default: the one that's running)")
    .action((dir: string, options: NewOptions) => {
      terminal.out(createEdition(dir, options));
    });
}

/**
 * Creates an edition with no changes yet and an example of each kind of customization.
 *
 * @returns A message with the next steps.
 * @throws UserError if the directory isn't empty or its name isn't a valid edition ID.
 */
function createEdition(dir: string, options: NewOptions): string {
  const path = resolve(dir);
  const name = basename(path);
  if (!/^[a-z0-9]+(-[a-z0-9]+)*$/.test(name)) {
    throw new UserError(`An edition's directory name must be lowercase, with hyphens between words; got "${name}".`);
  }
  if (
    existsSync(path) &&
    (!statSync(path).isDirectory() || readdirSync(path).some((entry) => !entry.startsWith(".")))
  ) {
    throw new UserError(`${dir} already exists and isn't an empty directory. Choose another.`);
  }
  for (const [field, text] of Object.entries({ title: options.title, owner: options.owner })) {
    if (text !== undefined && (text.trim() === "" || /<\/?[a-z]/i.test(text))) {
      throw new UserError(`An edition's ${field} must be plain text without HTML; got "${text}".`);
    }
  }
  const source = options.package === undefined ? findPackageSource() : parsePackageOption(options.package);
  try {
    mkdirSync(path, { recursive: true });
  } catch (error) {
    throw new UserError(
      `Can't create ${dir} (${(error as NodeJS.ErrnoException).code ?? "unknown"}). Choose another directory.`,
    );
  }
  const defaultTitle = name.replaceAll("-", " ").replace(/^./, (char) => char.toUpperCase());
  const title = options.title ?? (defaultTitle.endsWith("andbook") ? defaultTitle : `${defaultTitle} handbook`);
  writeFile(join(path, "edition.yaml"), buildStarterYaml(title, options.owner ?? "the edition's owner"), false);
  for (const [file, text] of Object.entries(starterFiles)) {
    mkdirSync(dirname(join(path, file)), { recursive: true });
    writeFile(join(path, file), text, false);
  }
  const advice = writeProjectFiles(dir, title, source);
  return `Created ${dir}. Next: put Markdown files in ${join(dir, "pages")}, then run fieldbook open ${quoteForShell(dir)}\n${advice}`;
}

const buildStarterYaml = (title: string, owner: string): string => `title: ${JSON.stringify(title)}
owner: ${JSON.stringify(owner)}
base: fieldbook

# The name in the header, at sign-in, and in email. The front page opens with pages/README.md.
company: ${JSON.stringify(title)}
# logo: logo.svg

# A track is a checklist that you can send to someone. This one is at /tracks/on-call/.
# To set it up, see: npx --no-install fieldbook docs guides/edition-tracks
course:
  why: New engineers practice before they join the on-call rotation.
  tracks:
    on-call:
      title: Before you take the pager
      # lead: you@example.org # Learners can choose to share their progress with this person.
      steps:
        - chapter: operate/on-call-incidents
        - drill: you-lead
        - rehearsal: redis-full
        # Your own pages and incidents, by their paths in pages/:
        # - page: postmortems/example
        # - rehearsal: postmortems/playable

# Your own names for the rings (maturity levels).
# rings:
#   ready for production: paved road

# Every Markdown file in pages/ is published. List one here only to make it a chapter of the course.
# pages:
#   - add: operate/our-regions
#     after: operate/fleet
#     why: We have two regions.
#   - hide: robust/overload
#     why: We teach it elsewhere.

# Passages, by page and ID. A passage's ID is the last part of its link.
# blocks:
#   - after: operate/queues#utilization-and-wait-time
#     why: Our own number.
#     text: |
#       Our gateway's queue is limited to 2,000 requests.

# Our own numbers. To rerun the claims with them: npx --no-install fieldbook edition verify .
# claims:
#   - claim: twenty-hard-dependencies
#     why: We have 35 hard dependencies.
#     parameters: { dependencies: 35 }
#     expect: { value: 96.5588, formula: 0.999^35 }

# After each change: npx --no-install fieldbook edition pin .
`;
