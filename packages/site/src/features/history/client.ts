/** Checks a pasted, opened, or linked history in a worker. Nothing is uploaded. */
import { decodeText, EncodingError } from "@fieldbook/input/decode-text";
import { renderOtherVersions } from "../../shared/other-versions.ts";
import { exampleHistory, exampleTransactions } from "./examples.ts";
import { buildHistoryFragment, decodeHistoryFragment } from "./history-link.ts";
import { LanesView } from "./lanes-view.ts";
import { renderResult } from "./result-html.ts";
import { describeHistory, parseSavedHistory, savedHistory } from "./saved-history.ts";
import type { CheckResponse, CheckRequest } from "./worker.ts";

/** The chapter that explains each model. */
const chapters: Readonly<Record<string, readonly [name: string, url: string]>> = {
  "list-append": ["Transactions", "/physics/transactions-and-sagas/"],
  "rw-register": ["Transactions", "/physics/transactions-and-sagas/"],
  "long-fork": ["Transactions", "/physics/transactions-and-sagas/"],
  bank: ["Transactions", "/physics/transactions-and-sagas/"],
  log: ["Logs and queues", "/physics/logs-and-queues/"],
  mutex: ["Leases, locks, and fencing", "/physics/leases-locks-and-fencing/"],
  semaphore: ["Leases, locks, and fencing", "/physics/leases-locks-and-fencing/"],
};
const defaultChapter = ["Consistency models", "/physics/consistency-models/"] as const;

const maxEditorLength = 100_000;

async function readFile(file: File): Promise<string> {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  const isGzip = first === 0x1f && second === 0x8b;
  const content = isGzip ? new Response(file.stream().pipeThrough(new DecompressionStream("gzip"))) : file;
  return decodeText(new Uint8Array(await content.arrayBuffer()), file.name);
}

const form = document.querySelector<HTMLElement>(".history-check")!;
const result = document.querySelector<HTMLElement>(".history-result")!;
const input = form.querySelector<HTMLInputElement>("input")!;
const [model, consistency, keys] = [...form.querySelectorAll("select")] as [
  HTMLSelectElement,
  HTMLSelectElement,
  HTMLSelectElement,
];
const editor = form.querySelector("textarea")!;
const shareStatus = form.querySelector<HTMLElement>(".history-shared")!;
const ownButton = form.querySelector<HTMLElement>(".history-own")!;
let worker: Worker | undefined;
/** The open file. Typing replaces it. */
let fileText: string | undefined;
const buildRequest = (): CheckRequest => ({
  text: fileText ?? editor.value,
  model: model.value,
  consistency: consistency.value,
  ...(keys.value === "single" && { singleKey: true }),
});

const showOtherVersions = (): void => {
  const rows = renderOtherVersions(savedHistory.versionsPrefix, {
    describe: describeHistory,
    swap(json) {
      savedHistory.borrow();
      showSaved(json);
      save();
      editor.focus();
    },
  });
  form.querySelector(".history-versions")!.replaceChildren(...rows);
  ownButton.hidden = !savedHistory.isBorrowed || savedHistory.stored === undefined;
};
const leaveLink = (): void => {
  // Otherwise, a reload would show the link's history again.
  if (location.hash.startsWith("#history=")) history.replaceState(null, "", location.pathname + location.search);
};
const save = (): void => {
  const request = buildRequest();
  leaveLink();
  // A larger history could fill the storage that the reader's progress needs.
  const isSaved = request.text.length <= maxEditorLength && savedHistory.save(JSON.stringify(request));
  if (!isSaved)
    shareStatus.textContent = "Not saved. The history is over 100 kB, or this browser’s storage is blocked or full.";
  showOtherVersions();
};
const borrow = (): void => {
  savedHistory.borrow();
  showOtherVersions();
};

const showMessage = (message: string): void => {
  const paragraph = document.createElement("p");
  paragraph.textContent = message;
  result.replaceChildren(paragraph);
};
const show = (response: CheckResponse): void => {
  if ("progress" in response) {
    showMessage(`${response.progress}…`);
    return;
  }
  if ("problem" in response) {
    showMessage(response.problem);
    return;
  }
  const { picture } = response;
  result.innerHTML = renderResult(picture, result.clientWidth);
  const [name, url] = chapters[response.model] ?? defaultChapter;
  const link = document.createElement("a");
  link.href = url;
  link.textContent = name;
  const chapterNote = document.createElement("p");
  chapterNote.append("Related chapter: ", link);
  result.querySelector("h3")!.before(chapterNote);
  const canvas = result.querySelector("canvas")!;
  const description = result.querySelector<HTMLElement>(".history-description")!;
  new LanesView(canvas, description, picture.all).draw();
};
const check = (): void => {
  worker?.terminate();
  shareStatus.textContent = "";
  if (buildRequest().text.trim() === "") {
    showMessage("Paste a history, open a file, or try an example.");
    return;
  }
  worker = new Worker(new URL("./worker.ts", import.meta.url), { type: "module" });
  worker.addEventListener("message", ({ data }: MessageEvent<CheckResponse>) => show(data));
  worker.addEventListener("error", () => showMessage("The check failed. If the file is large, use the command line."));
  showMessage("Checking…");
  worker.postMessage(buildRequest());
};
const openFile = (file: File | undefined): void => {
  if (file === undefined) return;
  showMessage("Reading…");
  void readFile(file).then(
    (text) => {
      fileText = text;
      // The declaration was about the previous history.
      keys.value = "";
      // A large file would make the text box unusable.
      editor.value = text.length > maxEditorLength ? "" : text;
      savedHistory.borrow();
      check();
      return save();
    },
    (error: unknown) =>
      showMessage(
        error instanceof EncodingError ? error.message : `Can’t read ${file.name}. Check that it isn’t corrupt.`,
      ),
  );
};

const closeFile = (): void => {
  fileText = undefined;
  input.value = "";
};
const load = (text: string): void => {
  closeFile();
  editor.value = text;
  check();
};
const showSaved = (json: string | undefined): void => {
  const request = parseSavedHistory(json);
  [model.value, consistency.value] = [request.model, request.consistency];
  keys.value = request.singleKey === true ? "single" : "";
  load(request.text);
};
/** Shows the history from an earlier visit or another tab, or one that a sign-in restored. */
const showStored = (): void => {
  if (!savedHistory.isBorrowed && savedHistory.hasChanged) showSaved(savedHistory.load());
  showOtherVersions();
};
const share = async (): Promise<void> => {
  if (buildRequest().text.trim() === "") {
    shareStatus.textContent = "There’s no history to link to yet.";
    return;
  }
  const fragment = await buildHistoryFragment(buildRequest());
  if (fragment === undefined) {
    shareStatus.textContent = "This history is too large for a link. Share the file instead.";
    return;
  }
  history.replaceState(null, "", fragment);
  try {
    await navigator.clipboard.writeText(location.href);
    shareStatus.textContent = "Link copied. It contains the whole history.";
  } catch {
    shareStatus.textContent = "Copy the link from the address bar. It contains the whole history.";
  }
};
const openLink = async (): Promise<void> => {
  const linked = await decodeHistoryFragment(location.hash);
  if (linked === "damaged") {
    // The verdict on the reader's own history would look like the link's.
    worker?.terminate();
    showMessage("This link is incomplete or damaged. Ask for a new one.");
  }
  if (typeof linked !== "object") return;
  if (JSON.stringify(linked) === savedHistory.stored) savedHistory.load();
  else borrow();
  [model.value, consistency.value] = [linked.model, linked.consistency];
  keys.value = linked.singleKey === true ? "single" : "";
  if (model.selectedIndex >= 0 && consistency.selectedIndex >= 0) load(linked.text);
  else {
    editor.value = linked.text;
    [model.value, consistency.value] = ["", ""];
    showMessage("This link uses a model or guarantee that this version doesn’t have. Choose one, then press Check.");
  }
};

form.hidden = false;
editor.addEventListener("input", () => {
  closeFile();
  // The old verdict, link, and declaration of a single key don't apply to the new text.
  keys.value = "";
  worker?.terminate();
  result.replaceChildren();
  shareStatus.textContent = "";
  if (editor.value !== "") return save();
  // Clearing an example or a link's history deletes nothing of the reader's.
  if (!savedHistory.isBorrowed) savedHistory.startOver();
  leaveLink();
  showOtherVersions();
});
input.addEventListener("change", () => openFile(input.files?.[0]));
for (const select of [model, consistency, keys]) {
  select.addEventListener("change", () => {
    check();
    if (savedHistory.isBorrowed) leaveLink();
    else if (editor.value !== "") save();
  });
}
ownButton.addEventListener("click", () => {
  leaveLink();
  showSaved(savedHistory.load());
  showOtherVersions();
  editor.focus();
});
form.querySelector(".history-run")!.addEventListener("click", check);
form.querySelector(".history-share")!.addEventListener("click", () => void share());
for (const button of form.querySelectorAll<HTMLElement>("[data-example]")) {
  button.addEventListener("click", () => {
    [model.value, consistency.value, keys.value] = ["", "", ""];
    borrow();
    leaveLink();
    load(button.dataset["example"] === "register" ? exampleHistory : exampleTransactions);
  });
}
addEventListener("hashchange", () => void openLink());
addEventListener("storage", showStored);
showStored();
void openLink();
document.addEventListener("dragover", (event) => event.preventDefault());
document.addEventListener("drop", (event) => {
  event.preventDefault();
  openFile(event.dataTransfer?.files[0]);
});
