import { expect, it } from "vitest";
import { findEngine } from "./engine.ts";
import { createStandIns } from "./stand-in-engine.fixture.ts";

const stopped = { images: "echo Cannot connect >&2; exit 125" };

it.each([
  [{ podman: {}, docker: {} }, "podman", true],
  [{ docker: { images: ":" } }, "docker", false],
  [{ podman: stopped, docker: {} }, "docker", true],
])("chooses among %j", async (engines, name, hasImage) => {
  expect(await findEngine("image", createStandIns(engines).environment)).toMatchObject({ engine: { name }, hasImage });
});

it("says what to install if there's no engine", async () => {
  await expect(findEngine("image", createStandIns({}).environment)).rejects.toThrow("neither is on your PATH");
});

it("gives each stopped engine's message", async () => {
  const { environment } = createStandIns({ podman: stopped, docker: { images: "echo No daemon >&2; exit 1" } });
  await expect(findEngine("image", environment)).rejects.toThrow(
    "`podman images` exited with 125:\nCannot connect\n`docker images` exited with 1:\nNo daemon",
  );
});

it("doesn't let DOCKER_DEFAULT_PLATFORM select an emulated image", async () => {
  const { environment } = createStandIns({ docker: { images: 'printf %s "$DOCKER_DEFAULT_PLATFORM"' } });
  const { hasImage } = await findEngine("image", { ...environment, DOCKER_DEFAULT_PLATFORM: "linux/amd64" });
  expect(hasImage).toBe(false);
});
