// Rootless Podman with its own empty storage, so that a test can't touch the developer's containers or images.
import { sourceDir } from "@fieldbook/installation";
import { execFileSync, spawnSync } from "node:child_process";
import { closeSync, cpSync, existsSync, mkdirSync, mkdtempSync, openSync, rmSync, writeFileSync } from "node:fs";
import { userInfo } from "node:os";
import { dirname, join } from "node:path";
import { fieldbookScript } from "../../../fieldbook.fixture.ts";

export const baseImage = "localhost/base";

/** .ci/install-nightly-programs creates the user for root. */
const user = process.getuid?.() === 0 ? "fieldbook-podman" : userInfo().username;

const succeeds = (script: string): boolean => spawnSync("sh", ["-c", script]).status === 0;

export const hasRootlessPodman = (): boolean =>
  ["podman", "runc", "newuidmap", "mmdebstrap"].every((program) => succeeds(`command -v ${program}`)) &&
  succeeds(`grep -q '^${user}:' /etc/subuid`);

const readId = (flag: string): number => Number(execFileSync("id", [flag, user], { encoding: "utf8" }));

/** The build uses the host's network, because a private one needs /dev/net/tun. crun rejects hybrid cgroups. */
const containersConf = `[containers]
netns = "host"
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
`;

function makeBaseArchive(): string {
  const archive = join(sourceDir, "node_modules", ".cache", `rehearse-base-${process.version}.tar`);
  if (!existsSync(archive)) execFileSync(join(sourceDir, ".ci", "make-base-image"), [archive, process.execPath]);
  return archive;
}

/** Returns the command for the CLI under test. Another user may not be able to read the originals. */
function copyProgram(home: string): readonly [string, string] {
  cpSync(process.execPath, join(home, "node"));
  if (fieldbookScript.endsWith(".ts")) return [join(home, "node"), fieldbookScript];
  cpSync(dirname(dirname(fieldbookScript)), join(home, "my package"), { recursive: true });
  return [join(home, "node"), join(home, "my package", "lib", "fieldbook.js")];
}

export function startPodman() {
  // Podman limits the length of its runtime directory's path.
  const home = mkdtempSync("/tmp/fieldbook-");
  for (const dir of ["run", "tmp", "work", ".config/containers"]) mkdirSync(join(home, dir), { recursive: true });
  const storage = `[storage]\ndriver = "overlay"\ngraphroot = "${home}/storage"\nrunroot = "${home}/run/storage"\n`;
  writeFileSync(join(home, ".config/containers/storage.conf"), storage);
  writeFileSync(join(home, ".config/containers/containers.conf"), containersConf);
  const command = copyProgram(home);
  execFileSync("chown", ["-R", `${user}:`, home]);
  const env = {
    PATH: "/usr/local/bin:/usr/bin:/usr/sbin",
    HOME: home,
    XDG_RUNTIME_DIR: join(home, "run"),
    TMPDIR: join(home, "tmp"),
    TERM: "xterm",
    SHELL: "/bin/bash",
    FIELDBOOK_BASE_IMAGE: baseImage,
  };
  const options = { uid: readId("-u"), gid: readId("-g"), cwd: join(home, "work"), env };
  const podman = (...args: string[]): string =>
    execFileSync("podman", args, { ...options, encoding: "utf8", stdio: "pipe" }).trim();
  const archive = openSync(makeBaseArchive(), "r");
  execFileSync("podman", ["import", "-", baseImage], { ...options, stdio: [archive, "pipe", "pipe"] });
  closeSync(archive);
  const stop = (): void => {
    podman("rm", "--all", "--force", "--time", "0");
    // The layers' files belong to subordinate users, so only Podman can delete them.
    podman("rmi", "--all", "--force");
    podman("volume", "rm", "--all");
    // This stops the process that holds Podman's user namespace.
    podman("system", "migrate");
    rmSync(home, { recursive: true });
  };
  return { home, command, options, podman, stop };
}
