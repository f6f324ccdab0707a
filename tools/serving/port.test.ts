import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { createServer } from "node:net";
import { describe, expect, it, vi } from "vitest";
import { checkPort, choosePort } from "./port.mjs";

describe("choosePort", () => {
  it.each([
    [[], undefined, 4321],
    [[], "", 4321],
    [[], "8080", 8080],
    [["--port", "4322"], "8080", 4322],
    [["--port=4322"], undefined, 4322],
  ])("prefers the option, then the environment, then the default: %j, %j", (args, environment, port) => {
    expect(choosePort(args, environment)).toBe(port);
  });

  it.each([
    [["--prot", "4322"], undefined],
    [["--port"], undefined],
    [["--port", "1", "2"], undefined],
    [["--port", "0"], undefined],
    [["--port", "65536"], undefined],
    [["--port", "1e3"], undefined],
    [[], "no"],
  ])("rejects %j, %j with a usage hint", (args, environment) => {
    expect(() => choosePort(args, environment)).toThrow("npm start -- --port 4322.");
  });
});

describe("checkPort", () => {
  it("rejects a port while it's in use, and accepts it afterward", async () => {
    const server = createServer().listen(0, "127.0.0.1");
    await once(server, "listening");
    const { port } = server.address() as AddressInfo;
    await expect(checkPort(port)).rejects.toThrow(`Port ${port} is in use`);
    server.close();
    await once(server, "close");
    // A process that another test is forking holds a copy of the socket until it calls exec.
    await vi.waitFor(() => checkPort(port), { timeout: 10_000 });
  });
});
