import { timeline } from "@fieldbook/playground";
import { examples, shopExample } from "./examples.ts";
import { toLoad } from "./experiment-view.ts";
import { maxLinkedLength, playgroundUrl, decodeLink, encodeFix } from "./link.ts";
import { describeDesign, SavedDesign } from "./saved-design.ts";
import type { Link } from "./link.ts";
import { Session } from "./session.ts";
import type { Tab } from "./session.ts";
import { getElement, render, renderFrame } from "./view.ts";
import { renderOtherVersions } from "../../shared/other-versions.ts";
import { hasAccount } from "../../shared/storage.ts";
import { siteUrl } from "../../shared/site-root.ts";
import type { SceneName } from "./record-scene.ts";

const debounceMs = 250;
const root = getElement("app");
const line = getElement("line") as HTMLInputElement;
const yaml = getElement("text") as HTMLTextAreaElement;

const session: Session = new Session(update, () => renderFrame(session));
const { editor, experiment, search, closeUp } = session;

const saved = new SavedDesign();

/** The fault and text that were last saved. The opening example needs no link until it changes. */
let savedState = `undefined ${shopExample}`;
/** The number of designs being opened. Nothing is saved meanwhile, because the editor may be between two of them. */
let openingCount = 0;
let linkTimer: ReturnType<typeof setTimeout> | undefined;
let typingTimer: ReturnType<typeof setTimeout> | undefined;

function update(): void {
  void closeUp.follow(experiment.recording, session.selected);
  render(session);
  save();
}

function save(): void {
  const state = `${session.fault} ${editor.text}`;
  if (openingCount > 0 || state === savedState) return;
  savedState = state;
  getElement("unsaved").hidden = saved.save(editor.text, session.fault);
  showSaved();
}

function showSaved(): void {
  showOtherVersions();
  clearTimeout(linkTimer);
  linkTimer = setTimeout(() => void updateAddress(), debounceMs);
}

/** On a team server, the next user could see this tab's address, so it only holds someone else's link or an example. */
async function updateAddress(): Promise<void> {
  if (hasAccount() && editor.text === saved.text.stored) history.replaceState(null, "", location.pathname);
  else await saveLink();
}

function showOtherVersions(): void {
  const rows = renderOtherVersions(saved.text.versionsPrefix, {
    describe: describeDesign,
    swap(text) {
      saved.replace(text);
      getElement("versions").querySelector("summary")!.focus();
      void session.replace(text);
    },
  });
  getElement("versions").hidden = rows.length === 0;
  getElement("version-list").replaceChildren(...rows);
  getElement("own").hidden = !saved.text.isBorrowed || saved.text.stored === undefined;
}

/** Opens a link or the stored design, which stores nothing. */
async function follow(link: Link, load = (): Promise<unknown> => session.follow(link)): Promise<void> {
  openingCount += 1;
  saved.open(link);
  await load();
  openingCount -= 1;
  savedState = `${session.fault} ${link.text}`;
  showSaved();
  update();
}

/** Opens a file as a new design, so the one that it replaces is kept as another version. */
async function openFile(file: File): Promise<void> {
  openingCount += 1;
  if (await session.open(file)) saved.replace();
  openingCount -= 1;
  update();
}

/** Shows a design from another tab, or one that a sign-in restored, so that the next edit doesn't replace it. */
function showStored(): void {
  const isOwn = !saved.text.isBorrowed && getElement("unsaved").hidden;
  const own = isOwn && saved.text.hasChanged ? saved.load() : undefined;
  if (own !== undefined) void follow(own);
  showOtherVersions();
}

/** Puts the document in the address bar. Returns whether it fits. */
async function saveLink(): Promise<boolean> {
  const fits = editor.text.length <= maxLinkedLength;
  const fix = fits && session.applied !== undefined ? await encodeFix(session.applied) : "";
  history.replaceState(
    null,
    "",
    fits ? siteUrl((await playgroundUrl(editor.text, session.fault)) + fix) : location.pathname,
  );
  return fits;
}

async function copyLink(): Promise<readonly string[]> {
  await editor.settle();
  if (!(await saveLink())) throw new Error("The YAML is larger than 200 kB. Download it instead.");
  try {
    await navigator.clipboard.writeText(location.href);
    return ["Link copied. It contains the whole system, so anyone who has it can read it."];
  } catch {
    return ["Your browser blocked copying. The link is in the address bar."];
  }
}

async function download(): Promise<void> {
  await editor.settle();
  const name =
    editor.model?.graph.name
      .toLowerCase()
      .match(/[a-z\d]+/g)
      ?.join("-") ?? "graph";
  const href = URL.createObjectURL(new Blob([editor.text], { type: "application/yaml" }));
  Object.assign(document.createElement("a"), { href, download: `${name}.yaml` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

function goToLine(number: number): void {
  const lines = yaml.value.split("\n");
  const start = lines.slice(0, number - 1).reduce((length, text) => length + text.length + 1, 0);
  yaml.focus();
  yaml.setSelectionRange(start, start + (lines[number - 1]?.length ?? 0));
  yaml.scrollTop = (yaml.scrollHeight * (number - 4)) / lines.length;
}

const undoOrRedo = (direction: "undo" | "redo") => session.attempt("Not changed.", () => editor.undoOrRedo(direction));
const showChart = (): void => getElement("experiment").scrollIntoView({ block: "nearest" });

/** The handlers for buttons, by `data-action`. */
const actions: Readonly<Record<string, (data: DOMStringMap) => unknown>> = {
  undo: () => undoOrRedo("undo"),
  redo: () => undoOrRedo("redo"),
  open: () => getElement("file").click(),
  share: () => session.attempt("No link.", copyLink),
  download: () => session.attempt("Not downloaded.", download),
  break: ({ fault }) => session.injectFault(fault === session.fault ? undefined : fault),
  "go-to-line": ({ line: number }) => goToLine(Number(number)),
  own() {
    line.focus();
    return follow(saved.load() ?? { text: shopExample });
  },
  new() {
    line.focus();
    return session.replace("");
  },
  tab({ tab }) {
    session.tab = tab as Tab;
    update();
  },
  scene({ scene }) {
    closeUp.name = closeUp.name === scene ? undefined : (scene as SceneName);
    update();
  },
  find() {
    if (search.isRunning) search.stop();
    else void session.findWeakSpots();
    update();
  },
  why: () => session.findWeakSpots(session.fault ?? "none"),
  watch({ fault }) {
    showChart();
    return session.watch(fault!);
  },
  apply({ fix }) {
    const [spot, index] = fix!.split(".").map(Number);
    // The button is about to disappear with its report.
    getElement("progress").focus({ preventScroll: true });
    showChart();
    return session.apply(spot!, index!);
  },
  play() {
    if (experiment.isPlaying) experiment.seek(experiment.second);
    // A new recording is parked at the end of the fault, so it plays from just before the start.
    else if ([timeline.faultEnd - 1, timeline.end - 1].includes(experiment.second))
      experiment.play(timeline.faultStart - 2);
    else experiment.play(experiment.second);
  },
  "add-call"() {
    line.value = `${session.selected} > `;
    line.focus();
  },
  async remove() {
    if (!(await session.change({ kind: "remove", id: session.selected! }))) return;
    session.selected = undefined;
    update();
    getElement("undo").focus();
  },
};

root.addEventListener("click", ({ target }) => {
  const data = (target as Element).closest<HTMLElement>("[data-action], [data-select]")?.dataset;
  if (data === undefined) return;
  if (data["select"] === undefined) return void actions[data["action"]!]!(data);
  session.select(data["select"]);
  getElement("details").querySelector("h2")?.focus();
});

/** Applies a field's value. Enter works even if the value is unchanged, which confirms a guess. */
function submitField({ dataset, type, checked, value }: HTMLInputElement): void {
  const { field, rename } = dataset;
  if (field === undefined) return;
  if (rename !== undefined) void session.change({ kind: "rename", id: rename, name: value }, field);
  else void session.change({ kind: "field", id: field, input: type === "checkbox" ? checked : value }, field);
}

root.addEventListener("change", ({ target }) => {
  const input = target as HTMLInputElement;
  const { id, value } = input;
  if (id === "pg-fault") void session.injectFault(value || undefined);
  else if (id === "pg-load") void session.change({ kind: "load", load: toLoad(Number(value)) });
  else if (id === "pg-examples" && examples.has(value)) void session.replace(examples.get(value)!);
  else if (id === "pg-file" && input.files?.[0] !== undefined) void openFile(input.files[0]);
  else submitField(input);
  // Otherwise, choosing the same file again wouldn't fire an event.
  if (id === "pg-file") input.value = "";
});

root.addEventListener("input", ({ target }) => {
  const { id, value } = target as HTMLInputElement;
  if (id === "pg-second") experiment.seek(Number(value));
  if (id === "pg-load") getElement("slider").querySelector("span")!.textContent = String(toLoad(Number(value)));
  if (id !== "pg-text") return;
  editor.type(value);
  save();
  clearTimeout(typingTimer);
  typingTimer = setTimeout(() => void session.attempt("Not checked.", () => editor.settle()), debounceMs);
});

yaml.addEventListener("blur", () => editor.endTyping());
getElement("examples").addEventListener("blur", ({ target }) => ((target as HTMLSelectElement).value = ""));

async function submitLine(): Promise<void> {
  const isFirst = session.isUntouched || editor.text === "";
  const typed = line.value === "" && isFirst ? line.placeholder : line.value;
  // The user may already be typing the next line.
  if ((await session.sketch(typed)) && line.value.startsWith(typed)) line.value = line.value.slice(typed.length);
}

getElement("sketch").addEventListener("submit", (event) => {
  event.preventDefault();
  void submitLine();
});

getElement("details").addEventListener("keydown", ({ key, target }) => {
  if (key === "Escape") getElement("diagram").querySelector<HTMLElement>("[aria-pressed=true]")?.focus();
  const isUnchanged = target instanceof HTMLInputElement && target.value === target.defaultValue;
  if (key === "Enter" && isUnchanged) submitField(target);
});

document.addEventListener("keydown", (event) => {
  const isInText = (event.target as Element).matches("textarea, input:not([type])");
  if (isInText || !(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== "z") return;
  event.preventDefault();
  void undoOrRedo(event.shiftKey ? "redo" : "undo");
});

for (const type of ["dragover", "drop"] as const) {
  document.addEventListener(type, (event) => {
    if (event.dataTransfer?.types.includes("Files") !== true) return;
    event.preventDefault();
    const file = event.dataTransfer.files[0];
    if (type === "drop" && file !== undefined) void openFile(file);
  });
}

const damagedLinkMessage =
  "This link is corrupt, truncated, or larger than 200 kB. Ask for a new link or the YAML file.";

async function followLink(): Promise<void> {
  const link = await decodeLink(location.hash);
  if (link === "damaged") session.notify({ lines: [damagedLinkMessage], isError: true });
  else if (link !== undefined) await follow(link);
  // A link within the page, such as the skip link, has replaced the document in the address bar.
  else if (!session.isUntouched) await updateAddress();
}

async function openPage(): Promise<void> {
  const link = await decodeLink(location.hash);
  const own = saved.load();
  const first = typeof link === "object" ? link : own;
  const { text = shopExample, fault, applied } = first ?? {};
  const load = async (): Promise<void> => {
    await session.attempt("The playground didn't start.", () => editor.load(applied?.before ?? text));
    if (applied !== undefined) await session.follow({ text, fault, applied });
  };
  session.fault = fault;
  root.dataset["live"] = "true";
  await (first === undefined ? load() : follow(first, load));
  if (editor.problems.length > 0) session.tab = "yaml";
  if (link === "damaged")
    session.notice = {
      lines: [`${damagedLinkMessage} Here's ${own === undefined ? "an example" : "your own design"} instead.`],
      isError: true,
    };
  update();
  // The first sync may have restored this user's design while the page was starting.
  showStored();
  addEventListener("storage", showStored);
  addEventListener("resize", () => renderFrame(session));
  addEventListener("hashchange", () => void followLink());
}

void openPage();
