import { isUserError } from "@fieldbook/kernel";
import { Hono } from "hono";
import type { HonoRequest } from "hono";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { localUser } from "./accounts/actor.ts";
import type { Users } from "./accounts/open-team.ts";
import type { TeamSettings } from "./accounts/team-settings.ts";
import { AnchorResolver } from "./anchors/anchor-resolver.ts";
import { readPublishedText } from "./anchors/published-text.ts";
import type { PublishedText } from "./anchors/published-text.ts";
import type { StaticSite } from "./app.ts";
import { BackgroundJob, startJob } from "./background-job.ts";
import { Counterexamples } from "./counterexamples/counterexamples.ts";
import { createDisputeMarkLoader, withLastMarks } from "./counterexamples/dispute-marks.ts";
import { Replayer } from "./counterexamples/replayer.ts";
import { ensureStoreId } from "./data/store-id.ts";
import { tableHasRows, toOpenError } from "./data/store.ts";
import type { Store } from "./data/store.ts";
import { createDiscussion } from "./discussion.ts";
import type { ServicesFeature } from "./discussion.ts";
import { BuildStatus } from "./edition/build-status.ts";
import { sendError, unfinishedPublish } from "./error-responses.ts";
import { createHeaderRoutes } from "./header/header-routes.ts";
import { describeTeamData } from "./local-data.ts";
import { openFieldbookStore } from "./open-fieldbook-store.ts";
import { createHealthRoutes, findReadinessProblem } from "./operations/health-routes.ts";
import type { Log } from "./operations/log.ts";
import { DatabaseMonitor } from "./outage/database-monitor.ts";
import { readDuringOutage } from "./outage/read-during-outage.ts";
import { startSweeping } from "./personal-data/sweep.ts";
import { withAccountMark } from "./saved-work/mark-pages.ts";
import { isForLocalhost } from "./security/same-site.ts";
import { isLoopback, serve } from "./serve.ts";
import type { RunningServer, ServeOptions } from "./serve.ts";
import { withServicesLink } from "./services/link-to-services.ts";
import type { Settings } from "./settings.ts";
import { warnIfUnwritable } from "./state-files.ts";
import { AcceptQueue } from "./suggestions/accept-queue.ts";
import type { AcceptSettings } from "./suggestions/accept-settings.ts";
import { closePublishedSuggestions } from "./suggestions/close-published.ts";
import { EditPlanner } from "./suggestions/edit-planner.ts";
import { readCheckout } from "./suggestions/served-checkout.ts";
import { readStoreRecord, writeStoreRecord } from "./team-store.ts";
import { readSiteTheme } from "./threads/pages/site-theme.ts";
import { readPublishedTracks } from "./tracks/published-tracks.ts";
import { createPageRedirects } from "./edition/moved-pages.ts";
import { startReminders } from "./edition/review-reminders.ts";

/** The operations for a site that's rebuilt while the server runs. */
export interface Publishing {
  /**
   * Reads the site's directory again, moves comments to its text, and returns its routes. An unreadable file
   * changes nothing. If it fails while moving comments, the earlier routes reject discussion writes until a later call
   * succeeds.
   */
  reopenSite(): Promise<ServeOptions>;
  /** Records the latest build's errors, or `undefined` if it succeeded. */
  reportBuild(failure: string | undefined): Promise<void>;
}

export interface StartedServer {
  /** Absent if the server has no discussion. */
  readonly publishing?: Publishing;
  readonly server: RunningServer;
  /** Drains in-flight requests and closes the store. */
  stop(): Promise<void>;
}

interface StartSettings extends Settings {
  /** Whether a server without accounts may show a database that has them. Default: false. */
  readonly showsTeamData?: boolean;
  /** Whether to record the store in the data directory as the team's. Default: false. */
  readonly recordsStore?: boolean;
  /** The edition that the site was built from. */
  readonly editionDir?: string | undefined;
  readonly accept?: AcceptSettings | undefined;
}

const accountCheckIntervalMs = 1_000;

/** Without accounts, the local user is the owner, until a team server creates an account in the same database. */
async function createLocalUsers(store: Store, settings: StartSettings, log: Log): Promise<Users> {
  if (settings.showsTeamData === true && (await tableHasRows(store.db, "user"))) {
    log.print("Warning: with FIELDBOOK_ACCOUNTS=off, anyone on this machine can read and change this team's threads.");
  }
  let hasTeam = false;
  let checkedAt = -Infinity;
  const identify = async () => {
    if (settings.showsTeamData !== true && !hasTeam && performance.now() - checkedAt > accountCheckIntervalMs) {
      if (await tableHasRows(store.db, "user")) hasTeam = true;
      checkedAt = performance.now();
      if (hasTeam) log.print(describeTeamData(settings));
    }
    return hasTeam ? undefined : localUser;
  };
  return {
    identify,
    // Without accounts, the site's files need no sign-in.
    lastKnown: {
      refresh: async () => void (await tableHasRows(store.db, "user")),
      admitReader: (_, send) => send(),
      canReadMetrics: (request) => !hasTeam && isForLocalhost(request),
    },
    createRoutes: () => createHealthRoutes(store),
    start: () => async () => {},
    close: async () => {},
  };
}

/** Accepting an edit takes a signed-in editor, so a server without accounts has no queue. */
async function openAcceptQueue(
  store: Store,
  settings: StartSettings,
  teamSettings: TeamSettings | undefined,
  log: Log,
) {
  const { accept, editionDir, dataDir } = settings;
  if (accept === undefined || editionDir === undefined || teamSettings === undefined) return undefined;
  await readCheckout(editionDir, new AbortController().signal).catch((error: unknown) =>
    log.print(
      `Warning: FIELDBOOK_ACCEPT_BRANCH is set, but Accept will fail until ${editionDir} is in a Git repository that this user can read, with a remote named origin. ${String(error)}`,
    ),
  );
  const workDir = join(dataDir, "serve", "accept");
  return new AcceptQueue(store, { ...accept, editionDir, workDir, publicUrl: teamSettings.publicUrl }, log.error);
}

/**
 * Opens the store and starts the server, with or without accounts.
 *
 * @param listen Serves the routes. See on-request/start-on-request.ts.
 * @throws ServeError, StoreError, or SettingsError, each with a fix in its message.
 */
export async function start(
  serveOptions: ServeOptions,
  settings: StartSettings,
  teamSettings: TeamSettings | undefined,
  log: Log,
  listen = serve,
): Promise<StartedServer> {
  const options = { ...serveOptions, publicUrl: settings.publicUrl, framedBy: settings.framedBy };
  if (teamSettings === undefined && !isLoopback(options.host)) {
    log.print("Discussion is disabled. Without accounts, it's only available on localhost.");
    const server = await listen({ ...options, discussion: createHealthRoutes() });
    return { server, stop: () => server.close() };
  }
  const store = await openFieldbookStore(settings);
  try {
    const storeId = await ensureStoreId(store, readStoreRecord(settings.dataDir)?.id);
    const builds = new BuildStatus(store);
    const people =
      teamSettings === undefined
        ? await createLocalUsers(store, settings, log)
        : // Load the account code only if accounts are enabled.
          await (await import("./accounts/open-team.ts")).openTeam(store, { settings, teamSettings, log, builds });
    const acceptQueue = await openAcceptQueue(store, settings, teamSettings, log);
    const monitor = new DatabaseMonitor(store, () => people.lastKnown.refresh(), log);
    const context = { store, settings, teamSettings, log, builds, people, acceptQueue, monitor };
    let site = await openSite(options, context);
    await people.lastKnown.refresh();
    const server = await listen(site.options);
    // This comes last, so that a failed first start doesn't tie the directory to a store.
    if (settings.recordsStore === true) warnIfUnwritable(() => writeStoreRecord(settings, storeId), log.print);
    void monitor.check();
    let jobs = Promise.resolve(site.startJobs());
    void acceptQueue?.run();
    const stopSweeping = startSweeping(store, teamSettings?.sessionLimits, log.error);
    const notices = new BackgroundJob(() => builds.saveNotices(), log.error);
    const reportBuild = (failure: string | undefined): Promise<void> => {
      builds.record(failure);
      return notices.run();
    };
    const reopenSite = async (): Promise<ServeOptions> => {
      site = await openSite(options, context, site);
      // A slow mail server can delay the old jobs, and requests shouldn't wait for that.
      jobs = jobs
        .then((stopJobs) => stopJobs())
        .catch(log.error)
        .then(site.startJobs);
      await reportBuild(undefined);
      return site.options;
    };
    return {
      server,
      publishing: { reopenSite, reportBuild },
      stop: async () => {
        await server.close();
        await Promise.all([site.retire(), acceptQueue?.stop()]);
        await Promise.all([jobs.then((stopJobs) => stopJobs()), people.close()]);
        await Promise.all([stopSweeping(), notices.stop(), monitor.stop()]);
        await store.close();
      },
    };
  } catch (error) {
    const isDatabaseDown = !isUserError(error) && (await findReadinessProblem(store)) !== undefined;
    await store.close();
    throw isDatabaseDown ? toOpenError(error, settings) : error;
  }
}

/** The parts of a server that outlast a build. */
interface ServerContext {
  readonly store: Store;
  readonly settings: StartSettings;
  readonly teamSettings: TeamSettings | undefined;
  readonly log: Log;
  readonly builds: BuildStatus;
  readonly people: Users;
  readonly acceptQueue: AcceptQueue | undefined;
  readonly monitor: DatabaseMonitor;
}

/** The build that's being served while the next one opens. */
interface ReplacedSite {
  readonly text: PublishedText | undefined;
  retire(): Promise<void>;
}

/** The account API uses no page IDs, so an owner can still revoke access during an unfinished publish. */
const accountApis = new Set(["account", "people", "invitations"].map((name) => `/api/v1/${name}`));

const isDiscussionWrite = ({ method, path }: HonoRequest): boolean =>
  method !== "GET" && method !== "HEAD" && !accountApis.has(path.split("/", 4).join("/"));

/** A container has the built site, but may not have the edition's files. */
const createPlanner = (text: PublishedText | undefined, { editionDir }: StartSettings): EditPlanner | undefined =>
  text?.sources !== undefined && editionDir !== undefined && existsSync(editionDir)
    ? new EditPlanner(text.sources, editionDir)
    : undefined;

/** Creates the routes and background jobs for one build of the site. */
async function openSite(
  options: ServeOptions,
  { store, settings, teamSettings, log, builds, people, acceptQueue, monitor }: ServerContext,
  replaced?: ReplacedSite,
) {
  const { folder } = options;
  // Read the files first, so that a bad one leaves the replaced site fully working.
  const text = readPublishedText(folder, replaced?.text);
  const tracks = readPublishedTracks(folder);
  const services = await openServices(settings, folder, store);
  await replaced?.retire();
  const resolver = text && new AnchorResolver(store, text);
  await resolver?.publish(replaced?.text);
  const counterexamples = new Counterexamples(store, new Replayer());
  const discussion = createDiscussion({
    store,
    subjects: { resolver, counterexamples, planner: createPlanner(text, settings), acceptQueue },
    services,
    builds,
    identify: people.identify,
    localOnly: teamSettings === undefined,
    publicUrl: settings.publicUrl,
    siteDir: folder,
    onError: log.error,
    team: people.team,
    sendsMail: people.team !== undefined && store.sendsMail,
  });
  const redirects = await createPageRedirects(store, text);
  const header = createHeaderRoutes({ store, identify: people.identify, text, builds, onError: log.error });
  const theme = readSiteTheme(folder);
  let isRetired = false;
  const routes = new Hono()
    .route("/", header)
    .route("/", people.createRoutes(theme, tracks))
    .use(async (context, next) =>
      isRetired && isDiscussionWrite(context.req) ? sendError(context, unfinishedPublish, theme) : next(),
    )
    .route("/", redirects)
    .route("/", discussion);
  const marks = withLastMarks(createDisputeMarkLoader(counterexamples, log.error), monitor);
  const linked = services === undefined ? marks : withServicesLink(marks);
  const additions = teamSettings === undefined ? linked : withAccountMark(linked);
  const createBypass = (site: StaticSite) => readDuringOutage({ monitor, people, redirects, onError: log.error }, site);
  const stopReminders = startReminders(store, text ?? {}, log.error);
  const stopClosing = text && startJob(() => closePublishedSuggestions(store, text), log.error);
  return {
    text,
    options: { ...options, discussion: routes, additions, createBypass },
    /** Sends email, and replays disputes in case the engine or a claim has changed. Returns a function that stops both. */
    startJobs: () => {
      const stopMailing = people.start(theme, services, text);
      const stopReplaying = text && startJob(() => counterexamples.replayAll(), log.error);
      return async (): Promise<void> => void (await Promise.all([stopReplaying?.(), stopMailing()]));
    },
    /** Stops the writes that use this build's page IDs, which the next build may change. */
    retire: async (): Promise<void> => {
      isRetired = true;
      await resolver?.retire();
      await Promise.all([stopReminders(), stopClosing?.()]);
    },
  };
}

/** Opens the organization's services, if configured. The code is imported lazily because it's large. */
async function openServices(
  { readinessDir }: Settings,
  siteDir: string,
  store: Store,
): Promise<ServicesFeature | undefined> {
  if (readinessDir === undefined) return undefined;
  const module = await import("./services/open-services.ts");
  const { createServicesFeature } = await import("./services/services-feature.ts");
  const services = module.openServices(readinessDir, siteDir, store);
  // A large directory takes seconds to read, so read it before the first request. Later requests report any errors.
  await services.read().catch(() => undefined);
  return createServicesFeature(services, store);
}
