/** Follows the README's global install, in a home directory that has a space in its name. */
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, delimiter, join } from "node:path";
import { freePort, runProgram } from "@fieldbook/test-servers";
import { afterAll, beforeAll, expect, it } from "vitest";
import { buildTarball, tarball } from "../../tools/package/install-package.mjs";
import { pinnedNode, repoPath, root } from "../../tools/shared/paths.mjs";
import { findCommand } from "../manuals/readme-blocks.ts";

const home = mkdtempSync(join(tmpdir(), "fieldbook global-"));
const installed = join(home, ".local/lib/node_modules/fieldbook");
const systemPath = process.env["PATH"]!.split(delimiter).filter((entry) => !entry.startsWith(root));
const env = {
  HOME: home,
  PATH: [join(home, ".local/bin"), join(home, "node"), ...systemPath].join(delimiter),
  npm_config_prefix: join(home, ".local"),
  npm_config_cache: join(home, ".npm"),
  npm_config_offline: "true",
};
const runShell = (script: string) => runProgram("bash", ["-ec", script], { cwd: home, env, timeout: 280 });

async function run(script: string): Promise<string> {
  const { exitCode, stdout, stderr } = await runShell(script);
  expect(exitCode, stdout + stderr).toBe(0);
  return stdout;
}

beforeAll(async () => {
  // The test runner has already built it if the CLI's tests use it too.
  if (process.env["TEST_INSTALLED_CLI"] === undefined) await buildTarball();
  mkdirSync(join(home, "node"));
  symlinkSync(pinnedNode, join(home, "node", "node"));
  cpSync(tarball, join(home, "dist", basename(tarball)));
  await run(`${findCommand("npm install -g")}; rm -r dist`);
}, 600_000);

afterAll(() => rmSync(home, { recursive: true, force: true }));

const listFiles = (dir: string): readonly string[] =>
  readdirSync(dir, { recursive: true, encoding: "utf8" }).toSorted();

it("creates an edition that installs the same package, after the tarball is gone", { timeout: 300_000 }, async () => {
  expect(await run(findCommand("fieldbook edition new"))).toMatch(/run fieldbook open ours\n$/);
  const output = await run("cd ours; npm install; npm test");
  expect(output).toContain("5 pages, 0 warnings.");
  expect(listFiles(join(home, "ours/node_modules/fieldbook"))).toEqual(listFiles(installed));
});

it("says what to do if tar is missing", { timeout: 120_000 }, async () => {
  const output = await run('PATH="$HOME/.local/bin:$HOME/node" fieldbook edition new "no tar/ours"');
  expect(output).toMatch(/run fieldbook open 'no tar\/ours'\n.*couldn't be packed.*--package/);
});

it("says where the sample files are, and copies them as the manual does", { timeout: 120_000 }, async () => {
  const simulate = "fieldbook simulate docs/examples/shop.yaml --runs 1";
  expect((await runShell(simulate)).stderr).toContain("reference/package#sample-files");
  const manual = readFileSync(repoPath("docs/reference/package.md"), "utf8");
  await run(`${/^package=.*\n.*/m.exec(manual)![0]}\n${simulate}`);
  expect(existsSync(join(home, "editions/beacon-wireless/edition.yaml"))).toBe(true);
});

it.each(["open", "serve"])("`%s` refuses Yarn's Plug'n'Play in one line", { timeout: 120_000 }, async (command) => {
  const preload = "data:text/javascript,process.versions.pnp=`3`";
  const script = `node --import '${preload}' "$(command -v fieldbook)" ${command} --port ${await freePort()}`;
  const { exitCode, stderr } = await runShell(script);
  expect([exitCode, stderr]).toEqual([2, expect.stringMatching(/^fieldbook: .*nodeLinker: node-modules.*\n$/)]);
});

it("asks for optional packages where it can find them", { timeout: 120_000 }, async () => {
  expect((await runShell("fieldbook publish pdf -o book.pdf")).stderr).toContain("npm install -g playwright-core@");
});
