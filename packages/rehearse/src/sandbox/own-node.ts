// The Node.js that runs Fieldbook is often in the user's home or in /usr/local, and the sandbox can see neither.
import { spawnSync } from "node:child_process";
import type { CopiedFile } from "./additions.ts";

const isInSandbox = (path: string): boolean => /^(?:\/usr)?\/(?:bin|lib|lib64)\//u.test(path);

/** Returns a copy of Node.js for /usr/local, with any libraries of its own, and nothing else from its directory. */
export function copyNode(path = process.execPath): readonly CopiedFile[] {
  if (path === "/usr/bin/node") return [];
  // ldd fails for a static program, which has no libraries to copy.
  const { stdout } = spawnSync("ldd", [path], { encoding: "utf8", env: { PATH: "/usr/bin" } });
  const libraries = [...(stdout ?? "").matchAll(/^\t([^\s/]+) => (\/.*) \(0x/gmu)]
    .filter(([, , source]) => !isInSandbox(source!))
    // A build such as conda's looks for them in ../lib.
    .map(([, name, source]) => [`/usr/local/lib/${name}`, source!] as const);
  return [["/usr/local/bin/node", path] as const, ...libraries].map(([target, source]) => ({
    path: target,
    source,
    isExecutable: true,
  }));
}
