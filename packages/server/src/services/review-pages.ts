import { startOfDay, formatDate } from "@fieldbook/assess";
import type { ItemResult } from "@fieldbook/assess";
import { localUser } from "../accounts/actor.ts";
import type { Actor } from "../accounts/actor.ts";
import { markup } from "../threads/pages/html.ts";
import type { Html } from "../threads/pages/html.ts";
import { formatTime, renderAuthorField, renderKeyField } from "../threads/pages/templates.ts";
import type { SubmittedValues } from "../threads/pages/templates.ts";
import { maxLinkLength, maxNoteLength, validateItem } from "./validate-review.ts";
import { getServiceUrl } from "./service-pages.ts";
import type { ReviewedItem, ServiceReview } from "./service-reviews.ts";
import { formatReason } from "./service-summary.ts";
import type { ServiceSummary } from "./service-summary.ts";

const results = [
  ["", "No change"],
  ["passed", "Passed"],
  ["failed", "Failed"],
  ["waived", "Waived"],
] as const;

const isResult = (text: string | undefined): text is ReviewedItem["result"] =>
  text === "passed" || text === "failed" || text === "waived";

/** Returns the form's items that have a result. Fields are named after the item, as in "result.backup-was-restored". */
export const readItems = (submitted: SubmittedValues, findings: readonly ItemResult[]): readonly ReviewedItem[] =>
  findings.flatMap(({ item: { id } }) => {
    const result = submitted[`result.${id}`];
    if (!isResult(result)) return [];
    return [
      {
        item: id,
        result,
        note: submitted[`note.${id}`],
        link: submitted[`link.${id}`],
        until: submitted[`until.${id}`],
      },
    ];
  });

export interface ReviewForm {
  readonly summary: ServiceSummary;
  readonly actor: Actor;
  readonly now: number;
  /** Submitted values to redisplay after an error. */
  readonly submitted?: SubmittedValues;
  /** An error that applies to the whole form. */
  readonly formError?: string;
}

/** The review form, with items that need attention first. */
export function renderReviewPage({ summary, actor, now, submitted = {}, formError }: ReviewForm): Html {
  const urgent = [...summary.missing, ...summary.endsSoon];
  const lines = [...urgent, ...summary.findings.filter((finding) => !urgent.includes(finding))];
  return markup`<h1>Review of ${summary.service}</h1>
    <p>Go through the list item by item. Items left as “No change” keep their current result.</p>
    ${formError !== undefined && markup`<p class="threads-error" role="alert">${formError}</p>`}
    <form class="threads-form" method="post" action="${getServiceUrl(summary.service)}review/" data-keep-draft>
      <p class="threads-created" data-draft-note hidden>These are the answers that you entered earlier and didn't sign. Check that they're still true.</p>
      ${renderKeyField(submitted)}${renderAuthorField(actor)}
      <ol class="review-lines">${lines.map((finding) => renderItemField(finding, now, submitted))}</ol>
      ${
        actor.id === localUser.id
          ? markup`<label>Your name<input name="name" required maxlength="200" autocomplete="name" value="${submitted["name"]}" /></label>`
          : markup`<p>You're signing as ${actor.name}.</p>`
      }
      <button>Sign the review</button>
    </form>`;
}

function renderItemField(finding: ItemResult, now: number, submitted: SubmittedValues): Html {
  const { item, result } = finding;
  const selected = submitted[`result.${item.id}`] ?? "";
  const [line] = readItems(submitted, [finding]);
  const formError = line === undefined ? undefined : validateItem(line, now);
  const getFieldName = (name: string): string => `${name}.${item.id}`;
  return markup`<li><fieldset${formError !== undefined && markup` aria-describedby="wrong-${item.id}"`}>
    <legend>${item.description}</legend>
    <p class="threads-muted">${result}: ${formatReason(finding)} Evidence: ${item.evidence}${
      item.shownBy !== undefined && " A problem found in your files overrides a review."
    }</p>
    ${formError !== undefined && markup`<p class="threads-error" id="wrong-${item.id}">${formError}</p>`}
    <div class="review-results">${results.map(
      ([value, name]) =>
        markup`<label><input type="radio" name="${getFieldName("result")}" value="${value}"${value === selected && markup` checked`} /> ${name}</label>`,
    )}</div>
    <div class="review-more">
      <label>What you saw, or the reason for the waiver<input name="${getFieldName("note")}" dir="auto" maxlength="${maxNoteLength}" value="${submitted[getFieldName("note")]}" /></label>
      <label>Link to the evidence<input name="${getFieldName("link")}" inputmode="url" maxlength="${maxLinkLength}" value="${submitted[getFieldName("link")]}" /></label>
      <label class="review-until">Waived until<input type="date" name="${getFieldName("until")}" min="${formatDate(startOfDay(now))}" value="${submitted[getFieldName("until")]}" /></label>
    </div>
  </fieldset></li>`;
}

const recordsUrl = "/services/reviews.jsonl";

/** The dated record of a signed review. */
export function renderSignedReviewPage(review: ServiceReview, titles: ReadonlyMap<string, string>): Html {
  const lines = review.records
    .split("\n")
    .filter(Boolean)
    .map((line) => JSON.parse(line) as Readonly<Record<string, string | undefined>>);
  return markup`<h1>Review of ${review.service}</h1>
    <p data-signed>Signed by <bdi>${review.name}</bdi>, ${formatTime(review.signedAt)}.</p>
    <ul class="review-signed">${lines.map(
      ({ item = "", result, note, link, waived, until }) =>
        markup`<li><span class="service-tag">${result ?? `waived until ${until ?? ""}`}</span> ${titles.get(item) ?? item}
          <span class="threads-muted">${[waived ?? note, link].filter(Boolean).join(" ")}</span></li>`,
    )}</ul>
    <p><a href="${getServiceUrl(review.service)}">${review.service}: current status</a></p>
    <h2>Keep it in your repository</h2>
    <p>The review takes effect immediately. To keep it in your repository too, save <a href="${recordsUrl}">reviews.jsonl</a> next to <code>fieldbook.yaml</code> and commit it. The file has every review that was signed here.</p>
    <pre class="review-records" tabindex="0">${review.records}</pre>`;
}

/** The reviews section of a service's page. */
export const renderReviewsSection = (service: string, reviews: readonly ServiceReview[], canReview: boolean): Html =>
  markup`<section class="service-reviews"><h2>Reviews</h2>
    ${canReview && markup`<p><a class="threads-start" href="${getServiceUrl(service)}review/">Start a review</a></p>`}
    ${reviews.length === 0 && markup`<p class="threads-muted">No reviews yet.</p>`}
    <ul>${reviews
      .toReversed()
      .slice(0, 10)
      .map(
        ({ id, name, signedAt }) =>
          markup`<li><a href="${getServiceUrl(service)}reviews/${id}/">${formatDate(signedAt)}</a> <bdi>${name}</bdi></li>`,
      )}</ul></section>`;
