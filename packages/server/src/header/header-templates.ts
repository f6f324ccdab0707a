import { markup } from "../threads/pages/html.ts";
import type { Html } from "../threads/pages/html.ts";
import { headerStylePath } from "./header-style.ts";

/** The account menu's data. It omits the user's name, so that most users share one compressed copy of a page. */
interface Menu {
  readonly unread: number;
  readonly isOwner: boolean;
}

export interface HeaderState {
  /** Absent without accounts. */
  readonly menu?: Menu;
  /** The latest build's errors. */
  readonly failure?: string;
  /** Whether the page is being served without the database. */
  readonly isOutage?: boolean;
}

const english = {
  menu: "Account menu",
  unread: "unread",
  notifications: "Notifications",
  discussion: "Discussion",
  account: "Account",
  people: "People",
  operations: "Operations",
  buildFailed: "The latest build failed",
  consequence: "Edits won’t be published until this is fixed. Only owners and editors see this message.",
  moreErrors: "Show the rest",
  databaseDown: "The handbook’s database is unavailable",
  stillWorks: "You can still read and search. Comments, sign-in, and syncing will work again when it’s back.",
};

type Labels = typeof english;

const german: Labels = {
  menu: "Kontomenü",
  unread: "ungelesen",
  notifications: "Benachrichtigungen",
  discussion: "Diskussion",
  account: "Konto",
  people: "Personen",
  operations: "Betrieb",
  buildFailed: "Der letzte Build ist fehlgeschlagen",
  consequence:
    "Änderungen erscheinen erst, wenn der Fehler behoben ist. Nur die Rollen Owner und Editor sehen diese Meldung.",
  moreErrors: "Rest anzeigen",
  databaseDown: "Die Datenbank des Handbuchs ist nicht verfügbar",
  stillWorks:
    "Lesen und Suchen funktionieren weiterhin. Kommentare, Anmeldung und Synchronisierung pausieren so lange.",
};

const maxBadgeCount = 99;
const visibleErrorLines = 3;

function renderMenu({ unread, isOwner }: Menu, labels: Labels): Html {
  const count = unread > maxBadgeCount ? `${maxBadgeCount}+` : unread;
  const badge = unread > 0 && markup` <span class="account-unread">${count}</span>`;
  const name = unread > 0 ? `${labels.menu}, ${count} ${labels.unread}` : labels.menu;
  return markup`<button type="button" class="account-open" popovertarget="account-menu" aria-label="${name}">
      <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><circle cx="8" cy="5" r="2.75"/><path d="M2.5 14.25a5.5 4.25 0 0 1 11 0"/></svg>${badge}
    </button>
    <nav id="account-menu" popover aria-label="${labels.menu}">
      <a href="/threads/news/">${labels.notifications}${badge}</a>
      <a href="/threads/">${labels.discussion}</a>
      <a href="/account/">${labels.account}</a>
      ${isOwner && markup`<a href="/people/">${labels.people}</a> <a href="/operations/">${labels.operations}</a>`}
    </nav>`;
}

function renderFailure(failure: string, labels: Labels): Html {
  const lines = failure.split("\n");
  const rest = lines.slice(visibleErrorLines).join("\n");
  return markup`<aside class="build-failure" aria-label="${labels.buildFailed}">
    <p><strong>${labels.buildFailed}.</strong> ${labels.consequence}</p>
    <samp lang="en">${lines.slice(0, visibleErrorLines).join("\n")}</samp>
    ${rest !== "" && markup`<details><summary>${labels.moreErrors}</summary><samp lang="en">${rest}</samp></details>`}
  </aside>`;
}

const renderOutage = ({ databaseDown, stillWorks }: Labels): Html =>
  markup`<aside class="outage-notice" aria-label="${databaseDown}"><p><strong>${databaseDown}.</strong> ${stillWorks}</p></aside>`;

/** Pages without the site's header are left as is, because other sites can embed them. */
export function addToHeader(page: string, { menu, failure, isOutage }: HeaderState): string {
  if (!page.includes('<header class="site-header"')) return page;
  const labels = /<html [^>]*\blang="(\w+)"/.exec(page)?.[1] === "de" ? german : english;
  return page
    .replace("</head>", `<link rel="stylesheet" href="${headerStylePath}"></head>`)
    .replace("</header>", (end) => (menu === undefined ? end : renderMenu(menu, labels).text + end))
    .replace("<main", (start) => (failure === undefined ? start : renderFailure(failure, labels).text + start))
    .replace("<main", (start) => (isOutage === true ? renderOutage(labels).text + start : start));
}
