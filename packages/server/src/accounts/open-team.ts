import type { PublishedTrack } from "@fieldbook/content/progress";
import type { Context, Hono } from "hono";
import { addHeaders } from "../add-headers.ts";
import type { PublishedText } from "../anchors/published-text.ts";
import type { Store } from "../data/store.ts";
import type { ServicesFeature } from "../discussion.ts";
import type { BuildStatus } from "../edition/build-status.ts";
import { mailBuildNotices } from "../edition/mail-build-notices.ts";
import { openMailServer, tagSubject } from "../mail/mail-server.ts";
import { startMailing } from "../mail/start-mailing.ts";
import type { MailRound } from "../mail/start-mailing.ts";
import type { Log } from "../operations/log.ts";
import { buildTransportHeaders } from "../security-headers.ts";
import type { Settings } from "../settings.ts";
import type { SiteTheme } from "../threads/pages/site-theme.ts";
import { AccessSnapshot } from "./access-snapshot.ts";
import { markSignedIn } from "./account-cookie.ts";
import { getAccountDatabase } from "./account-tables.ts";
import type { Actor } from "./actor.ts";
import { buildSecretUrl } from "./link-emails.ts";
import { privateCaching } from "./require-sign-in.ts";
import { createTeam } from "./team.ts";
import type { Team } from "./team.ts";
import type { TeamSettings } from "./team-settings.ts";
import { endPasswordSessions } from "./password-sessions.ts";

/** The access that users had when the database last responded. */
export interface LastKnownAccess {
  /** @throws If the database is down. */
  refresh(): Promise<void>;
  /** Returns the response from `send` if the request's user could read the site's files, and otherwise undefined. */
  admitReader(context: Context, send: () => Promise<Response | undefined>): Promise<Response | undefined>;
  canReadMetrics(request: Request): boolean;
}

/** The handbook's users: either a team with accounts or the local user. Rate limits and unsent email outlast a build. */
export interface Users {
  readonly identify: (request: Request) => Promise<Actor | undefined>;
  readonly lastKnown: LastKnownAccess;
  readonly team?: Team;
  /** Creates the authentication and health routes for one build. Mount them first. */
  createRoutes(theme: SiteTheme, tracks: readonly PublishedTrack[]): Hono;
  /**
   * Starts one build's background work once the server is listening.
   * @returns A function that stops it.
   */
  start(theme: SiteTheme, services: ServicesFeature | undefined, text?: PublishedText): () => Promise<void>;
  /** Waits briefly for password reset emails, then aborts them. */
  close(): Promise<void>;
}

export interface OpenTeamOptions {
  readonly settings: Settings;
  readonly teamSettings: TeamSettings;
  readonly log: Log;
  readonly builds: BuildStatus;
}

/** Sets up accounts and email for a team. Until there's an owner, every start prints the setup link. */
export async function openTeam(store: Store, { settings, teamSettings, log, builds }: OpenTeamOptions): Promise<Users> {
  const { publicUrl } = teamSettings;
  let company: string | undefined;
  const mailServer = settings.mail === undefined ? undefined : openMailServer({ ...settings.mail, publicUrl });
  const team = createTeam({
    store,
    settings: teamSettings,
    deliver: mailServer && ((mail) => mailServer.deliver({ ...mail, subject: tagSubject(mail.subject, company) })),
    onError: log.error,
  });
  // Requests check this too, but an idle session would come back if the setting were turned off again.
  if (team.accounts.limitsPasswords) await endPasswordSessions(getAccountDatabase(store));
  let secret = await team.accounts.setUp();
  return {
    identify: team.identify,
    lastKnown: rememberAccess(store, teamSettings),
    team,
    createRoutes: (theme, tracks) =>
      team.createRoutes({ ...theme, hasServices: settings.readinessDir !== undefined }, tracks),
    start: (theme, services, text) => {
      company = theme.company;
      if (secret !== undefined) {
        const link = buildSecretUrl(publicUrl, "invitation", secret);
        log.print(`There's no owner yet. Open this link to become the owner: ${link}`);
        // By the next publish, someone may have used the link.
        secret = undefined;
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
      return () => mailing.stop();
    },
    close: async () => mailServer?.close(team.mailer.idle()),
  };
}

function rememberAccess(store: Store, settings: TeamSettings): LastKnownAccess {
  const snapshot = new AccessSnapshot(store, settings);
  return {
    refresh: () => snapshot.refresh(),
    canReadMetrics: (request) => snapshot.hasOwnerToken(request),
    admitReader: async (context, send) => {
      const userId = await snapshot.findReader(context.req.raw);
      const response = userId === undefined ? undefined : await send();
      if (userId === undefined || response === undefined) return undefined;
      context.res = response;
      markSignedIn(context, settings.publicUrl, userId);
      addHeaders(context, { ...privateCaching, ...buildTransportHeaders(settings.publicUrl) });
      return context.res;
    },
  };
}

/** Returns a user's email address, or undefined if they don't exist or are blocked. */
async function findEmail(store: Store, id: string): Promise<string | undefined> {
  const user = getAccountDatabase(store).selectFrom("user").select(["email", "shutOut"]).where("id", "=", id);
  const row = await user.executeTakeFirst();
  return row === undefined || Boolean(row.shutOut) ? undefined : row.email;
}
