import { serveStatic } from "@hono/node-server/serve-static";
import { Hono } from "hono";
import type { Context, Env, MiddlewareHandler } from "hono";
import { addHeaders } from "./add-headers.ts";
import { chooseEncoding } from "./content-encoding.ts";
import { matchesEntityTag } from "./entity-tags.ts";
import { getUserAdditions } from "./header/user-additions.ts";
import { buildFramedHeaders, securityHeaders } from "./security-headers.ts";
import { getContentType, SiteFiles } from "./site-files.ts";
import type { Additions, SiteFile } from "./site-files.ts";

/** These files have content hashes in their names, so they never change. */
const hashedFilesPrefix = "/_astro/";

/** Single-claim pages, which allowlisted sites can embed. */
const claimPagesPrefix = "/c/";

const cacheForever = "public, max-age=31536000, immutable";

/** Cached but always revalidated, which usually returns 304. */
const cacheAndRevalidate = "no-cache";

/** The built site's files, without the routes that are mounted in front of them. */
export interface StaticSite {
  has(context: Context): boolean;
  send(context: Context): Promise<Response>;
}

export interface AppOptions {
  /** Creates middleware that runs before the discussion's routes, and can send a file without them. */
  readonly createBypass?: (site: StaticSite) => MiddlewareHandler;
  /** The handbook's public URL, without a trailing slash. */
  readonly publicUrl?: string;
  /** Sites that can embed claims. Default: none. */
  readonly framedBy?: readonly string[];
}

/**
 * Creates the HTTP application without opening a socket.
 *
 * @param dir The built site.
 * @param discussion The discussion's routes.
 * @param middleware Middleware that runs for every request.
 * @param additions Returns dynamic content to insert into static pages.
 * @example
 * const response = await createApp("packages/site/dist").request("/");
 */
export function createApp(
  dir: string,
  discussion?: Hono,
  middleware?: MiddlewareHandler,
  additions?: () => Promise<Additions | undefined>,
  { publicUrl, framedBy = [], createBypass }: AppOptions = {},
): Hono {
  const files = new SiteFiles(dir);
  const app = new Hono();
  const claimHeaders = framedBy.length === 0 ? securityHeaders : buildFramedHeaders(framedBy);

  if (middleware !== undefined) app.use(middleware);
  app.use(async (context, next) => {
    await next();
    // The 404 page has the site's header, and buttons that change saved work.
    const isClaimPage = context.req.path.startsWith(claimPagesPrefix) && context.res.status !== 404;
    addHeaders(context, isClaimPage ? claimHeaders : securityHeaders);
  });

  // None of our URLs contain NUL, and PostgreSQL can't store it.
  app.use(async (context, next) => {
    const nulIndex = context.req.url.indexOf("%00");
    if (nulIndex < 0) return next();
    const queryIndex = context.req.url.indexOf("?");
    return queryIndex < 0 || nulIndex < queryIndex
      ? context.text("Page not found.\n", 404)
      : context.text("NUL characters aren't allowed in a URL.\n", 400);
  });

  const sendFile = async (context: Context<Env, string>): Promise<Response> => {
    const { pathname, search } = new URL(context.req.url);
    // The site can be replaced during any `await`, so there's none between finding a file and opening it.
    const pageAdditions = await additions?.();
    const match = files.find(pathname);
    if (match === undefined) return sendNotFound(context, files);
    if ("dir" in match) return context.redirect(`${match.dir}${search}`, 308);
    context.header("Cache-Control", pathname.startsWith(hashedFilesPrefix) ? cacheForever : cacheAndRevalidate);
    // Claim pages set their own canonical URL, because some are also served at an old URL.
    if (publicUrl !== undefined && pathname.endsWith("/") && !pathname.startsWith(claimPagesPrefix))
      context.header("Link", `<${publicUrl}${pathname}>; rel="canonical"`);
    return isVideo(match.file) ? sendVideo(context, match.file) : send(context, files, match.file, 200, pageAdditions);
  };
  const has = (context: Context): boolean => files.find(new URL(context.req.url).pathname) !== undefined;

  if (createBypass !== undefined) app.use(createBypass({ has, send: sendFile }));
  if (discussion !== undefined) app.route("/", discussion);
  app.get("*", sendFile);
  app.all("*", (context) => context.text("Only GET and HEAD are supported here.\n", 405, { Allow: "GET, HEAD" }));
  return app;
}

async function send(
  context: Context,
  files: SiteFiles,
  file: SiteFile,
  status: 200 | 404,
  additions?: Additions,
): Promise<Response> {
  const accepted = chooseEncoding(context.req.header("Accept-Encoding"));
  const representation = await files.read(file, accepted, additions, getUserAdditions(context));
  const { content, contentType, encoding, varies, entityTag } = representation;
  context.header("ETag", entityTag);
  if (varies) context.header("Vary", "Accept-Encoding");
  if (status === 200 && matchesEntityTag(context.req.header("If-None-Match"), entityTag))
    return context.body(null, 304);
  context.header("Content-Type", contentType);
  if (encoding !== "identity") context.header("Content-Encoding", encoding);
  return context.body(content, status);
}

const isVideo = ({ path }: SiteFile): boolean => getContentType(path).startsWith("video/");

/** Streams a video, with the range requests that Safari needs to play it, and every browser needs to seek. */
async function sendVideo(context: Context<Env, string>, { path }: SiteFile): Promise<Response> {
  return (await serveStatic({ path })(context, async () => {})) ?? context.text("Page not found.\n", 404);
}

async function sendNotFound(context: Context, files: SiteFiles): Promise<Response> {
  context.header("Cache-Control", "no-store");
  const match = files.find("/404.html");
  if (match === undefined || "dir" in match) return context.text("Page not found.\n", 404);
  return send(context, files, match.file, 404);
}
