import { basename } from "node:path";
import type { Config } from "../config/config.ts";
import { isCompound, formatProxyAddress } from "../config/values.ts";
import { formatJavaTrustOption, formatPhpScanDirs, listCaVariables } from "@fieldbook/processes";

/** Everything needed to start one instance of the service. */
export interface Launch {
  readonly command: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** File contents by name. */
  readonly files: Readonly<Record<string, string>>;
}

/** Where one instance runs. `linkPorts` has one port for each dependency, in order. */
export interface Placement {
  readonly port: number;
  readonly dir: string;
  readonly linkPorts: readonly number[];
}

/** Replaces `$NAME`, `${NAME}`, and `${NAME.port}`. Other names stay as they are, so nginx's `$host` needs no escaping. */
const expand = (text: string, values: ReadonlyMap<string, string>): string =>
  text.replaceAll(
    /\$(?:\{([\w.]+)\}|(\w+))/g,
    (match, braced?: string, bare?: string) => values.get(braced ?? bare!) ?? match,
  );

export function planLaunch(config: Config, { port, dir, linkPorts }: Placement): Launch {
  const usesTls = config.dependencies.some(({ tls }) => tls === true);
  const builtIn = new Map([["PORT", String(port)], ["TMPDIR", dir], ...(usesTls ? listCaVariables(dir) : [])]);
  const ports = new Map<string, string>();
  for (const [index, { variable, address, tls }] of config.dependencies.entries()) {
    builtIn.set(variable, formatProxyAddress(address, linkPorts[index]!, tls));
    ports.set(`${variable}.port`, String(linkPorts[index]));
  }
  const values = new Map([...builtIn, ...ports]);
  const expandAll = (texts: Readonly<Record<string, string>>): Record<string, string> =>
    Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, expand(text, values)]));
  const env: Record<string, string> = { HOST: "127.0.0.1", ...expandAll(config.env), ...Object.fromEntries(builtIn) };
  if (usesTls) env["JAVA_TOOL_OPTIONS"] = `${env["JAVA_TOOL_OPTIONS"] ?? ""} ${formatJavaTrustOption(dir)}`.trim();
  if (usesTls) env["PHP_INI_SCAN_DIR"] = formatPhpScanDirs(dir, env["PHP_INI_SCAN_DIR"]);
  const unsetCommand = ["env", ...config.unset.flatMap((name) => ["-u", name])];
  const { start, setup } = config;
  // The shell expands the other variables itself, so that an address is never parsed as shell syntax.
  const main = typeof start === "string" ? expand(start, ports) : '"$@"';
  const needsEnv = config.unset.length > 0 || /^\w+=/.test(main);
  const last = isCompound(main)
    ? main
    : `exec ${needsEnv ? `${unsetCommand.join(" ")} ` : ""}${main.replace(/^exec\s+/, "")}`;
  const script = setup === undefined ? last : `set -e\n${expand(setup, ports)}\n${last}`;
  const args = typeof start === "string" ? [] : start.map((arg) => expand(arg, values));
  return { command: "/bin/sh", args: ["-c", script, "sh", ...args], env, files: expandAll(config.files) };
}

/** Returns the build tool or script runner that starts the service, if there is one. */
export function findLauncher({ start }: Config): string | undefined {
  const args = typeof start === "string" ? start.split(/\s+/) : start;
  const program = basename(args.find((arg) => arg !== "exec" && !arg.includes("=")) ?? "");
  return /^(npm|npx|yarn|pnpm|go|mvnw?|gradlew?|make|nodemon)$/.test(program) ? program : undefined;
}
