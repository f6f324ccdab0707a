/** Writes the editions that the features are timed on. A `scale` of 1 is a usual size. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { repoPath } from "../../../tools/shared/paths.mjs";

export const leadAddress = "lead@example.org";

/** By path in the edition. */
type Files = readonly (readonly [path: string, text: string])[];

export const listIndexes = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index);

function writeEdition(dir: string, files: Files, settings: object = {}): string {
  const edition = JSON.stringify({ title: "Ours", owner: "Us", base: "fieldbook", company: "Us", ...settings });
  for (const [path, text] of [["edition.yaml", edition] as const, ...files]) {
    mkdirSync(dirname(join(dir, path)), { recursive: true });
    writeFileSync(join(dir, path), text);
  }
  return dir;
}

const listNotes = (count: number): Files =>
  listIndexes(count).map((index) => [`pages/notes/note-${index}.md`, `# Note ${index}\n\nShadow shift ${index}.\n`]);

/** Each is the manual's job queue, with its own `files=` directory of 50 files and 500 kB. */
function listIncidents(count: number): Files {
  const text = readFileSync(repoPath("docs/examples/incidents/job-queue.md"), "utf8");
  return listIndexes(count).flatMap((index): Files => {
    const path = `pages/postmortems/outage-${index}`;
    const page = text.replace("files=job-queue", `files=outage-${index}`).replaceAll("30000", String(30_000 + index));
    return [
      [`${path}.md`, page.replace("# A burst", `# Outage ${index}: a burst`)],
      ...listIndexes(50).map((file) => [`${path}/lib/module-${file}.py`, `# ${file % 10}\n`.repeat(2_500)] as const),
    ];
  });
}

function formatRunbook(index: number, frontMatter: string): string {
  const steps = listIndexes(5).map(
    (step) => `## Step ${step + 1}\n\n\`\`\`sh\nredis-cli -h redis LREM builds 0 job-${index}-${step}\n\`\`\`\n`,
  );
  return [`---\n${frontMatter}\n---\n\n# Runbook ${index}\n`, ...steps].join("\n");
}

/**
 * Writes 50 notes, 5 incidents, and 20 runbooks for each unit of scale.
 *
 * @param isTested If not, the same pages have no `testedBy` and no `fault` blocks.
 */
export function writeRunbookEdition(dir: string, scale: number, isTested: boolean): string {
  const runbooks = listIndexes(20 * scale).map((index) => {
    const frontMatter = isTested ? `testedBy: postmortems/outage-${index % (5 * scale)}` : "tags: [queue]";
    return [`pages/runbooks/runbook-${index}.md`, formatRunbook(index, frontMatter)] as const;
  });
  const incidents = listIncidents(5 * scale).map(
    ([path, text]) => [path, isTested ? text : text.replaceAll(/```sh fault.*/g, "```sh")] as const,
  );
  return writeEdition(dir, [...listNotes(50 * scale), ...incidents, ...runbooks]);
}

/** For each unit of scale, it has 3 tracks of 20 steps, and 20 more steps in the track named `long`. */
export function writeTrackEdition(dir: string, scale: number): string {
  const listSteps = (group: number): readonly object[] => [
    ...listIndexes(15).map((index) => ({ page: `notes/note-${15 * group + index}` })),
    ...listIndexes(5).map((index) => ({ rehearsal: `postmortems/outage-${5 * group + index}` })),
  ];
  const tracks = Object.fromEntries([
    ...listIndexes(3 * scale).map((index) => [
      `team-${index}`,
      { title: `Team ${index}`, lead: leadAddress, steps: listSteps(index % scale) },
    ]),
    ["long", { title: "Everything", lead: leadAddress, steps: listIndexes(scale).flatMap(listSteps) }],
  ]) as object;
  const course = { why: "We practice.", tracks };
  return writeEdition(dir, [...listNotes(15 * scale), ...listIncidents(5 * scale)], { course });
}

/**
 * Writes 3 pages for each unit of scale. Each has a decision, and simulates a different incident.
 *
 * @param starter The directory of a new edition, whose example is copied.
 */
export function writeExecutiveEdition(dir: string, scale: number, starter: string): string {
  const read = (name: string): string => readFileSync(join(starter, "pages/postmortems", name), "utf8");
  const [page, graph] = [read("example-executive.md"), read("example.yaml")];
  const files = listIndexes(3 * scale).flatMap((index): Files => {
    const text = page.replace("example.yaml", `graph-${index}.yaml`).replace("id=example-", `id=case-${index}-`);
    return [
      [`pages/outage-${index}.md`, text.replace("# Example", `# Outage ${index}`)],
      [`pages/graph-${index}.yaml`, graph.replace("queue: 500", `queue: ${500 + index}`)],
    ];
  });
  return writeEdition(dir, files);
}
