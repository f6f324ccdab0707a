import { diffWords, extractSuggestion, extractSuggestionWithTabs, toPlainComment } from "@fieldbook/content/discussion";
import type { SuggestionCheck } from "@fieldbook/content/discussion";
import { make, makeButton } from "../../shared/dom.ts";
import { ApiError, checkSuggestion } from "./api.ts";
import type { SuggestionSubject } from "./api.ts";
import { copyEditPageLink } from "./edit-page-link.ts";

export interface SuggestEdit {
  /** Starts a suggestion, unless the form has one. */
  readonly prefill: () => Promise<void>;
  /** Removes a prefilled suggestion, unless it has been edited. */
  readonly discard: () => void;
  /**
   * Call this before sending a post. It throws the first time that it sees a suggestion that can't be applied. The
   * second attempt goes through, because an editor can still apply it by hand.
   *
   * @throws ApiError with the reason
   */
  readonly confirm: (body: string) => Promise<void>;
}

const toBlock = (quote: string): string => `\`\`\`suggestion\n${quote}\n\`\`\`\n`;

const describeProblem = (problem: string): string => `This can’t be applied automatically. ${problem}`;

const scope =
  "A suggestion changes words. It can’t add formatting or a table row, or fill in an empty cell. Typing an address over a link’s text removes the old link.";

const renderNotice = ({ problem }: SuggestionCheck): HTMLElement =>
  problem === null
    ? make("p", { class: "thread-muted" }, scope)
    : make("p", { class: "thread-error", role: "alert" }, describeProblem(problem));

/** Creates the controls that are shown once a suggestion has been rejected. */
function createAlternatives(form: HTMLFormElement, textarea: HTMLTextAreaElement): HTMLElement {
  const postAsComment = (): void => {
    textarea.value = toPlainComment(textarea.value);
    textarea.dispatchEvent(new Event("input"));
    form.requestSubmit();
  };
  return make(
    "div",
    { class: "thread-actions" },
    makeButton("Post as a comment", postAsComment),
    ...copyEditPageLink(),
  );
}

function renderPreview(quote: string, suggestion: string): readonly HTMLElement[] {
  if (suggestion === quote.trim())
    return [make("p", { class: "thread-muted" }, "Edit the text between the ``` lines. Your change will appear here.")];
  const parts = diffWords(quote.trim(), suggestion).map(({ kind, text }) =>
    kind === "same" ? text : make(kind === "added" ? "ins" : "del", {}, text),
  );
  return [
    make("p", { class: "thread-muted" }, "Your suggestion makes this change:"),
    make("p", { class: "threads-diff", dir: "auto" }, ...parts),
  ];
}

const unchangedMessage =
  "The text between the ``` lines is unchanged, so there’s no edit to accept. To post it anyway, send it again.";

function createConfirmation(subject: SuggestionSubject, onRejected: () => void): SuggestEdit["confirm"] {
  let lastRejected: string | undefined;
  return async (body) => {
    const suggestion = extractSuggestionWithTabs(body);
    if (suggestion === undefined || suggestion === lastRejected) return;
    const { draft, problem } = await checkSuggestion(subject, suggestion);
    if (suggestion.trim() === draft.trim()) {
      lastRejected = suggestion;
      throw new ApiError(unchangedMessage);
    }
    if (problem === null) return;
    lastRejected = suggestion;
    onRejected();
    throw new ApiError(
      `${describeProblem(problem)} Nothing was sent. Change it, or post it as a comment. If you send it again as it is, an editor will have to make the change by hand.`,
    );
  };
}

/**
 * Adds a button that starts a suggestion from the text that it replaces, and previews the form's suggestion as a diff.
 *
 * @param onStart Called when the form gains a suggestion, including one that was typed or restored from a draft.
 */
export function addSuggestEdit(form: HTMLFormElement, subject: SuggestionSubject, onStart?: () => void): SuggestEdit {
  const textarea = form.querySelector("textarea")!;
  const preview = make("div", { role: "group", "aria-label": "Suggested change", hidden: true });
  const notice = make("div");
  const alternatives = createAlternatives(form, textarea);
  const labelSuffix = make("span");
  form.querySelector(`label[for="${textarea.id}"]`)!.append(labelSuffix);
  let request: Promise<string> | undefined;
  const getQuote = async (): Promise<string> => {
    const check = await checkSuggestion(subject);
    notice.replaceChildren(renderNotice(check));
    return check.draft;
  };
  const withQuote = async (use: (quote: string) => void): Promise<void> => {
    try {
      use(await (request ??= getQuote()));
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      request = undefined;
      preview.hidden = false;
      preview.replaceChildren(
        make("p", { class: "thread-error", role: "alert" }, `The original text can’t be loaded. ${error.message}`),
      );
    }
  };
  const prefill = async (): Promise<void> =>
    withQuote((quote) => {
      if (extractSuggestion(textarea.value) !== undefined) return;
      textarea.value += `${textarea.value === "" ? "" : "\n\n"}${toBlock(quote)}`;
      textarea.rows = 8;
      // This saves the draft and updates the preview.
      textarea.dispatchEvent(new Event("input"));
    });
  const discard = (): void => {
    if (request === undefined) return;
    void withQuote((quote) => {
      textarea.value = textarea.value.replace(toBlock(quote), "");
      textarea.dispatchEvent(new Event("input"));
    });
  };
  const button = makeButton("Suggest an edit", () => {
    textarea.focus();
    void prefill();
  });
  let hadSuggestion = false;
  const update = (): void => {
    const suggestion = extractSuggestion(textarea.value);
    if (suggestion !== undefined && !hadSuggestion) onStart?.();
    hadSuggestion = suggestion !== undefined;
    for (const part of [preview, notice]) part.hidden = suggestion === undefined;
    labelSuffix.textContent = suggestion === undefined ? "" : ", with a suggestion (plain text)";
    if (suggestion === undefined) alternatives.remove();
    // Next to the button that sends the post, it would look like a second one.
    button.hidden = suggestion !== undefined;
    if (suggestion !== undefined)
      void withQuote((quote) => preview.replaceChildren(...renderPreview(quote, suggestion)));
  };
  textarea.addEventListener("input", update);
  const actions = form.querySelector(".thread-actions:last-child")!;
  actions.before(preview, notice);
  actions.append(button);
  update();
  return { prefill, discard, confirm: createConfirmation(subject, () => preview.before(alternatives)) };
}
