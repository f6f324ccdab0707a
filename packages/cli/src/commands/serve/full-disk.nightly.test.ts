import { freePort } from "@fieldbook/test-servers";
import { execFile, spawnSync } from "node:child_process";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { fieldbookCommand, useTempDir } from "../../fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();
const edition = dirname(writeTempFile("ours/edition.yaml", "title: Ours\nowner: Platform group\nbase: fieldbook\n"));
writeTempFile("ours/pages/restart.md", "# Restart the shop\n\nDrain it first.\n");

/** Only a new user namespace lets an ordinary user mount a small file system. */
const canMount = spawnSync("unshare", ["-rm", "mount", "-t", "tmpfs", "none", dir]).status === 0;

/** Starts the server, and restarts it on a full disk: after a crash, after a clean stop, and on another port. */
const script = `
mkdir -p "$FIELDBOOK_DATA" && mount -t tmpfs -o size=400m none "$FIELDBOOK_DATA" || exit 1
fill() { cat /dev/zero >> "$FIELDBOOK_DATA/filler" 2> "$LOG.fill"; }
start() {
  : > "$LOG"
  "$@" >> "$LOG" 2>&1 & pid=$!
  until grep -q "is open at" "$LOG"; do kill -0 $pid || { cat "$LOG" >&2; exit 1; }; sleep 0.2; done
  cat "$LOG" >&2
  "$1" -e 'fetch(process.argv[1] + "readyz").then(({ status }) => console.log(String(status)))' "$(sed -n 's/.*is open at //p' "$LOG")"
}
state() { (cd "$FIELDBOOK_DATA/serve" && cat edition secret store url && ls); }
start "$@"; before=$(state)
fill; kill -9 $pid; wait $pid; fill
start "$@"; kill $pid; wait $pid; fill
start "$@"; kill $pid; wait $pid; fill
start "$@" --port "$OTHER_PORT"; kill $pid; wait $pid
[ "$before" = "$(state)" ] && echo unchanged`;

it.skipIf(!canMount)("restarts on a full disk, and keeps its state", { timeout: 600_000 }, async () => {
  const [PORT, OTHER_PORT] = [String(await freePort()), String(await freePort())];
  const env = { ...process.env, FIELDBOOK_DATA: join(dir, "disk"), LOG: join(dir, "log"), PORT, OTHER_PORT };
  const args = ["-rm", "bash", "-c", script, "bash", ...fieldbookCommand, "serve", edition];
  const { stdout, stderr } = await promisify(execFile)("unshare", args, { env });
  expect(stdout, stderr).toBe("200\n200\n200\n200\nunchanged\n");
  expect(stderr).toMatch(/Warning: Can't write .*url: the disk is full/);
});
