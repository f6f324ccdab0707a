import type { ChapterThreads, SignedReview } from "@fieldbook/content/discussion";
import { make, makeButton } from "../../shared/dom.ts";
import { findAnswerId } from "./answer-scope.ts";
import { listReviews, signReview } from "./api.ts";
import { createTextForm } from "./text-form.ts";
import { formatDate, resetsClock, showReviews } from "./review-status.ts";

const renderReviewItem = (review: SignedReview): HTMLElement =>
  make(
    "li",
    {},
    make("strong", { dir: "auto" }, review.name),
    ", ",
    make("time", { datetime: formatDate(review.signedAt) }, formatDate(review.signedAt)),
    resetsClock(review) ? ": " : " (didn’t change the due date): ",
    make("span", { dir: "auto" }, review.checked),
  );

export const getPageKind = (id: string): string => (id.startsWith("pages/") ? "page" : "chapter");

/**
 * Shows a chapter's signed reviews and the form for signing one.
 *
 * @param onSigned Reloads the threads, because a review starts one or resolves one.
 */
export function makeReviews(
  chapter: string,
  actor: ChapterThreads["actor"],
  onSigned: () => Promise<void>,
): HTMLElement {
  const list = make("ul", { class: "reviews-list" });
  const container = make("div");
  const status = make("p", { role: "status" });
  const section = make(
    "section",
    { "aria-labelledby": "reviews-title" },
    make("h2", { id: "reviews-title" }, "Reviews"),
    list,
    container,
    status,
  );
  let mayResetClock = false;
  const show = async (): Promise<void> => {
    const { reviews, ...reader } = await listReviews(chapter);
    mayResetClock = reader.mayResetClock !== false;
    if (reviews.length > 0) section.closest("details")?.setAttribute("open", "");
    showReviews(reviews, chapter);
    const emptyMessage = make("li", {}, "No one has signed a review yet.");
    list.replaceChildren(...(reviews.length === 0 ? [emptyMessage] : reviews.map(renderReviewItem)));
  };
  const loaded = show().catch(() =>
    list.replaceChildren(make("li", {}, "The reviews didn’t load. Reload to try again.")),
  );
  // A review covers the whole chapter, so it can't be signed below one answer.
  if (actor?.mayPost !== true || findAnswerId() !== undefined) return section;
  const start = makeButton(`Review this ${getPageKind(chapter)}`, () => {
    status.textContent = "";
    const form = createReviewForm(chapter, actor, mayResetClock, {
      onSent: async (review) => {
        container.replaceChildren(start);
        await onSigned();
        status.textContent = resetsClock(review)
          ? "Signed. The due date has been reset."
          : "Signed. The due date hasn’t changed. We notified the owner, or the editors if there’s no owner.";
        await show();
        start.focus();
      },
      onCancel: () => {
        container.replaceChildren(start);
        start.focus();
      },
    });
    container.replaceChildren(form);
    form.querySelector<HTMLElement>("input, textarea")?.focus();
  });
  // The form says what the review will do, which comes with the list.
  void loaded.then(() => container.append(start));
  return section;
}

interface FormCallbacks {
  readonly onSent: (review: SignedReview) => Promise<void>;
  readonly onCancel: () => void;
}

function createReviewForm(
  chapter: string,
  actor: NonNullable<ChapterThreads["actor"]>,
  mayResetClock: boolean,
  callbacks: FormCallbacks,
): HTMLFormElement {
  // In local mode, there's no account to take a name from.
  const isLocal = actor.id === "local";
  const name = make("input", { id: "review-name", type: "text", maxlength: 200, autocomplete: "name" });
  const signer = isLocal
    ? make("div", { class: "thread-row" }, make("label", { for: "review-name" }, "Your name"), name)
    : make("p", { class: "thread-muted" }, `You’re signing as ${actor.name}.`);
  const kind = getPageKind(chapter);
  const note = mayResetClock
    ? `Signing marks this ${kind} as reviewed by you today, and resets its due date. If something’s wrong, start a thread instead.`
    : `Only this ${kind}’s owner or an editor can reset its due date. Your review will be listed here and sent to the owner, or to the editors if there’s no owner.`;
  return createTextForm({
    draftKey: "review",
    label: "What did you check?",
    submit: "Sign the review",
    before: [signer, make("p", { class: "thread-muted" }, note)],
    onCancel: callbacks.onCancel,
    send: async (checked, key) => signReview({ chapter, checked, name: isLocal ? name.value : undefined }, key),
    onSent: callbacks.onSent,
  });
}
