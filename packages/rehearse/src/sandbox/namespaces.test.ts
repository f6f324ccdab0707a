import { expect, it, onTestFinished, vi } from "vitest";
import { explainNamespaceError, getSpawnOptions } from "./namespaces.ts";

it("gives the real error, without blaming user namespaces", () => {
  expect(explainNamespaceError("unshare: unshare failed\nmore", false, false)).toBe(
    "A rehearsal can't create its sandbox (unshare: unshare failed).",
  );
});

it.each([
  ["unshare: mount /proc failed: Operation not permitted", false],
  ["unshare: unshare failed: Operation not permitted", true],
])("names the container flags for %j", (reason, isInContainer) => {
  expect(explainNamespaceError(reason, false, isInContainer)).toMatch(
    /seccomp=unconfined.*unmask=ALL.*label=disable.*Podman.*systempaths=unconfined.*apparmor=unconfined.*Docker/u,
  );
});

it("says where to run the sysctl under --container, and leaves out the flags that it already passed", () => {
  const message = explainNamespaceError("denied", true, true, true);
  expect(message).toContain("colima ssh -- sudo sysctl");
  expect(message).not.toContain("--security-opt");
});

it("suggests the sysctl where it applies, and says what it gives up", () => {
  expect(explainNamespaceError("denied", true, false)).toMatch(/sudo sysctl .* whole machine until it reboots/u);
});

it.each([
  ["xterm-ghostty", "xterm-256color"],
  ["dumb", "dumb"],
  ["", "dumb"],
  [undefined, "dumb"],
])("gives the sandbox a terminal type that it knows, for TERM=%s", (type, expected) => {
  vi.stubEnv("TERM", type);
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(getSpawnOptions().env.TERM).toBe(expected);
});

it("names emulation, and no flags, if our container's unshare is rejected as it is under QEMU", () => {
  const message = explainNamespaceError("unshare: unshare failed: Invalid argument", false, true, true);
  expect(message).toContain("An emulator");
  expect(message).not.toContain("--security-opt");
  expect(explainNamespaceError("unshare: unshare failed: Operation not permitted", false, true)).not.toContain(
    "emulat",
  );
});
