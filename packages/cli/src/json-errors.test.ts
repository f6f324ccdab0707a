import { expect, it } from "vitest";
import { buildProgram, listCommands, runCommandLine } from "./command-line.ts";
import type { AddCommand } from "./command-line.ts";
import { runFieldbook } from "./fieldbook.fixture.ts";
import { commands } from "./program.ts";

const silent = { out: () => undefined, err: () => undefined, interactive: false };
const program = await buildProgram(commands, () => true, silent, { code: 0, usageError: 2 }, {});
const jsonCommands = listCommands(program)
  .filter(({ command }) => command.options.some(({ long }) => long === "--json"))
  .map(({ path }) => path);

it.each([
  ...jsonCommands.map((path) => `${path} --no-such-option`),
  ...["simulate", "import", "replay", "whatif", "run", "drill check", "slo backtest"].map(
    (path) => `${path} missing.yaml`,
  ),
])("%s prints the error as JSON", async (line) => {
  const { code, out, err } = await runFieldbook(...line.split(" "), "--json");
  const result = JSON.parse(out) as { error: string };
  expect(result).toEqual({ verdict: "unknown", error: expect.stringMatching(/\w/) as string });
  expect(err).toContain(result.error);
  expect(code).toBe(line.startsWith("test") ? 254 : 2);
});

it("prints one document for check, with its extra keys", async () => {
  const { out } = await runFieldbook("check", "missing.edn", "--json");
  expect(JSON.parse(out)).toMatchObject({ file: "missing.edn", verdict: "unknown" });
});

it("doesn't treat an argument after -- as the option", async () => {
  expect(await runFieldbook("simulate", "--", "--json")).toMatchObject({ code: 2, out: "" });
});

it("prints an internal error as JSON too, and still throws it", async () => {
  const add: AddCommand = (parent) =>
    void parent
      .command("crash")
      .option("--json")
      .action(() => Promise.reject(new RangeError("a bug")));
  let out = "";
  const table = { crash: { description: "", group: "other", load: () => Promise.resolve(add) } } as const;
  await expect(
    runCommandLine(table, ["crash", "--json"], { ...silent, out: (text) => void (out += text) }),
  ).rejects.toThrow("a bug");
  expect(JSON.parse(out)).toEqual({ verdict: "unknown", error: "Internal error. RangeError: a bug" });
});
