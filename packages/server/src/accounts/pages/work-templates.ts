import type { SavedWork } from "@fieldbook/content/browser";
import { isNumbers, maxWorkBytes, measureWork } from "../../saved-work/saved-work.ts";
import { markup } from "../../threads/pages/html.ts";
import type { Html } from "../../threads/pages/html.ts";

/** The site's script saves the reader's work, then removes the hidden field. If it didn't run, the server asks. */
export const signOutForm = markup`<form method="post" action="/sign-out/" data-sign-out>
  <input type="hidden" name="unchecked" value="1" /><button>Sign out</button></form>`;

export const signOutConfirmation = markup`<h1>Sign out?</h1>
  <p>Signing out clears this browser. We couldn't check whether it has work that isn't saved to your account, because
    the page's script didn't run.</p>
  <form class="threads-row" method="post" action="/sign-out/"><a href="/account/">Stay signed in</a> <button>Sign out anyway</button></form>`;

const deleteNumbersButton = markup`<button name="numbers" value="browser">Delete my numbers from the server</button>`;

const restoredNumbersNote = markup`<p>The server was restored from a backup, so it has numbers you saved earlier.
  It won't save new ones until you agree again.</p>${deleteNumbersButton}`;

export const renderWorkSection = ({ items, keepsNumbers }: SavedWork): Html =>
  markup`<h2 id="your-work">Your work</h2>
    <p>Your course progress, exercise code, checklists, and decisions are saved to your account, so they follow you to
      other browsers. Other users can't see them, unless you share a track's progress with its lead. You're using ${Math.ceil(measureWork(items) / 1_000)} kB of ${maxWorkBytes / 1_000_000} MB.</p>
    <form method="post" action="/account/numbers">
      ${
        keepsNumbers
          ? markup`<p>The numbers you enter in decisions and calculators, including costs, are saved to your account too.</p>
            ${deleteNumbersButton}`
          : markup`<p>The numbers you enter in decisions and calculators, including costs, stay in this browser, and signing out
              erases them. If you save them to your account, they'll be in the server's database and backups.</p>
            <button name="numbers" value="account">Save my numbers to my account</button>
            ${items.some(isNumbers) ? restoredNumbersNote : ""}`
      }
    </form>`;
