import { sourceDir } from "@fieldbook/installation";
import { readdirSync, statSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { useTempDir } from "../../../fieldbook.fixture.ts";
import { writeContext } from "./build-context.ts";
import { buildImage, describeImage } from "./image.ts";
import { createStandIns, createTerminal } from "./stand-in-engine.fixture.ts";

const { dir, writeTempFile } = useTempDir();

const sources = ["package.json", "packages/rehearse/src/a.sh", "book/answers/a.md", "book/rehearsals/a/a.py"];
const privateFiles = [".git/config", ".env", "editions/ours/a.md", "book/rehearsals/.env", "data/a.sqlite"];
const containerfile = "deploy/rehearse.Containerfile";

function createPackage(name: string) {
  const shipped = [containerfile, "lib/a.js", "lib/a.js.map", ...sources.map((file) => `source/${file}`)];
  for (const file of [...shipped, ...privateFiles, ...privateFiles.map((path) => `source/${path}`)]) {
    writeTempFile(`${name}/${file}`, "");
  }
  return { packageDir: join(dir, name), sourceDir: join(dir, name, "source") };
}

it.each(["podman", "docker"] as const)("gives %s only the files that a rehearsal needs", async (name) => {
  const installation = createPackage(`${name}, a: b`);
  symlinkSync(writeTempFile("secret.md", ""), join(installation.sourceDir, "book/answers/link.md"));
  const standIns = createStandIns({ [name]: {} });
  const image = describeImage(installation, { FIELDBOOK_BASE_IMAGE: "registry.example/node:24" });
  const { terminal, printed } = createTerminal();
  await buildImage({ name, environment: standIns.environment }, image, terminal);
  expect(standIns.listCalls()).toEqual([
    `${name} build --force-rm --tag ${image.tag} --file Containerfile --build-arg BASE=registry.example/node:24 .`,
  ]);
  const context = join(standIns.dir, "context");
  const files = readdirSync(context, { recursive: true, encoding: "utf8" }).filter((file) =>
    statSync(join(context, file)).isFile(),
  );
  expect(files.toSorted()).toEqual(
    ["Containerfile", "lib/a.js", "package.json", ...sources.map((file) => `source/${file}`)].toSorted(),
  );
  expect(printed).toEqual({
    out: "",
    err: expect.stringMatching(/gives\sup\sits\ssystem\scall.*STEP 1\/8.*Built/su) as unknown,
  });
});

it("copies every one of the sandbox's scripts, whatever its language", async () => {
  const context = join(dir, "real-context");
  await writeContext({ ...createPackage("real"), sourceDir }, context, new AbortController().signal);
  const scripts = "packages/rehearse/src/sandbox/scripts";
  expect(readdirSync(join(context, "source", scripts))).toEqual(readdirSync(join(sourceDir, scripts)));
});

it("reports a failed build with the end of its output", async () => {
  const { environment } = createStandIns({ docker: { build: "seq 99; echo 'E: Unable to fetch'; exit 1" } });
  const image = describeImage(createPackage("failing"), {});
  await expect(buildImage({ name: "docker", environment }, image, createTerminal().terminal)).rejects.toThrow(
    /FIELDBOOK_BASE_IMAGE.*exited with 1:\n81\n.*99\nE: Unable to fetch$/su,
  );
});

it("builds an image for each set of an incident's packages, and names them if that fails", async () => {
  const installation = createPackage("own");
  const images = [[], ["g++"], ["g++", "mosquitto"]].map((packages) => describeImage(installation, {}, packages));
  expect(new Set(images.map(({ tag }) => tag)).size).toBe(3);
  const { environment, listCalls } = createStandIns({ docker: { build: "exit 1" } });
  const { terminal, printed } = createTerminal();
  await expect(buildImage({ name: "docker", environment }, images[2]!, terminal)).rejects.toThrow("packages=");
  expect(listCalls()).toEqual([expect.stringMatching(/ --build-arg PACKAGES=g\+\+ mosquitto \.$/u)]);
  expect(printed.err).toContain("with g++, mosquitto");
});

it("gives a package another tag if its code or base image changes", () => {
  const installation = createPackage("upgraded");
  const { tag } = describeImage(installation, {});
  expect(describeImage(createPackage("elsewhere"), {}).tag).toBe(tag);
  expect(describeImage(installation, { FIELDBOOK_BASE_IMAGE: "other" }).tag).not.toBe(tag);
  writeTempFile("upgraded/lib/a.js", "new");
  expect(describeImage(installation, {}).tag).not.toBe(tag);
});

it("gives a clone another tag after any edit that could change its image", () => {
  const inputs = [
    ...sources,
    containerfile,
    "package-lock.json",
    "packages/base/kernel/src/a.ts",
    "tools/package/a.ts",
  ];
  for (const file of inputs) writeTempFile(`clone/${file}`, "");
  const tagAfterEdit = (file: string): string => {
    writeTempFile(`clone/${file}`, "edited");
    return describeImage({ sourceDir: join(dir, "clone"), packageDir: undefined }, {}).tag;
  };
  expect(new Set(inputs.map(tagAfterEdit)).size).toBe(inputs.length);
  expect(new Set([inputs[0]!, ...privateFiles, "packages/base/kernel/src/a.test.ts"].map(tagAfterEdit)).size).toBe(1);
});
