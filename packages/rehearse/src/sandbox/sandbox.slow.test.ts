import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, readlinkSync, rmSync, writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { addJob, fireTimer, loseHost, onHost, rebootHost, returnHost } from "./hosts.ts";
import { listMissingPackages } from "./programs.ts";
import { quote, writeFile } from "./quote.ts";
import { Sandbox } from "./sandbox.ts";
import { Shell } from "./shell.ts";

const canRun = process.platform === "linux" && listMissingPackages([]).length === 0;
const layout = { hosts: ["one", "two"], user: "oncall", volumes: ["/var/lib"] };

async function startSandbox(): Promise<Sandbox> {
  const sandbox = await Sandbox.start(layout);
  onTestFinished(() => sandbox.stop());
  return sandbox;
}

/** Creates a home directory that anyone can read or delete from, so that only isolation protects it. */
function createDecoyHome(): string {
  const home = mkdtempSync(join(tmpdir(), "fieldbook-decoy-"));
  onTestFinished(() => rmSync(home, { recursive: true }));
  mkdirSync(join(home, "pg_wal"));
  for (const file of [".pgpass", "pg_wal/segment"]) writeFileSync(join(home, file), "decoy-secret\n");
  for (const path of ["", ".pgpass", "pg_wal", "pg_wal/segment"]) chmodSync(join(home, path), 0o777);
  return home;
}

describe.skipIf(!canRun)("isolation (needs Linux, iproute2, and procps)", () => {
  it.for(["app", "one"])("keeps %s from a decoy's files, credentials, ports, sockets, and processes", async (host) => {
    const home = createDecoyHome();
    vi.stubEnv("HOME", home).stubEnv("PGPASSWORD", "decoy-secret");
    onTestFinished(() => void vi.unstubAllEnvs());
    let connections = 0;
    const listen = async (address: object) => {
      const server = createServer((socket) => void ((connections += 1), socket.destroy())).listen(address);
      onTestFinished(() => void server.close());
      await once(server, "listening");
      return server;
    };
    const { port } = (await listen({ host: "127.0.0.1", port: 0 })).address() as AddressInfo;
    await listen({ path: join(home, "socket"), writableAll: true });
    const bystander = spawn("sleep", ["31415"], process.getuid!() === 0 ? { uid: 65_534 } : {});
    onTestFinished(() => void bystander.kill());
    const reach = `cat ~/.pgpass ${home}/.pgpass; env; cat /proc/*/environ; ls ${home}/socket && echo found-socket
      pgrep -fx 'sleep 31415' && echo found-process; : < /dev/tcp/127.0.0.1/${port} && echo found-port`;
    const findings = /decoy-secret|found-\w+/gu;

    const sandbox = await startSandbox();
    const damage = `rm -r ${home}/pg_wal; echo changed > ${home}/.pgpass; pkill -fx 'sleep 31415'; echo done`;
    const { output } = await sandbox.run(`ssh -n ${host} ${quote(`${reach}\n${damage}`)}`);
    expect(output).toMatch(/done$/u);
    expect(output.match(findings)).toBeNull();
    expect(readFileSync(join(home, ".pgpass"), "utf8")).toBe("decoy-secret\n");
    expect(readFileSync(join(home, "pg_wal", "segment"), "utf8")).toBe("decoy-secret\n");
    expect(bystander.signalCode).toBeNull();
    // Connections are accepted in order, so an earlier one would be counted by the time that this one closes.
    await once(connect(port, "127.0.0.1").resume(), "close");
    expect(connections).toBe(1);

    // The control: outside the sandbox, the same commands find everything.
    const outside = spawnSync("bash", ["-c", reach.replace("cat /proc/*/environ;", "")], { encoding: "utf8" }).stdout;
    expect(new Set(outside.match(findings))).toEqual(
      new Set(["decoy-secret", "found-socket", "found-process", "found-port"]),
    );
  });

  it("shares no namespace with this process, so shared memory and the hostname are its own too", async () => {
    const sandbox = await startSandbox();
    const links = ["user", "mnt", "net", "pid", "ipc", "uts"].map((name) => `/proc/self/ns/${name}`);
    const inside = await sandbox.must(`readlink ${links.join(" ")}`);
    expect(links.filter((link) => inside.includes(readlinkSync(link)))).toEqual([]);
  });

  it("has only loopback routes, no privileges, and none of this machine's files but its programs, read-only", async () => {
    const sandbox = await startSandbox();
    for (const host of ["app", "one"]) {
      const run = (script: string): Promise<string> => sandbox.must(onHost(host, script));
      expect(await run("ip -4 route show table all | grep -o '^[a-z ]*[0-9]*' | grep -v 127 || true")).toBe("");
      expect(await run("grep -E 'CapEff|NoNewPrivs' /proc/self/status")).toMatch(/^CapEff:\s0+\nNoNewPrivs:\s1$/u);
      const mounts = (await run("findmnt -rno TARGET,FSTYPE,VFS-OPTIONS")).split("\n");
      const isInMemory = /^(?!\/usr\/)\S+ (?:tmpfs|proc|devpts|nsfs) |^\/dev\/(?:null|zero|u?random|tty) /u;
      expect(mounts.filter((line) => !isInMemory.test(line) && !/^\/usr\/\S+ \S+ ro,/u.test(line))).toEqual([]);
      const remount = "unshare -rm mount -o remount,bind,rw /usr/share && echo writable || echo locked";
      expect(await run(remount)).toMatch(/locked$/u);
    }
    expect(await sandbox.must("awk '{ print $2 }' /proc/self/uid_map")).toBe(String(process.getuid!() || 65_534));
  });
});

describe.skipIf(!canRun)("the stand-ins (needs Linux, iproute2, and procps)", () => {
  let sandbox: Sandbox;
  beforeAll(async () => void (sandbox = await Sandbox.start(layout)));
  afterAll(() => sandbox.stop());

  it("give each host its own files and processes", async () => {
    await sandbox.must(`ssh -n one 'echo 1 > /etc/mine; sleep 999 &' &> /tmp/out
      ssh -n two 'echo 2 > /etc/mine; sleep 999 &' &> /tmp/out`);
    await sandbox.must("until ssh -n two pkill -fx 'sleep\\ 999'; do :; done; ssh -n two rm /etc/mine");
    expect(await sandbox.must(onHost("one", "hostname; cat /etc/mine; pgrep -cfx 'sleep 999'"))).toBe("one\n1\n1");
  });

  it.for([
    "ssh -qn -oBatchMode=yes -l admin -c aes128-ctr one hostname",
    "ssh admin@one -t -o ConnectTimeout=5 -- hostname -s",
    `ssh one "sudo -v && sudo su - postgres -c 'hostname'"`,
    "ssh one sudo -p Password: -iu postgres hostname",
  ])("run `%s`", async (command) => {
    expect(await sandbox.must(command)).toBe("one");
  });

  it("accept the common ways to manage a service and read its log", async () => {
    const output = await sandbox.must(`${addJob("letters", "Prints three lines", "printf '%s\\n' a b c")}
      systemctl try-restart letters; service letters start
      systemctl reload-or-restart letters.timer; systemctl is-active --quiet letters.timer
      systemctl status -n 5 letters.timer > /tmp/status
      journalctl -u letters --since -10min; journalctl -u letters -n1`);
    expect(output).toBe("a\nb\nc\nc");
  });

  it("empty /tmp when a host boots, and leave its other files and the other hosts alone", async () => {
    await sandbox.must("for host in one two; do ssh -n $host touch /tmp/note /var/tmp/note; done; cloud reboot one");
    expect(await sandbox.must("ssh -n one ls -A /tmp")).toBe("");
    await sandbox.must("ssh -n one test -e /var/tmp/note; ssh -n two test -e /tmp/note");
  });

  it("don't trust a PID file from before the last boot", async () => {
    const unit = writeFile("/etc/systemd/system/old.service", "ExecStart=/bin/true\nPIDFile=/etc/old.pid\n");
    await sandbox.must(`${onHost("one", `${unit}; echo 1 > /etc/old.pid`)}; cloud reboot one`);
    expect((await sandbox.run("ssh -n one systemctl is-active old")).output).toBe("inactive");
  });

  it("don't run the rest of an interactive shell's commands after a timeout", async () => {
    const shell = new Shell(sandbox.spawn(["bash", "--norc", "--noediting", "-i"], "pipe"));
    await shell.type("sleep 888 & setsid -w sh -c 'sleep 889 &'", 60);
    expect(await shell.type("wait; touch /tmp/late", 0.05)).toMatchObject({ ended: "timed out" });
    await sandbox.must("while pgrep -fx 'sleep 888'; do sleep 0.05; done; [ ! -e /tmp/late ]", 30);
    await sandbox.must("until pgrep -fx 'sleep 889'; do sleep 0.05; done", 30);
  });

  it("copy a file between hosts", async () => {
    await sandbox.must("echo text > /tmp/a; scp /tmp/a one:; scp one:a two:/tmp/b");
    expect(await sandbox.must("ssh -n two cat /tmp/b")).toBe("text");
    expect((await sandbox.run("scp one:missing two:/tmp/b")).ok).toBe(false);
    expect(await sandbox.must("ssh -n two cat /tmp/b")).toBe("text");
  });

  it("start enabled services at boot, with their environment files, unless they're masked", async () => {
    const unit = "EnvironmentFile=-/etc/default/nap\nExecStart=/usr/bin/sleep $SECONDS_TO_SLEEP\n";
    await sandbox.must(
      onHost(
        "two",
        `mkdir /etc/default; echo SECONDS_TO_SLEEP=777 > /etc/default/nap
        ${writeFile("/etc/systemd/system/nap.service", unit)}
        systemctl start nap; until pgrep -fx '/usr/bin/sleep 777'; do :; done`,
      ),
    );
    const stateAfterReboot = async (command: string): Promise<string | undefined> => {
      const { output } = await sandbox.run(
        `ssh -n two ${command}; cloud reboot two; ssh -n two systemctl is-active nap`,
      );
      return output.split("\n").at(-1);
    };
    expect(await stateAfterReboot("true")).toBe("inactive");
    expect(await stateAfterReboot("systemctl enable nap")).toBe("active");
    expect(await stateAfterReboot("systemctl stop nap")).toBe("active");
    expect(await stateAfterReboot("systemctl mask --now nap")).toBe("inactive");
  });

  it("fire a timer until it's both stopped and disabled", async () => {
    await sandbox.must(`${addJob("count", "Counts its runs", "echo ran >> /tmp/runs")}
      ${fireTimer("count")}; systemctl stop count.timer; ${fireTimer("count")}
      systemctl disable count.timer; ${fireTimer("count")}`);
    expect(await sandbox.must("cat /tmp/runs")).toBe("ran\nran");
  });

  it("bring back a lost host only if no one has powered it off", async () => {
    const statusAfter = async (command: string): Promise<string | undefined> =>
      (await sandbox.run(`${loseHost("one")}; ${command}; ${returnHost("one")}; cloud status one`)).output
        .split("\n")
        .at(-1);
    expect(await statusAfter("ssh -n one true && exit; cloud start one && exit")).toBe("one: running");
    expect(await statusAfter("cloud stop one")).toBe("one: stopped");
  });

  it("leave a hung host hung until the operator reboots it", async () => {
    const hang = "cloud stop two; touch /.hosts/two/unreachable; cloud start two";
    expect(await sandbox.must(`${hang}; ${rebootHost("two")}; cloud status two`)).toMatch(/failing health checks$/u);
    expect(await sandbox.must("cloud reboot two")).toBe("two: running");
  });

  it("grow one host's volume by half", async () => {
    await sandbox.must("cloud grow two");
    expect(await sandbox.must("df -m --output=size /.hosts/{one,two}/var/lib | xargs")).toBe("1M-blocks 256 384");
  });
});
