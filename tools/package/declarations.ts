import * as fs from "node:fs";
import * as path from "node:path";
import { binPath, pinnedNode, repoPath } from "../shared/paths.mjs";
import { runProgram } from "../shared/run-program.mjs";
import { getWorkspaceDir } from "../shared/workspaces.mjs";
import { libraries } from "./libraries.ts";

/** Emits the type declarations and rewrites their workspace imports as relative paths. */
export async function emitDeclarations(): Promise<void> {
  const types = repoPath("dist", "types");
  // `npm run check` has checked these types.
  const tsc = [binPath("tsc"), "-p", repoPath("tsconfig.package.json"), "--noCheck", "--outDir", types];
  const { exitCode, output: log } = await runProgram(pinnedNode, tsc);
  if (exitCode !== 0) throw new Error(log);
  const locate = (workspace: string, file: string): string =>
    path.join(types, path.relative("packages", getWorkspaceDir(workspace)), "src", file);
  const entryPoints = [
    ...libraries.map((name) => locate(name, "index.d.ts")),
    locate("lab", "testing.d.ts"),
    locate("sim", "jest/index.d.ts"),
    locate("host", "custom-workload.d.ts"),
  ];
  const reached = new Set(entryPoints);
  // The set grows during the loop, as each declaration adds its imports.
  for (const file of reached) {
    const text = fs
      .readFileSync(file, "utf8")
      .replaceAll(/(?<=["'])(?:\.[^"']*|@fieldbook\/[a-z]+(?:\/internal)?)(?=["'])/g, (name) => {
        const [, workspace = "", entry = "index"] = name.split("/");
        const target = name.startsWith(".")
          ? path.resolve(path.dirname(file), name.replace(/\.ts$/, ".d.ts"))
          : locate(workspace, `${entry}.d.ts`);
        if (!fs.existsSync(target)) return name;
        reached.add(target);
        const specifier = path.relative(path.dirname(file), target).replace(/\.d\.ts$/, ".js");
        return specifier.startsWith(".") ? specifier : `./${specifier}`;
      });
    fs.writeFileSync(file, text);
  }
  for (const name of fs.readdirSync(types, { recursive: true, encoding: "utf8" })) {
    const file = path.join(types, name);
    if (name.endsWith(".d.ts") && !reached.has(file)) fs.rmSync(file);
  }
}
