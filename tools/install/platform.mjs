import * as fs from "node:fs";
import { root } from "../shared/paths.mjs";
import { UserError } from "../shared/user-error.mjs";

const minNodeVersion = 20;
const platforms = ["linux", "darwin"];
const architectures = ["x64", "arm64"];

/** @typedef {{ platform: string, architecture: string, nodeVersion: string, musl: boolean }} Machine */

/** @returns {Machine} */
export function thisMachine() {
  return {
    platform: process.platform,
    architecture: process.arch,
    nodeVersion: process.versions.node,
    musl: process.platform === "linux" && fs.existsSync("/etc/alpine-release"),
  };
}

/**
 * @param {Machine} machine
 * @throws {UserError} if the platform isn't supported
 */
export function checkPlatform(machine) {
  if (Number.parseInt(machine.nodeVersion, 10) < minNodeVersion) {
    throw new UserError(
      `Fieldbook needs Node ${minNodeVersion} or later, but this is Node ${machine.nodeVersion}. Install a newer version from https://nodejs.org.`,
    );
  }
  const platformName = `${machine.platform} on ${machine.architecture}`;
  if (!platforms.includes(machine.platform) || !architectures.includes(machine.architecture)) {
    throw new UserError(
      `Fieldbook runs on Linux and macOS, on x64 and arm64, but this is ${platformName}. On Windows, use WSL 2.`,
    );
  }
  if (machine.musl) {
    throw new UserError(
      "Fieldbook needs glibc, but this is Alpine with musl. Use Debian, Ubuntu, or Fedora, for example in a container.",
    );
  }
}

/**
 * @param {number} neededBytes
 * @param {number} [freeBytes] defaults to the free space on the project's file system
 * @throws {UserError} if there isn't enough space
 */
export function checkDisk(neededBytes, freeBytes = readFreeBytes()) {
  if (freeBytes >= neededBytes) return;
  throw new UserError(
    `Fieldbook needs ${megabytes(neededBytes)} of disk space, but only ${megabytes(freeBytes)} is free under ${root}. Free some space and try again.`,
  );
}

function readFreeBytes() {
  const { bavail, bsize } = fs.statfsSync(root);
  return bavail * bsize;
}

/** @param {number} bytes */
function megabytes(bytes) {
  return `${Math.floor(bytes / 1e6)} MB`;
}
