import { describe, expect, it } from "vitest";
import { checkDisk, checkPlatform, thisMachine } from "./platform.mjs";

const machine = { platform: "linux", architecture: "x64", nodeVersion: "20.0.0", musl: false };

describe("checkPlatform", () => {
  it.each([thisMachine(), machine, { ...machine, platform: "darwin", architecture: "arm64", nodeVersion: "26.10.0" }])(
    "accepts %j",
    (supported) => {
      expect(() => checkPlatform(supported)).not.toThrow();
    },
  );

  it.each([
    [{ nodeVersion: "18.19.1" }, /^Fieldbook needs Node 20 or later, but this is Node 18\.19\.1\. .+\.$/],
    [{ platform: "win32" }, /^Fieldbook runs on Linux and macOS.+this is win32 on x64\. .+WSL 2\.$/],
    [{ architecture: "riscv64" }, /this is linux on riscv64/],
    [{ musl: true }, /^Fieldbook needs glibc, but this is Alpine with musl\. .+\.$/],
  ])("explains the problem with %j and the fix", (overrides, message) => {
    expect(() => checkPlatform({ ...machine, ...overrides })).toThrow(message);
  });
});

describe("checkDisk", () => {
  it("rejects too little free space", () => {
    expect(() => checkDisk(1_500_000_000, 1_499_999_999)).toThrow(
      /needs 1500 MB.+only 1499 MB is free.+Free some space/,
    );
  });

  it("accepts exactly enough space and reads the real free space by default", () => {
    expect(() => checkDisk(1_500_000_000, 1_500_000_000)).not.toThrow();
    expect(() => checkDisk(0)).not.toThrow();
  });
});
