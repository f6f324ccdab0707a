import type { Hono } from "hono";
import type { PublishedText } from "../anchors/published-text.ts";
import type { Store } from "../data/store.ts";
import type { ServicesFeature } from "../discussion.ts";
import type { BuildStatus } from "../edition/build-status.ts";
import { mailBuildNotices } from "../edition/mail-build-notices.ts";
import { openMailServer } from "../mail/mail-server.ts";
import { startMailing } from "../mail/start-mailing.ts";
import type { MailRound } from "../mail/start-mailing.ts";
import type { Log } from "../operations/log.ts";
import type { Settings } from "../settings.ts";
import { readSiteTheme } from "../threads/pages/site-theme.ts";
import { getAccountDatabase } from "./account-tables.ts";
import type { Actor } from "./actor.ts";
import { buildSecretUrl } from "./link-emails.ts";
import { createTeam } from "./team.ts";
import type { Team } from "./team.ts";
import type { TeamSettings } from "./team-settings.ts";
import { endPasswordSessions } from "./password-sessions.ts";

/** The handbook's users: either a team with accounts or the local user. */
export interface Users {
  readonly identify: (request: Request) => Promise<Actor | undefined>;
  /** Authentication and health routes, which are mounted first. */
  readonly routes: Hono;
  readonly team?: Team;
  /**
   * Starts background work once the server is listening.
   * @returns A function that stops it.
   */
  start(services: ServicesFeature | undefined, text?: PublishedText): () => Promise<void>;
}

export interface OpenTeamOptions {
  readonly settings: Settings;
  readonly teamSettings: TeamSettings;
  readonly siteDir: string;
  readonly log: Log;
  readonly builds: BuildStatus;
}

/** Sets up accounts and email for a team. Until there's an owner, every start prints the setup link. */
export async function openTeam(
  store: Store,
  { settings, teamSettings, siteDir, log, builds }: OpenTeamOptions,
): Promise<Users> {
  const { publicUrl } = teamSettings;
  const theme = readSiteTheme(siteDir);
  const { company } = theme;
  const mailServer = settings.mail === undefined ? undefined : openMailServer({ ...settings.mail, publicUrl, company });
  const team = createTeam({
    store,
    settings: teamSettings,
    theme: { ...theme, hasServices: settings.readinessDir !== undefined },
    deliver: mailServer?.deliver,
    onError: log.error,
  });
  // Requests check this too, but an idle session would come back if the setting were turned off again.
  if (team.accounts.limitsPasswords) await endPasswordSessions(getAccountDatabase(store));
  const secret = await team.accounts.setUp();
  return {
    identify: team.identify,
    routes: team.routes,
    team,
    start: (services, text) => {
      if (secret !== undefined) {
        const link = buildSecretUrl(publicUrl, "invitation", secret);
        log.print(`There's no owner yet. Open this link to become the owner: ${link}`);
      }
      const sendAccountMail: MailRound = async (round) => {
        await team.mailer.sendUnsent();
        await team.invitations.send(round);
        await mailBuildNotices(store, builds, round);
        await services?.mail(round);
      };
      const lookUpEmail = (id: string) => findEmail(store, id);
      const mailing = startMailing(store, settings, {
        site: publicUrl,
        company,
        text,
        lookUpEmail,
        extraRound: sendAccountMail,
        onError: log.error,
      });
      return async () => void (await Promise.all([mailing.stop(), mailServer?.close(team.mailer.idle())]));
    },
  };
}

/** Returns a user's email address, or undefined if they don't exist or are blocked. */
async function findEmail(store: Store, id: string): Promise<string | undefined> {
  const user = getAccountDatabase(store).selectFrom("user").select(["email", "shutOut"]).where("id", "=", id);
  const row = await user.executeTakeFirst();
  return row === undefined || Boolean(row.shutOut) ? undefined : row.email;
}
