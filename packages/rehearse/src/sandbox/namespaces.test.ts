import { expect, it } from "vitest";
import { explainNamespaceError } from "./namespaces.ts";
import { containerAdvice } from "./programs.ts";

it("gives the real error and points to the container, without blaming user namespaces", () => {
  expect(explainNamespaceError("unshare: mount /proc failed\nmore", false)).toBe(
    `A rehearsal can't create its sandbox (unshare: mount /proc failed). ${containerAdvice}`,
  );
});

it("suggests the sysctl where it applies, and says what it gives up", () => {
  expect(explainNamespaceError("denied", true)).toMatch(/sudo sysctl .* whole machine until it reboots/u);
});
