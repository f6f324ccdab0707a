import type { PageSelection } from "@fieldbook/content/discussion";
import { make } from "../../shared/dom.ts";
import { startThread } from "./api.ts";
import { copyEditPageLink } from "./edit-page-link.ts";
import { addSuggestEdit } from "./suggest-edit.ts";
import type { SuggestEdit } from "./suggest-edit.ts";
import { createTextForm } from "./text-form.ts";

export interface ComposerOptions {
  readonly chapter: string;
  readonly selection?: PageSelection;
  /** The selected text, and whether the selection was truncated. */
  readonly quote?: string;
  readonly isTruncated?: boolean;
  /** Whether the reader selected the page's title, which has no anchor. */
  readonly isAboutTitle?: boolean;
  /** Returns the URL of the run whose figure the thread is about. */
  readonly getFigureLink?: () => Promise<string>;
  /** The run, if the thread is a counterexample. */
  readonly run?: unknown;
  readonly onDone: (threadId: string) => Promise<void>;
  readonly onCancel: () => void;
}

const kinds = [
  ["question", "Question"],
  ["correction", "Correction"],
  ["field-report", "Field report: we run this"],
  ["decision", "Decision"],
] as const;

const getDraftKey = ({ selection, run, isAboutTitle }: ComposerOptions): string => {
  if (selection === undefined) return isAboutTitle === true ? "title" : "chapter";
  if (selection.kind === "claim") {
    return `claim:${selection.claim}${selection.figure === undefined ? "" : ":figure"}${run === undefined ? "" : ":run"}`;
  }
  // A draft's suggestion replaces the whole selection, so it would delete the rest of a longer one.
  return selection.kind === "block" ? selection.block : `${selection.block}:${selection.start}-${selection.end}`;
};

const renderNote = (text: string): HTMLElement => make("p", { class: "thread-muted" }, text);

function renderTitleNote(): HTMLElement {
  const link = copyEditPageLink().flatMap((element) => [", or use ", element]);
  const text = "A suggestion can’t change a title. Describe the change in a comment on this page";
  return make("p", { class: "thread-muted" }, text, ...link, ".");
}

/** Shows what the new thread will be anchored to. */
const renderAnchorNotice = ({
  quote,
  isTruncated,
  isAboutTitle,
  getFigureLink,
}: ComposerOptions): readonly HTMLElement[] => [
  ...(isAboutTitle === true ? [renderTitleNote()] : []),
  ...(quote === undefined ? [] : [make("blockquote", { class: "thread-quote" }, quote)]),
  ...(isTruncated === true
    ? [renderNote("A thread belongs to one paragraph, so only your selection in the first one is used.")]
    : []),
  ...(getFigureLink === undefined
    ? []
    : [renderNote("A link to the run shown in the figure will be added to your post.")]),
];

/** Creates the form for starting a thread. */
export function createComposer(options: ComposerOptions): HTMLFormElement {
  const { chapter, selection, run, getFigureLink, onDone, onCancel } = options;
  const id = `thread-kind-${getDraftKey(options)}`;
  const select = make("select", { id }, ...kinds.map(([value, name]) => make("option", { value }, name)));
  const scale = make("input", {
    id: `${id}-scale`,
    type: "text",
    maxlength: 200,
    placeholder: "40,000 devices, two regions",
  });
  const scaleRow = make(
    "div",
    { class: "thread-row", hidden: true },
    make("label", { for: `${id}-scale` }, "Our scale"),
    scale,
  );
  select.addEventListener("change", () => (scaleRow.hidden = select.value !== "field-report"));
  const kindRow = make("div", { class: "thread-row" }, make("label", { for: id }, "Kind"), select);
  const isRun = run !== undefined;
  const explanation = renderNote("A counterexample. The server replays your run before accepting it.");
  const form = createTextForm({
    draftKey: getDraftKey(options),
    label: isRun ? "What does the run show? (Markdown)" : "Your post (Markdown)",
    submit: isRun ? "Post counterexample" : "Start thread",
    before: [...renderAnchorNotice(options), ...(isRun ? [explanation] : [kindRow, scaleRow])],
    onCancel,
    send: async (text, key) => {
      await suggestEdit?.confirm(text);
      const lens = document.documentElement.dataset["lens"] ?? null;
      const kind = isRun ? "counterexample" : select.value;
      const scaleNote =
        kind === "field-report" && scale.value.trim() !== "" ? `\n\n**Scale:** ${scale.value.trim()}` : "";
      const runLink = getFigureLink === undefined ? "" : `\n\n[The run in this figure](${await getFigureLink()})`;
      return startThread({ kind, chapter, body: text + scaleNote + runLink, lens, selection, run }, key);
    },
    onSent: async ({ id: threadId }) => onDone(threadId),
  });
  const preferCorrection = (): void => {
    if (select.value === "question") select.value = "correction";
  };
  const isText = selection !== undefined && selection.kind !== "claim";
  const suggestEdit: SuggestEdit | undefined = isText
    ? addSuggestEdit(form, { chapter, selection }, preferCorrection)
    : undefined;
  select.addEventListener("change", () => {
    if (select.value === "correction") void suggestEdit?.prefill();
    else suggestEdit?.discard();
  });
  return form;
}
