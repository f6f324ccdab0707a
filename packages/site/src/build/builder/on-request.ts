// The builder process for `fieldbook open`, `npm start`, and `npm run dev`. It builds the files that its parent asks for.
// oxlint-disable-next-line import/no-unassigned-import -- It has to run before the other imports.
import "./set-language.ts";
import { bookDir } from "@fieldbook/book/dir";
import { parseAhead } from "@fieldbook/content/parse-ahead";
import { isPackaged } from "@fieldbook/installation";
import { mkdirSync, rmSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import type { ScriptBundle } from "../bundles/bundle-scripts.ts";
import type { SiteBook } from "../data/site-book.ts";
import { hasFiles, takeSnapshot } from "./edition-snapshot.ts";
import type { Snapshot } from "./edition-snapshot.ts";
import { findEdits } from "./find-edits.ts";
import { ModuleReloader } from "./module-reloader.ts";
import type { BuilderMessage, BuilderRequest, FileResult } from "./protocol.ts";
import type { SiteBuild } from "./site-build.ts";
import type { SiteContent } from "./site-content.ts";
import type { SiteEditor } from "./site-editor.ts";

// A preview has a reload script. It builds nothing that isn't requested.
const [, , dir = "", reloadScript] = process.argv;

const repositoryRoot = resolve(import.meta.dirname, "../../../../..");

/** Files that are only read once per process: the book's code, the drills, and the database results. */
const readOnce = /^book\/.*\.ts$|\/(?:drills|databases)\/.*\.(?:yaml|json)$/;

// The package's code can't be edited.
const modules =
  reloadScript === undefined || isPackaged ? undefined : new ModuleReloader(new URL("../../", import.meta.url));
// The package ships its chapters already parsed.
const parser = isPackaged ? undefined : parseAhead(bookDir);
const inFlight = new Set<Promise<unknown>>();
let scripts: ScriptBundle | undefined;
let book: SiteBook | undefined;
let content: SiteContent | undefined;
let build: Promise<SiteBuild> | undefined;
/** A previewed edition, as it was before `book` was read or last edited. */
let snapshot: Snapshot | undefined;
/** It belongs to the current build. */
let editor: SiteEditor | undefined;
let edits = Promise.resolve();
let trees: ReadonlyMap<string, string> | undefined;
let hasCodeError = false;

const send = (message: BuilderMessage): void => void process.send!(message);

/** The imports are dynamic so that a syntax error is shown in the page, and the scripts are bundled while the book loads. */
async function openBuild(): Promise<SiteBuild> {
  [hasCodeError, editor] = [false, undefined];
  const { bundlePageScripts } = await import("../bundles/bundle-scripts.ts");
  const loadContent = async (): Promise<SiteContent> => {
    const { prepareContent, readBookForBuild } = await import("./site-content.ts");
    if (book === undefined) {
      trees ??= (await import("./stored-trees.ts")).cacheTrees(parser?.find);
      const edition = reloadScript === undefined ? undefined : process.env["FIELDBOOK_EDITION"];
      snapshot = edition ? takeSnapshot((await import("@fieldbook/content")).listChainDirs(edition)) : undefined;
      book = await readBookForBuild();
      // A page that was added during the read, and is deleted later, would be in neither of the next edit's snapshots.
      if (snapshot !== undefined && !hasFiles(snapshot, book.edition?.records?.values() ?? [])) snapshot = undefined;
      parser?.stop();
      const { formatWarning } = await import("@fieldbook/content");
      const { formatNotices } = await import("@fieldbook/content/browser");
      process.stderr.write(formatNotices(book.edition));
      for (const warning of book.edition?.warnings ?? []) process.stderr.write(`${formatWarning(warning)}\n`);
    }
    return prepareContent(book);
  };
  const loading = [
    (async () => (scripts ??= await bundlePageScripts()))(),
    (async () => (content ??= await loadContent()))(),
  ] as const;
  // If one fails, the other must not store its result after a later edit.
  await Promise.allSettled(loading);
  const [bundle, text] = await Promise.all(loading);
  const [{ SiteBuild }, { listJobs }] = await Promise.all([import("./site-build.ts"), import("./site-jobs.ts")]);
  rmSync(dir, { recursive: true, force: true });
  mkdirSync(dir, { recursive: true });
  return new SiteBuild(dir, listJobs({ dir, content: text, scripts: bundle, reloadScript }));
}

async function describeError(error: unknown): Promise<string> {
  const { isUserError } = await import("@fieldbook/kernel");
  if (isUserError(error)) return error.message;
  hasCodeError = true;
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}

async function buildFile(path: string): Promise<boolean> {
  const opening = edits.then(() => (build ??= openBuild()));
  const urgent = opening.then((site) => (site.isLast(path) ? undefined : site.buildFile(path)));
  inFlight.add(urgent);
  const exists = await urgent.finally(() => inFlight.delete(urgent));
  return exists ?? background!.then(async () => (await opening).buildFile(path));
}

async function buildEverything(): Promise<void> {
  await (
    await (build ??= openBuild())
  ).buildAll(async () => {
    while (inFlight.size > 0) await Promise.allSettled(inFlight);
  });
}

/** Updates the files that have been built, if only ordinary pages were edited. Returns whether that was enough. */
async function applyEdits(): Promise<boolean> {
  if (snapshot === undefined || build === undefined || content === undefined || scripts === undefined) return false;
  const current = takeSnapshot(snapshot.map((edition) => edition.dir));
  const found = current && findEdits(snapshot, current);
  if (found === undefined) return false;
  const [site, { SiteEditor }, { prepareContent }, { listJobs }] = await Promise.all([
    build,
    import("./site-editor.ts"),
    import("./site-content.ts"),
    import("./site-jobs.ts"),
  ]);
  const assets = { scripts, reloadScript };
  editor ??= new SiteEditor(content, assets);
  const update = await editor.apply(dir, found);
  if (update === undefined) return false;
  for (const warning of update.warnings) process.stderr.write(`${warning}\n`);
  const edited = prepareContent(editor.book, content);
  [snapshot, book, content] = [current, edited.book, edited];
  site.followEdit(() => listJobs({ dir, content: edited, ...assets }), update);
  return true;
}

async function followEdit(file: string): Promise<void> {
  // An edition's scripts and stylesheets aren't the site's code, but they can be part of a runbook's test.
  if (book?.edition?.edition.chain.some((editionDir) => file.startsWith(join(editionDir, "pages", "/"))) !== true)
    return invalidate(file);
  const isApplied = await applyEdits().catch((error: unknown) => {
    process.stderr.write(`Reading every page again, because the edit couldn't be applied: ${String(error)}\n`);
    return false;
  });
  if (!isApplied) [build, content, book] = [undefined, undefined, undefined];
}

/** Discards as little as possible, because loading the book takes much longer than rendering a page. */
function invalidate(file: string): void {
  const path = relative(repositoryRoot, file);
  const isCode = file.endsWith(".ts");
  // A failed import may have been missing this file.
  const isLoaded = modules?.hasLoaded(file) === true || (isCode && hasCodeError);
  if (readOnce.test(path) || (isLoaded && modules?.reload(file) !== true)) process.exit(0);
  build = undefined;
  if (file.endsWith(".css")) return;
  if (!isCode || isLoaded) content = undefined;
  if (isCode && (!path.includes("/src/build/") || path.includes("/build/bundles/"))) scripts = undefined;
  if (isCode ? path.includes("/build/data/") : !path.startsWith("docs/")) book = undefined;
}

/** Applies an edit once the requests before it are done, so that they can't store stale results. */
function queueEdit(file: string): void {
  edits = Promise.allSettled([edits, ...inFlight]).then(() => followEdit(file));
}

async function respond(id: number, path: string): Promise<void> {
  const result: FileResult = await buildFile(path).then(
    (exists) => ({ exists }),
    async (error: unknown) => ({ error: await describeError(error) }),
  );
  send({ id, result });
}

process.on("message", (request: BuilderRequest) =>
  "changed" in request ? queueEdit(request.changed) : void respond(request.id, request.path),
);
process.on("disconnect", () => process.exit(0));
// The server decides whether a hangup stops it.
process.on("SIGHUP", () => {});
// Ctrl-C reaches the whole process group. The parent stops this process once it has closed the server.
process.on("SIGINT", () => {});

const background = reloadScript === undefined ? buildEverything() : undefined;
void background?.then(
  () => send({ finished: true }),
  async (error: unknown) => send({ finished: true, error: await describeError(error) }),
);
