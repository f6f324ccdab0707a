import { formatClock, listRoles, listRolesWithClue } from "@fieldbook/drills";
import type { Drill, Role } from "@fieldbook/drills";
import { markup } from "../../drawing/dashboard/markup.ts";
import type { Content, Markup } from "../../drawing/dashboard/markup.ts";
import { renderButton, renderCard } from "./parts.ts";
import type { ViewState } from "./view-state.ts";

const lowercaseFirst = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

const duties: Readonly<Record<Role["kind"], string>> = {
  commander: "asks questions, makes decisions, and updates the status page, without a dashboard",
  liaison: "sees customer impact, client logs, and traces",
  engineer: "sees that service's graphs, instances, logs, and outgoing calls",
  scribe: "sees the change log and any shared documents",
};

/** Returns a role's link. Pass `moves` to sync a player who joined late or is out of sync. */
export const getRoleLink = ({ id }: Role, moves = ""): string => `#as.${id}${moves === "" ? "" : `,${moves}`}`;

function renderRoleList(roles: readonly Role[], moves?: string): Markup {
  const targetAttribute = moves !== undefined && markup` target="_blank"`;
  const items = roles.map(
    (role) =>
      markup`<li><a href="${getRoleLink(role, moves)}"${targetAttribute}>${role.name}</a>: ${duties[role.kind]}</li>`,
  );
  return markup`<ul>${items}</ul>`;
}

/** Renders the team rules, which appear after the walkthrough and on the facilitator's sheet. */
export function renderTeam(drill: Drill): Markup {
  if (drill.leads) {
    return markup`<section class="oc-team"><h2>With a team</h2><p>This drill is for one person to practice leading an incident. To lead a real team, choose another drill.</p></section>`;
  }
  return markup`<section class="oc-team"><h2>With a team</h2>
<p>One person is the incident commander and has no dashboard. Everyone else sees a different part of the system, so you have to talk. It takes about 20 minutes and needs no preparation.</p>
<ol>
<li>Everyone opens this page on their own phone or laptop and picks a role. If there are more roles than people, open the extra roles in more windows of the same browser. They stay in sync, so you only press each button once.</li>
<li>Everyone acknowledges the page at the same time. The commander asks the others what they see and decides what to do. A round of questions takes a minute, so everyone presses “Wait 1 min” after it.</li>
<li>The commander calls out each action. Everyone runs the same action, which keeps all the screens in sync. Compare predictions first.</li>
<li>At ${formatClock(drill, drill.ends)}, or when the commander ends the drill, debrief together on the commander's screen.</li>
</ol>
<h3>Roles</h3>${renderRoleList(listRoles(drill))}
<p class="oc-sheet-link">If you're facilitating, print the <a href="#sheet">facilitator's sheet</a>. It has a 45-minute agenda and all the answers, so nobody else should read it.</p></section>`;
}

/** Renders the facilitator's agenda. In print, the walkthrough follows it. */
export function renderSheet(drill: Drill): Markup | undefined {
  if (drill.leads) return undefined;
  const { clue } = drill.debrief;
  return markup`<section class="oc-sheet"><h2>Facilitator's sheet</h2>
<p>It has all the answers, so keep it to yourself. They apply to the team's first attempt, because “Play again” may move the fault.</p>
<ol>
<li><strong>5 minutes: set up.</strong> Everyone opens <span class="oc-url">this drill's page</span> and picks a role. Read the rules below aloud.</li>
<li><strong>15 minutes: play.</strong> Just listen, and note when the commander hears this: “${clue.description}” It's visible to the ${formatRolesWithClue(drill)}. If the team is stuck, ask the commander who hasn't spoken yet.</li>
<li><strong>20 minutes: debrief</strong> on the commander's screen. Before the commander answers the last question there, everyone says what they think went wrong. Then ask:
<ul><li>Who was the first to know what was wrong, and when did the commander hear it?</li><li>What did you assume that turned out to be wrong, and why did it seem right at the time?</li><li>What did nobody ask?</li></ul></li>
<li><strong>5 minutes: wrap up.</strong> The commander copies the postmortem. Agree on one thing to check in your own services.</li>
</ol></section>`;
}

/** Lists the roles that see the clue, such as "engineer for shop or engineer for orders". */
export const formatRolesWithClue = (drill: Drill): string =>
  listRolesWithClue(drill)
    .map(({ name }) => lowercaseFirst(name))
    .join(", ")
    .replace(/, ([^,]*)$/, " or $1");

const instructions = {
  alone:
    "You have no dashboard. Ask people what they see, and give each task one owner. Any numbers they give you stay up to date.",
  commander: "Ask the others what they see. Call out each action and the time, so that they can run it too.",
  other: "Tell the others what you see. When the commander calls out an action, run it here too.",
};

/** Renders a role's instructions. The commander also gets a link for each responder that opens at the current time. */
export function renderBriefing({ drill, role, attempt, teamMoves }: ViewState): Content {
  if (role === undefined) {
    return (
      drill.leads &&
      renderCard({ id: "role", title: "You're the incident commander" }, markup`<p>${instructions.alone}</p>`)
    );
  }
  const header = { id: "role", title: `You're the ${lowercaseFirst(role.name)}`, note: `Attempt ${attempt + 1}` };
  if (role.kind !== "commander") return renderCard(header, markup`<p>${instructions.other}</p>`);
  return renderCard(
    header,
    markup`<div class="oc-team"><p>${instructions.commander}</p><h3>On the call</h3>${renderRoleList(listRoles(drill).slice(1), teamMoves)}<p class="oc-muted">If someone joins late, or their screen shows a different time or attempt, send them their role's link.</p></div>`,
  );
}

/** Sends the other roles to the commander's screen, which has the status updates and the debrief. */
export const renderDrillOver = (): Markup =>
  markup`<div class="oc-splash"><h2 id="oc-headline" tabindex="-1">The drill is over.</h2><p>Take turns saying what you think went wrong, then debrief together on the commander's screen.</p>
<p class="oc-buttons">${renderButton("undo", "Undo the last step")}${renderButton("again", "Play again")}</p></div>`;
