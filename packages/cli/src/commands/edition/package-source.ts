import { packageDir, sourceDir } from "@fieldbook/installation";
import { queryGit } from "@fieldbook/processes/git";
import { existsSync, readFileSync } from "node:fs";
import { join, resolve, sep } from "node:path";
import { pathToFileURL } from "node:url";
import { UserError } from "../../terminal.ts";

/** Where an edition gets Fieldbook. It's never a name on npm, which isn't ours. */
export type PackageSource = { readonly tarball: string } | { readonly url: string } | { readonly installedDir: string };

/** The URLs that npm clones even without `git+`: a repository's page on a host that it knows. */
const hostedRepositories = [
  /^(?:www\.)?github\.com\/[^/]+\/[^/]+(?:\/?$|\/tree\/)/,
  /^(?:www\.)?gitlab\.com\/(?!.*(?:\/-\/|\/archive\.tar\.gz))[^/]+\/[^/]/,
  /^(?:www\.)?bitbucket\.org\/[^/]+\/[^/]+(?!.*\/get\/)(?:\/|$)/,
  /^git\.sr\.ht\/[^/]+\/[^/]+(?!\/archive\/)(?:\/|$)/,
];

/**
 * Marks a repository's HTTP URL with `git+`, so that any URL that still starts with `http` is a tarball. Without the
 * prefix, npm would download https://git.example/fieldbook.git as one.
 */
function markGitUrl(url: string): string {
  const address = /^https?:\/\/([^?#]*)/.exec(url)?.[1];
  if (address === undefined) return url;
  return address.endsWith(".git") || hostedRepositories.some((pattern) => pattern.test(address)) ? `git+${url}` : url;
}

/** Returns `undefined` for a version, a name, a directory, or a tarball that's gone. */
function parseSource(spec: string, dir: string): PackageSource | undefined {
  if (/^(?:git(?:\+\w+)?:\/\/|https?:\/\/|(?:github|gitlab|bitbucket):)/.test(spec)) {
    // The edition gets committed, so a token must not end up in it.
    return { url: markGitUrl(spec.replace(/^((?:git\+)?https?:\/\/)[^/]*@/, "$1")) };
  }
  const tarball = resolve(dir, spec.replace(/^file:/, ""));
  return /\.(?:tgz|tar\.gz)$/.test(tarball) && existsSync(tarball) ? { tarball } : undefined;
}

export function parsePackageOption(spec: string): PackageSource {
  // A Git host shows its SSH URL as git@host:path.
  const source = parseSource(spec.replace(/^git@[^/:]+:/, "git+ssh://$&"), ".");
  if (source !== undefined) return source;
  throw new UserError(
    `--package takes an existing .tgz file, or a URL such as git+https://git.example/fieldbook.git; got "${spec}".`,
  );
}

type Manifest = Partial<Record<"dependencies" | "devDependencies", { readonly fieldbook?: string }>>;

interface Lock {
  readonly packages?: Readonly<Record<string, { readonly resolved?: string }>>;
}

const readJson = <Shape>(file: string): Shape | undefined =>
  existsSync(file) ? (JSON.parse(readFileSync(file, "utf8").trim()) as Shape) : undefined;

/** Reads where the project that holds an installed package got it. */
export function findInstalledSource(installedDir: string): PackageSource | undefined {
  const project = installedDir.split(`${sep}node_modules${sep}`)[0] || sep;
  const manifest = readJson<Manifest>(join(project, "package.json"));
  const locked = readJson<Lock>(join(project, "node_modules", ".package-lock.json"))?.packages?.[
    "node_modules/fieldbook"
  ]?.resolved;
  // npm's record has the exact commit, and also covers workspaces and --no-save.
  const spec = /^(?:git|file:)/.test(locked ?? "")
    ? locked
    : (manifest?.dependencies?.fieldbook ?? manifest?.devDependencies?.fieldbook);
  return spec === undefined ? undefined : parseSource(spec, project);
}

/** Returns a clone's commit at its origin, or in the clone itself if the origin doesn't have it. */
export function findCloneSource(clone: string): PackageSource | undefined {
  const git = (...args: string[]): string => queryGit(clone, ...args)?.trim() ?? "";
  const commit = existsSync(join(clone, ".git")) ? git("rev-parse", "HEAD") : "";
  if (commit === "") return undefined;
  const isPushed = git("branch", "--remotes", "--contains", commit, "--list", "origin/*") !== "";
  const remote = (isPushed ? git("remote", "get-url", "origin") : clone).replace(/^[^/]+:(?!\/\/)/, "ssh://$&");
  const url = remote.includes("://") ? remote : pathToFileURL(resolve(clone, remote)).href;
  return parseSource(`${url.startsWith("git:") ? "" : "git+"}${url}#${commit}`, clone);
}

/** Finds where the running Fieldbook came from. If that's unknown, as after a global install, uses the installed files. */
export function findPackageSource(): PackageSource | undefined {
  if (packageDir === undefined) return findCloneSource(sourceDir);
  // npm can't pack an install from Git, whose built files are in a subdirectory with no package.json.
  const canPack = existsSync(join(packageDir, "package.json"));
  return findInstalledSource(packageDir) ?? (canPack ? { installedDir: packageDir } : undefined);
}
