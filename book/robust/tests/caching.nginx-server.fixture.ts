import { Supervisor } from "@fieldbook/processes";
import { freePort, runProgram } from "@fieldbook/test-servers";
import { existsSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";

export interface Response {
  /** 0 if the client disconnected first. */
  readonly status: number;
  readonly body: string;
  readonly seconds: number;
}

export interface RequestOptions {
  readonly headers?: Readonly<Record<string, string>>;
  /** The source IP address. */
  readonly from?: string;
  /** The time after which the client disconnects. */
  readonly timeoutSeconds?: number;
}

export interface Nginx {
  read(path: string, options?: RequestOptions): Promise<Response>;
  /** Waits for an access log line with this URL, `$served` value, and status. Returns whether one appeared. */
  isLogged(path: string, served: string, status?: number): Promise<boolean>;
  cachedBytes(): number;
  /** Runs one of the chapter's scripts against this nginx instead of port 80. */
  shell(command: string): Promise<void>;
  stop(): Promise<void>;
}

/** Rewrites the config to use the test's directory and ports. */
function localize(config: string, dir: string, port: number, appPort: number): string {
  return config
    .replaceAll(/\/var\/(?:cache|log)\/nginx/gu, dir)
    .replaceAll("127.0.0.1:8080", `127.0.0.1:${appPort}`)
    .replace("listen 80;", `listen 127.0.0.1:${port};`);
}

function read(
  port: number,
  path: string,
  { headers = {}, from, timeoutSeconds }: RequestOptions = {},
): Promise<Response> {
  const startedAt = performance.now();
  const elapsedSeconds = (): number => (performance.now() - startedAt) / 1_000;
  return new Promise((resolve, reject) => {
    const target = { host: "127.0.0.1", port, path, headers, agent: false, ...(from && { localAddress: from }) };
    const outgoing = request(target, (response) => {
      let body = "";
      response.setEncoding("utf8").on("data", (chunk: string) => (body += chunk));
      response.on("end", () => {
        resolve({ status: response.statusCode ?? 0, body: body.trim(), seconds: elapsedSeconds() });
      });
      response.on("error", reject);
    });
    outgoing.on("error", (error) =>
      timeoutSeconds === undefined ? reject(error) : resolve({ status: 0, body: "", seconds: elapsedSeconds() }),
    );
    if (timeoutSeconds !== undefined) setTimeout(() => outgoing.destroy(), timeoutSeconds * 1_000);
    outgoing.end();
  });
}

/** Sums the file sizes, skipping any file that nginx deletes in the meantime. */
const directorySize = (dir: string): number =>
  readdirSync(dir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => statSync(join(parentPath, name), { throwIfNoEntry: false })?.size ?? 0)
    .reduce((sum, size) => sum + size, 0);

/** Writes the file that includes the chapter's config, as /etc/nginx/nginx.conf does. */
function writeMainConfig(dir: string, site: string): string {
  const tempPaths = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(
    (name) => `${name}_temp_path ${dir}/${name};`,
  );
  const user = process.getuid?.() === 0 ? "user root;" : "";
  const file = join(dir, "nginx.conf");
  writeFileSync(
    file,
    `${user} worker_processes 2; pid ${dir}/pid; events { worker_connections 2048; }
http { access_log off; ${tempPaths.join(" ")}\n${site}\n}`,
  );
  return file;
}

export async function startNginx(config: string, appPort: number): Promise<Nginx> {
  const supervisor = new Supervisor("nginx");
  const cache = supervisor.makeDir("cache");
  const port = await freePort();
  const mainConfig = writeMainConfig(supervisor.dir, localize(config, cache, port, appPort));
  const server = supervisor.start("nginx", [
    "-p",
    supervisor.dir,
    "-e",
    "stderr",
    "-c",
    mainConfig,
    "-g",
    "daemon off;",
  ]);
  const stop = (): Promise<void> => supervisor.close();
  try {
    await server.waitUntil("nginx responds", () => read(port, "/ready"));
  } catch (error) {
    await stop();
    throw error;
  }
  return {
    read: (path, options) => read(port, path, options),
    async isLogged(path, served, status = 200) {
      const log = join(cache, "pages.log");
      for (let attempt = 0; attempt < 200; attempt += 1) {
        const lines = existsSync(log) ? readFileSync(log, "utf8").split("\n") : [];
        if (lines.some((line) => line.startsWith(`${status} ${served} `) && line.endsWith(` ${path}`))) return true;
        await wait(50);
      }
      return false;
    },
    cachedBytes: () => directorySize(cache),
    async shell(command) {
      const localized = command.replaceAll("http://127.0.0.1/", `http://127.0.0.1:${port}/`);
      const { exitCode, stderr } = await runProgram("sh", ["-c", localized]);
      if (exitCode !== 0) throw new Error(`The script exited with ${exitCode}: ${stderr}`);
    },
    stop,
  };
}
