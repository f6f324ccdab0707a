import type { Store } from "../data/store.ts";
import { page, readForm } from "../threads/pages/page.ts";
import type { PageOptions } from "../threads/pages/page.ts";
import { requireActor } from "../threads/permissions.ts";
import type { Subjects } from "../threads/submit-thread.ts";
import { acceptEdit } from "./thread-edits.ts";

/** Handles the Accept button. The API has no such route, because its callers use tokens. */
export const acceptRoute = (options: PageOptions & { readonly store: Store; readonly subjects: Subjects }) =>
  page(
    options,
    async ({ context, actor }) => {
      const threadId = context.req.param("thread") ?? "";
      const { post: postId = "", diff: diffHash = "" } = await readForm(context);
      await acceptEdit(options.store, options.subjects, requireActor(actor), { threadId, postId, diffHash });
      return context.redirect(`/threads/${threadId}/`, 303);
    },
    "editor",
  );
