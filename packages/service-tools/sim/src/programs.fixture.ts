import { spawnSync } from "node:child_process";

export const hasProgram = (name: string): boolean => spawnSync(name, ["--version"]).status === 0;

export function run(program: string, args: readonly string[], env: NodeJS.ProcessEnv = {}, cwd?: string) {
  const { status, stdout, stderr } = spawnSync(program, args, {
    cwd,
    encoding: "utf8",
    env: { ...process.env, NO_COLOR: "1", ...env },
    timeout: 280_000,
  });
  return { status, stdout, output: stdout + stderr };
}
