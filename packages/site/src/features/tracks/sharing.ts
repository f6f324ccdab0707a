/** On a team server, shows who can see the reader's progress in a track, and lets them change that. */
import { getLeadTableUrl, getSharingUrl } from "@fieldbook/content/progress";
import type { LeadSharing, TrackSharing } from "@fieldbook/content/progress";
import { make, makeButton } from "../../shared/dom.ts";
import { getPageAccount } from "../../shared/page-account.ts";

const requestTimeoutMs = 20_000;

const terms =
  "A lead that you share with sees which of this track’s steps you’ve done, including any that are added later, and when you passed each rehearsal, in how many variations. They don’t see failed tries, hints, scores, answers, or other tracks. You can stop at any time.";

type Change = (action: "share" | "stop", leadId: string) => void;

function renderLead({ email, id, state }: LeadSharing, change: Change): HTMLElement {
  if (id === undefined)
    return make("p", {}, `You can’t share with ${email} until they have an account with a confirmed address.`);
  const button =
    state === "private"
      ? makeButton(`Share with ${email}`, () => change("share", id))
      : makeButton(`Stop sharing with ${email}`, () => change("stop", id));
  const note = state === "paused" ? "Paused, because they aren’t one of this track’s leads now." : "";
  return make("p", { class: "track-actions" }, button, note);
}

function renderSharing(trackId: string, { isNamedAsLead, leads }: TrackSharing, change: Change): HTMLElement[] {
  const viewers = leads.filter(({ state }) => state === "shared").map(({ email }) => email);
  const status =
    viewers.length === 0
      ? "Your progress isn’t shared."
      : `You’re sharing your progress with ${new Intl.ListFormat("en").format(viewers)}.`;
  const tableLink = make("a", { href: getLeadTableUrl(trackId) }, "See the progress that’s shared with you");
  return [
    ...(isNamedAsLead ? [make("p", {}, make("b", {}, "You lead this track. "), tableLink, ".")] : []),
    make("p", {}, make("b", {}, status), leads.length === 0 ? "" : ` ${terms}`),
    ...leads.map((lead) => renderLead(lead, change)),
  ];
}

export function showSharing(box: HTMLElement, trackId: string): void {
  const update = async (body?: URLSearchParams): Promise<void> => {
    try {
      const write = body && { method: "POST", body };
      const signal = AbortSignal.timeout(requestTimeoutMs);
      const response = await fetch(getSharingUrl(trackId), { ...write, cache: "no-store", signal });
      if (response.status === 401) throw new Error("Your session has ended, so sign in again.");
      if (!response.ok) throw new Error(`The server returned ${response.status}.`);
      box.replaceChildren(...renderSharing(trackId, (await response.json()) as TrackSharing, change));
    } catch (error) {
      // A change may have arrived even though its response didn't, so this doesn't say who can see what.
      const reason = error instanceof Error && error.name === "Error" ? error.message : "The server didn’t respond.";
      box.replaceChildren(
        make("p", { role: "alert" }, `Can’t check whether your progress is shared. ${reason}`),
        make(
          "p",
          { class: "track-actions" },
          makeButton("Check again", () => void update().then(() => box.focus())),
        ),
      );
    }
  };
  const change: Change = (action, lead) =>
    void update(new URLSearchParams({ action, lead, account: getPageAccount() ?? "" })).then(() => box.focus());
  box.replaceChildren(make("p", {}, "Checking whether your progress is shared…"));
  // After Back, the page may be out of date.
  window.addEventListener("pageshow", ({ persisted }) => persisted && void update());
  void update();
}
