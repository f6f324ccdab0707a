import { describeState } from "@fieldbook/content/discussion";
import type { Context } from "hono";
import { createHash } from "node:crypto";
import type { Actor } from "../../accounts/actor.ts";
import { matchesEntityTag } from "../../entity-tags.ts";
import type { CachedThread } from "../thread-cache.ts";
import { markup } from "./html.ts";
import type { Html } from "./html.ts";
import { renderEventItems, renderThreadTools } from "./thread-templates.ts";

export interface ThreadFragment {
  readonly cached: CachedThread;
  /** The thread's location in the current text. */
  readonly note: Html;
  readonly posts: Uint8Array;
  /** Each suggestion's Accept form or status. */
  readonly edits: Html;
  readonly actor: Actor | undefined;
}

/**
 * Sends a thread for display inside its chapter. The note, posts, and tools are separate elements, so the page can
 * replace only what changed. Supports `If-None-Match`.
 */
export function sendFragment(context: Context, { cached, note, posts, edits, actor }: ThreadFragment): Response {
  const { thread, events } = cached;
  const fragment = Buffer.concat([
    Buffer.from(markup`<div>${note}</div><div data-state="${describeState(thread)}">`.text),
    posts,
    Buffer.from(markup`${renderEventItems(events)}</div><div>${edits}${renderThreadTools(thread, actor)}</div>`.text),
  ]);
  const tag = `"${createHash("sha256").update(fragment).digest("base64url").slice(0, 22)}"`;
  context.header("Cache-Control", "no-store");
  context.header("ETag", tag);
  if (matchesEntityTag(context.req.header("If-None-Match"), tag)) return context.body(null, 304);
  return context.body(fragment, 200, { "Content-Type": "text/html; charset=UTF-8" });
}
