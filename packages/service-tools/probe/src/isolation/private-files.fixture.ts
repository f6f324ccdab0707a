// Runs in new namespaces. Sets up mounts with a live socket and a file in each, isolates a child process, and prints
// what the child could reach and what it changed.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { connect, createServer } from "node:net";
import { runTool } from "./namespaces.ts";
import { PrivateFiles } from "./private-files.ts";

const [root = "", project = "", role] = process.argv.slice(2);
const dirs = ["run/user/1000", "run/user/1000/env/db", "run/user/1000/doc", "project", "project/volume", "stacked/db"];

async function listReachable(): Promise<string[]> {
  const reachable: string[] = [];
  for (const dir of dirs) {
    const socket = connect(`${root}/${dir}/socket`);
    const [result] = await Promise.allSettled([once(socket, "connect")]);
    if (result.status === "fulfilled") reachable.push(dir);
    socket.destroy();
  }
  return reachable;
}

function mount(dir: string, type: string, ...options: string[]): void {
  fs.mkdirSync(`${root}/${dir}`, { recursive: true });
  runTool("mount", "-n", "-t", type, ...options, type, `${root}/${dir}`);
}

function mountOverlay(dir: string, lower: string): void {
  const upper = fs.mkdtempSync(`${root}/upper-`);
  const work = fs.mkdtempSync(`${root}/work-`);
  mount(dir, "overlay", "-o", `lowerdir=${root}/${lower},upperdir=${upper},workdir=${work},userxattr`);
}

if (role === "child") {
  const files = new PrivateFiles(`${root}/${project}`);
  const visible = dirs.filter((dir) => fs.existsSync(`${root}/${dir}/data`));
  await Promise.allSettled(dirs.map((dir) => fs.promises.writeFile(`${root}/${dir}/data`, "changed")));
  const copied = dirs.filter((dir) => files.listWritten().includes(`${root}/${dir}/data`));
  process.stdout.write(JSON.stringify({ visible, copied, reachable: await listReachable() }));
} else {
  for (const dir of [".", "run/user/1000", "run/user/1000/doc", "project/volume", "base"]) mount(dir, "tmpfs");
  // The kernel stacks at most two overlays, so it can't add one to "stacked".
  mountOverlay("middle", "base");
  mountOverlay("stacked", "middle");
  for (const dir of dirs) {
    fs.mkdirSync(`${root}/${dir}`, { recursive: true });
    fs.writeFileSync(`${root}/${dir}/data`, "mine");
    await once(createServer().listen(`${root}/${dir}/socket`).unref(), "listening");
  }
  // A container gets a socket by mounting it over a file.
  fs.rmSync(`${root}/project/socket`);
  fs.writeFileSync(`${root}/project/socket`, "");
  runTool("mount", "-n", "--bind", `${root}/project/volume/socket`, `${root}/project/socket`);
  const command = ["--mount", process.execPath, import.meta.filename, root, project, "child"];
  const inside = JSON.parse(execFileSync("unshare", command, { encoding: "utf8" })) as object;
  const changed = dirs.filter((dir) => fs.readFileSync(`${root}/${dir}/data`, "utf8") !== "mine");
  process.stdout.write(JSON.stringify({ ...inside, changed, reachableOutside: await listReachable() }));
}
