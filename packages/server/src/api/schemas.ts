import {
  decisionOutcomes,
  lenses,
  maxAnchorLength,
  maxBodyLength,
  maxReasonLength,
  maxRunLength,
  maxTitleLength,
  threadKinds,
  threadStates,
} from "@fieldbook/content/discussion";
import * as v from "valibot";

/* The API's request and response schemas. */

const id = v.pipe(v.string(), v.regex(/^[0-9a-f-]{36}$/, "expected a UUID"));
export const threadParams = v.object({ thread: id });
export const postParams = v.object({ post: id });

const kind = v.picklist(threadKinds, `expected one of ${threadKinds.join(", ")}`);
const state = v.picklist(threadStates, `expected one of ${threadStates.join(", ")}`);
const outcome = v.optional(v.picklist(decisionOutcomes, `expected one of ${decisionOutcomes.join(", ")}`));
const lens = v.picklist(lenses, `expected one of ${lenses.join(", ")}`);
/** For example, "operate/queues". Empty for threads about the whole handbook. */
const chapterSchema = v.pipe(
  v.string("expected a chapter ID"),
  v.maxLength(200),
  v.regex(/^$|^[a-z0-9-]+(?:\/[a-z0-9-]+)*$/, 'expected a chapter ID, such as "operate/queues"'),
);
const title = v.pipe(
  v.string("expected a string"),
  v.maxLength(maxTitleLength, `must be at most ${maxTitleLength} characters`),
);
const body = v.pipe(
  v.string("expected Markdown"),
  v.maxLength(maxBodyLength, `must be at most ${maxBodyLength} characters`),
  v.regex(/\S/, "must not be empty"),
  // PostgreSQL can't store NUL in text.
  v.regex(/^[^\0]*$/, "NUL characters aren't allowed"),
);
const boundedJson = (maxLength: number): v.GenericSchema =>
  v.pipe(
    v.unknown(),
    v.check(
      (value) => (JSON.stringify(value) ?? "").length <= maxLength,
      `must be at most ${maxLength} characters of JSON`,
    ),
  );

/** A W3C Web Annotation target. Its contents are validated later, against the chapter. */
const anchor = v.pipe(
  v.looseObject({}, "expected the target of a W3C Web Annotation"),
  v.check(
    (value) => JSON.stringify(value).length <= maxAnchorLength,
    `must be at most ${maxAnchorLength} characters of JSON`,
  ),
);

const number = v.pipe(v.number(), v.integer(), v.minValue(0));
const person = v.strictObject({ id: v.string(), name: v.string(), handle: v.string() });

export const threadResponse = v.strictObject({
  id,
  kind,
  state,
  outcome,
  option: v.optional(v.string()),
  chapter: v.string(),
  lens: v.nullable(v.string()),
  title: v.nullable(v.string()),
  anchor: v.unknown(),
  run: v.unknown(),
  author: person,
  createdAt: number,
  activeAt: number,
  version: number,
  postCount: number,
});
export const postResponse = v.strictObject({
  id,
  threadId: id,
  author: person,
  body: v.string(),
  html: v.string(),
  reached: v.array(v.string()),
  createdAt: number,
  editedAt: v.nullable(number),
  deletedAt: v.nullable(number),
  version: number,
});
const eventResponse = v.strictObject({ id, person, state, outcome, reason: v.string(), at: number });

export const listQuery = v.strictObject({
  kind: v.optional(kind),
  state: v.optional(state),
  lens: v.optional(lens),
  chapter: v.optional(chapterSchema),
  text: v.optional(v.pipe(v.string(), v.maxLength(200, "must be at most 200 characters"))),
  after: v.optional(v.pipe(v.string(), v.maxLength(80))),
  size: v.optional(
    v.pipe(v.string(), v.regex(/^(?:[1-9]\d?|1\d\d|200)$/, "expected an integer from 1 to 200"), v.transform(Number)),
  ),
});
export const listResponse = v.strictObject({
  threads: v.array(threadResponse),
  counts: v.strictObject({ open: number, resolved: number }),
  next: v.optional(v.string()),
});
const offset = v.pipe(v.number("expected a number"), v.integer("expected an integer"), v.minValue(0));
const name = v.pipe(v.string("expected a string"), v.nonEmpty("must not be empty"), v.maxLength(200));
const selection = v.variant(
  "kind",
  [
    v.strictObject({
      kind: v.literal("text"),
      block: name,
      start: offset,
      end: offset,
      exact: v.optional(v.pipe(v.string("expected a string"), v.maxLength(20_000))),
    }),
    v.strictObject({
      kind: v.literal("letters"),
      block: name,
      start: offset,
      end: offset,
      exact: v.pipe(v.string("expected a string"), v.maxLength(20_000)),
    }),
    v.strictObject({ kind: v.literal("block"), block: name }),
    v.strictObject({ kind: v.literal("claim"), claim: name, figure: v.exactOptional(name) }),
  ],
  'expected the kind "text", "letters", "block", or "claim"',
);
export const quoteBody = v.strictObject({ chapter: name, selection });
export const quoteResponse = v.strictObject({ quote: v.nullable(v.string()) });
export const newThreadBody = v.strictObject({
  kind,
  chapter: v.optional(chapterSchema, ""),
  lens: v.optional(v.nullable(lens)),
  title: v.optional(v.nullable(title)),
  anchor: v.optional(v.nullable(anchor)),
  /** The user's selection, as an alternative to an anchor. */
  selection: v.optional(selection),
  run: v.optional(boundedJson(maxRunLength)),
  body,
});
const location = v.strictObject({
  state: v.picklist(["exact", "moved", "edited", "earlier text", "none"]),
  chapter: v.string(),
  block: v.nullable(v.string()),
  start: v.nullable(number),
  end: v.nullable(number),
  letters: v.nullable(v.strictObject({ start: number, end: number })),
  claim: v.nullable(v.string()),
  figure: v.nullable(v.string()),
  oldText: v.nullable(v.string()),
  diff: v.array(v.strictObject({ kind: v.picklist(["same", "removed", "added"]), text: v.string() })),
  changes: v.array(v.picklist(["number", "negation"])),
  confirmed: v.boolean(),
  likest: v.nullable(v.strictObject({ chapter: v.string(), block: v.string() })),
  mayConfirm: v.boolean(),
});
const dispute = v.strictObject({
  claim: v.nullable(v.string()),
  system: v.nullable(v.string()),
  threadId: id,
  since: number,
  message: v.string(),
  reproduced: v.boolean(),
  engine: v.string(),
});
export const fullThreadResponse = v.strictObject({
  thread: threadResponse,
  posts: v.array(postResponse),
  events: v.array(eventResponse),
  /** Whether the current user can resolve or reopen the thread. */
  maySettle: v.boolean(),
  /** The result of the latest replay. Null unless the thread is a counterexample. */
  counterexample: v.nullable(dispute),
});
export const locatedThreadsQuery = v.strictObject({ chapter: chapterSchema });
const locatedThread = v.strictObject({ thread: threadResponse, place: location });
export const unconfirmedThreadsResponse = v.strictObject({ threads: v.array(locatedThread) });
export const locatedThreadsResponse = v.strictObject({
  /** The revision the locations refer to. Null if the site was built without its text. */
  revision: v.nullable(v.string()),
  actor: v.nullable(v.strictObject({ id: v.string(), name: v.string(), role: v.string(), mayPost: v.boolean() })),
  /** The current user's unread notifications plus their `/asked-threads`. */
  news: number,
  threads: v.array(locatedThread),
  disputes: v.array(dispute),
});
export const confirmLocationResponse = locatedThread;
export const confirmLocationBody = v.strictObject({ confirm: v.boolean("expected true or false") });
export const disputesResponse = v.strictObject({ disputes: v.array(dispute) });
export const threadChangeBody = v.strictObject({
  kind: v.optional(kind),
  lens: v.optional(v.nullable(lens)),
  title: v.optional(v.nullable(title)),
  state: v.optional(state),
  outcome,
  reason: v.optional(v.pipe(v.string(), v.maxLength(maxReasonLength, `must be at most ${maxReasonLength} characters`))),
});
export const postBody = v.strictObject({ body });
export const versionsResponse = v.strictObject({
  versions: v.array(v.strictObject({ version: number, body: v.string(), replacedAt: number })),
});
export const subscriptionBody = v.strictObject({ active: v.boolean("expected true or false") });
export const deletedResponse = v.strictObject({ deleted: v.string() });
export const namesResponse = v.strictObject({ people: v.array(person) });
export const notificationsResponse = v.strictObject({
  notifications: v.array(
    v.strictObject({
      id,
      threadId: id,
      postId: v.nullable(id),
      reason: v.picklist(["mention", "reply", "state"]),
      createdAt: number,
      readAt: v.nullable(number),
    }),
  ),
});
export const readBody = v.strictObject({ upTo: id });
