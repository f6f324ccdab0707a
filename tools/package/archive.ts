// npm run archive: packs the sources without .git, adding the commit ID and the history that the pages show.
import { version } from "@fieldbook/installation/release";
import { requireGit } from "@fieldbook/processes/git";
import { exportHistory } from "@fieldbook/site/static";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { repoPath, root } from "../shared/paths.mjs";

const dir = `fieldbook-${version}`;
const archive = repoPath("dist", `${dir}-source.tar.gz`);
const history = repoPath("dist", "history.json");

mkdirSync(repoPath("dist"), { recursive: true });
writeFileSync(history, JSON.stringify(exportHistory()));
const commit = String(requireGit(root, ["rev-parse", "HEAD"])).trim();
// Each --prefix applies to the files that follow it.
const added = [`--prefix=${dir}/book/`, `--add-file=${history}`, `--prefix=${dir}/`];
added.push(`--add-virtual-file=${dir}/release.txt:${commit}`);
requireGit(root, ["archive", "--format=tar.gz", `--output=${archive}`, ...added, "HEAD"]);
rmSync(history);
process.stdout.write(`Wrote ${archive}\n`);
