import { requireGit } from "@fieldbook/processes/git";
import { expect, it, vi } from "vitest";
import { EditionDir } from "../editions/edition-dir.ts";
import { paths, useEdition, writeEdition } from "../editions/edition.fixture.ts";
import { RenameDetector } from "./rename-detector.ts";

useEdition();

it("doesn't read every page again for each page in a moved directory", () => {
  const titles = ["Twin", "Twin", ...Array.from({ length: 10 }, (_, index) => `Page ${index}`)];
  const files = titles.flatMap((title, index) =>
    ["old", "new"].map((dir) => [`pages/${dir}/${index}.md`, `# ${title}\n\nThe ${dir} text.\n`] as const),
  );
  writeEdition("", Object.fromEntries(files));
  requireGit(paths.dir, ["init"]);
  const oldFiles = titles.map((_, index) => `pages/old/${index}.md`);
  const oldBlobs = String(requireGit(paths.dir, ["hash-object", "-w", ...oldFiles])).split("\n");
  const uncommitted = "0".repeat(40);
  const changes = oldFiles.map((from, index) => ({
    from,
    to: from.replace("old", "new"),
    oldBlob: oldBlobs[index]!,
    newBlob: uncommitted,
  }));
  const tree = new Map(changes.map(({ to }) => [to, uncommitted]));
  const dir = new EditionDir(paths.dir);
  const scan = vi.spyOn(dir, "scan");
  const detector = new RenameDetector(dir);
  const verdicts = changes.map((change) => detector.isRename(change, changes, tree));
  expect(verdicts).toEqual(titles.map((title) => title !== "Twin"));
  expect(scan.mock.calls.length).toBeLessThanOrEqual(2 * titles.length);
});
