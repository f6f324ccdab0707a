import { quoteOf } from "@fieldbook/content/anchors";
import { trimBlankLines } from "@fieldbook/content/discussion";
import type { SuggestionCheck } from "@fieldbook/content/discussion";
import * as v from "valibot";
import { route } from "../api/route.ts";
import type { Route } from "../api/route.ts";
import * as schemas from "../api/schemas.ts";
import { readThread } from "../threads/read-threads.ts";
import type { Subjects } from "../threads/submit-thread.ts";
import { findQuote } from "../threads/suggestions.ts";
import { createMissingTextError, ThreadError } from "../threads/thread-error.ts";
import { locateAnchor, locateThread } from "./quote-location.ts";

const checkBody = v.strictObject({
  ...v.partial(schemas.quoteBody).entries,
  ...v.partial(schemas.threadParams).entries,
  suggestion: v.optional(v.pipe(v.string("expected a string"), v.maxLength(20_000))),
});

const checkResponse = v.strictObject({
  draft: v.string(),
  verdict: v.picklist(["applies", "fails", "unknown"]),
  problem: v.nullable(v.string()),
});

const createUnknownVerdict = (quote: string): SuggestionCheck => ({ draft: quote, verdict: "unknown", problem: null });

export const checkSuggestionRoute = ({ resolver, planner }: Subjects): Route =>
  route({
    name: "checkSuggestion",
    method: "POST",
    path: "/suggestion-check",
    summary:
      "Checks whether a suggestion for a selection or a thread could be applied to the edition. It stores nothing",
    needs: "contributor",
    body: checkBody,
    status: 200,
    response: checkResponse,
    handle: async ({ store, body: { chapter, selection, thread: threadId, suggestion } }) => {
      if (resolver === undefined) throw createMissingTextError();
      const findSubject = async () => {
        if (threadId !== undefined && selection === undefined) {
          const thread = await readThread(store.db, threadId);
          return { quote: findQuote(thread.anchor), location: await locateThread(store, resolver.text, thread) };
        }
        if (threadId !== undefined || chapter === undefined || selection === undefined)
          throw new ThreadError("invalid", "Send either a thread, or a chapter and a selection.", "selection");
        const anchor = resolver.createAnchor(chapter, selection);
        return { quote: quoteOf(anchor)?.exact, location: locateAnchor(resolver.text, anchor) };
      };
      const { quote = "", location } = await findSubject();
      return {
        status: 200,
        body:
          (await planner?.check(location, quote, suggestion && trimBlankLines(suggestion))) ??
          createUnknownVerdict(quote),
      };
    },
  });
