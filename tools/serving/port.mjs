import * as net from "node:net";
import { UserError } from "../shared/user-error.mjs";

const defaultPort = 4321;
const address = "127.0.0.1";

/**
 * @param {readonly string[]} commandLine the arguments after `npm start --`
 * @param {string | undefined} fromEnvironment PORT
 * @throws {UserError}
 */
export function choosePort(commandLine, fromEnvironment) {
  const [option, value, ...rest] = commandLine.flatMap((argument) => argument.split("=", 2));
  if (option !== undefined && (option !== "--port" || value === undefined || rest.length > 0)) {
    throw new UserError(
      `Unknown option "${commandLine.join(" ")}". The only option is the port: npm start -- --port 4322.`,
    );
  }
  const requested = value ?? (fromEnvironment || String(defaultPort));
  const port = Number(requested);
  if (!/^\d+$/.test(requested) || port < 1 || port > 65_535) {
    throw new UserError(`Invalid port "${requested}". Use a number from 1 to 65535: npm start -- --port 4322.`);
  }
  return port;
}

/**
 * @param {number} port
 * @returns {Promise<void>}
 * @throws {UserError} if we can't listen on the port
 */
export function checkPort(port) {
  return new Promise((resolve, reject) => {
    const probe = net.createServer();
    probe.once("error", (/** @type {NodeJS.ErrnoException} */ error) => {
      const hint = `use another port: npm start -- --port ${port < 65_535 && port >= 1024 ? port + 1 : defaultPort}.`;
      const problem =
        error.code === "EADDRINUSE"
          ? `Port ${port} is in use, possibly by a running handbook. Stop that process, or ${hint}`
          : `Can't listen on port ${port} (${error.code}), so ${hint}`;
      reject(new UserError(problem));
    });
    probe.listen(port, address, () => probe.close(() => resolve()));
  });
}
