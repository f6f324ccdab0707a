import { spawn } from "node:child_process";
import { once } from "node:events";
import { Hono } from "hono";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { serve, ServeError } from "./serve.ts";

let dir = "";

beforeAll(() => {
  dir = mkdtempSync(join(tmpdir(), "fieldbook-serve-"));
  writeFileSync(join(dir, "index.html"), "<!doctype html><title>Home</title>");
});

afterAll(() => {
  rmSync(dir, { recursive: true });
});

test("keeps idle connections open for longer than a load balancer does", async () => {
  const server = await serve({ folder: dir, port: 0 });
  const { headers } = await fetch(server.url);
  await server.close();
  expect(headers.get("Keep-Alive")).toBe("timeout=620");
});

const main = fileURLToPath(new URL("main.ts", import.meta.url));

interface ProcessResult {
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs the server process, and calls `onOpen` with its first line of output and a function that stops it. */
async function run(
  args: readonly string[],
  environment: Record<string, string> = {},
  onOpen: (line: string, stop: (signal: NodeJS.Signals) => void) => Promise<void> | void = () => {},
): Promise<ProcessResult> {
  const child = spawn(process.execPath, [main, ...args], {
    env: { ...process.env, PORT: "", FIELDBOOK_DATA: join(dir, "data"), ...environment },
  });
  let stdout = "";
  let stderr = "";
  child.stdout.on("data", (chunk) => {
    const isFirst = stdout === "";
    stdout += String(chunk);
    if (isFirst) void onOpen(stdout, (signal) => child.kill(signal));
  });
  child.stderr.on("data", (chunk) => (stderr += String(chunk)));
  await once(child, "close");
  return { exitCode: child.exitCode, stdout, stderr };
}

describe("serve", () => {
  test("listens on a free local port until it's closed", async () => {
    const server = await serve({ folder: dir, port: 0 });
    expect(server.url).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/$/);
    expect(await (await fetch(server.url)).text()).toContain("Home");
    await server.close();
    await expect(fetch(server.url)).rejects.toThrow("fetch failed");
  });

  test("closes despite an idle keep-alive connection", async () => {
    const server = await serve({ folder: dir, port: 0 });
    const socket = connect(Number(new URL(server.url).port), "127.0.0.1");
    socket.write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");
    await once(socket, "data");
    const ended = once(socket, "close");
    await server.close();
    await ended;
    expect(socket.destroyed).toBe(true);
  });

  test("waits for a handler to finish after closing its connection", async () => {
    let finish = (): void => {};
    const finished = new Promise<void>((resolve) => (finish = resolve));
    const discussion = new Hono().get("/slow", async (context) => {
      await finished;
      return context.text("done");
    });
    const server = await serve({ folder: dir, port: 0, discussion });
    const aborted = fetch(new URL("slow", server.url)).catch((error: unknown) => String(error));
    await fetch(server.url);
    let closed = false;
    const closing = server.close().then(() => (closed = true));
    expect(await aborted).toMatch(/fetch failed/);
    expect(closed).toBe(false);
    finish();
    expect(await closing).toBe(true);
  });

  test("blocks path traversal in a raw request", async () => {
    const server = await serve({ folder: dir, port: 0 });
    const socket = connect(Number(new URL(server.url).port), "127.0.0.1");
    socket.write("GET /../../../../../../etc/passwd HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
    let response = "";
    for await (const chunk of socket) response += String(chunk);
    await server.close();
    expect(response).toMatch(/^HTTP\/1\.1 404 /);
    expect(response).not.toContain("root:");
  });

  test("reports a missing site", async () => {
    await expect(serve({ folder: join(dir, "missing"), port: 0 })).rejects.toThrow(ServeError);
  });
});

describe("the server process", () => {
  test.each(["SIGINT", "SIGTERM"] as const)("prints its URL and exits on %s", async (signal) => {
    const { exitCode, stdout, stderr } = await run(["--folder", dir, "--port", "0"], {}, async (line, stop) => {
      const url = /http\S+/.exec(line)?.[0] ?? "";
      if ((await fetch(url)).ok) stop(signal);
    });
    expect(stdout).toMatch(/^Fieldbook is open at http:\/\/127\.0\.0\.1:\d+\/\n$/);
    expect({ exitCode, stderr }).toEqual({ exitCode: 0, stderr: "" });
  });

  test("keeps posts across a restart", async () => {
    const postAndCount = async (line: string, stop: (signal: NodeJS.Signals) => void): Promise<void> => {
      const threads = `${/http\S+/.exec(line)?.[0] ?? ""}api/v1/threads`;
      const body = JSON.stringify({ kind: "question", body: "Why?" });
      await fetch(threads, { method: "POST", body, headers: { "Content-Type": "application/json" } });
      counts.push(((await (await fetch(threads)).json()) as { counts: { open: number } }).counts.open);
      stop("SIGTERM");
    };
    const counts: number[] = [];
    for (let round = 0; round < 2; round += 1) {
      const { exitCode, stderr } = await run(["--folder", dir, "--port", "0"], {}, postAndCount);
      expect({ exitCode, stderr }).toEqual({ exitCode: 0, stderr: "" });
    }
    expect(counts).toEqual([1, 2]);
  });

  test("disables the discussion on a public address without accounts", async () => {
    const statuses: number[] = [];
    const { stderr } = await run(["--folder", dir, "--port", "0", "--host", "0.0.0.0"], {}, async (line, stop) => {
      const port = /:(\d+)\//.exec(line)?.[1] ?? "";
      statuses.push((await fetch(`http://127.0.0.1:${port}/api/v1/threads`)).status);
      stop("SIGTERM");
    });
    expect(statuses).toEqual([404]);
    expect(stderr).toBe("Discussion is disabled. Without accounts, it's only available on localhost.\n");
  });

  test("rejects an invalid setting by name", async () => {
    const { exitCode, stderr } = await run(["--folder", dir], { FIELDBOOK_DATA: "here" });
    expect(exitCode).toBe(1);
    expect(stderr).toBe('FIELDBOOK_DATA: expected an absolute path; got "here".\n');
    // `mkdir` fails there with ENOENT, which would make a naive recursive `mkdir` loop forever.
    const unwritable = await run(["--folder", dir], { FIELDBOOK_DATA: "/proc/x" });
    expect(unwritable.exitCode).toBe(1);
    expect(unwritable.stderr).toMatch(
      /^The data in \/proc\/x\/.* Set FIELDBOOK_DATA to a directory this user can write to\.\n$/,
    );
  });

  test("reports a port in use and suggests another", async () => {
    const server = await serve({ folder: dir, port: 0 });
    const { port } = new URL(server.url);
    const { exitCode, stdout, stderr } = await run(["--folder", dir], { PORT: port });
    await server.close();
    expect({ exitCode, stdout, stderr }).toEqual({
      exitCode: 1,
      stdout: "",
      stderr: `Port ${port} is already in use. Stop the process that's using it, or choose another with --port ${Number(port) + 1}.\n`,
    });
  });

  test.each([
    [["--port", "many"], 'The port must be an integer from 0 to 65535; got "many". Try PORT=4322 npm start.\n'],
    [["--port", "65536"], 'The port must be an integer from 0 to 65535; got "65536". Try PORT=4322 npm start.\n'],
    [["--color", "red"], "Unknown option '--color'; the options are --folder, --port, and --host.\n"],
    [
      ["--folder", "/nowhere"],
      "There's no handbook build in /nowhere. Build it with: npm run build -w packages/site\n",
    ],
  ])("rejects %j with a one-line error", async (args, message) => {
    const { exitCode, stderr } = await run(args);
    expect({ exitCode, stderr }).toEqual({ exitCode: 1, stderr: message });
  });
});
