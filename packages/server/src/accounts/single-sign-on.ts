import { AsyncLocalStorage } from "node:async_hooks";
import type { GenericOAuthConfig } from "better-auth/plugins/generic-oauth";
import type { Transaction } from "kysely";
import type { Tables } from "../data/schema.ts";
import type { Store } from "../data/store.ts";
import { upsertPerson } from "../threads/people.ts";
import { getAccountDatabase, oidcProvider } from "./account-tables.ts";
import { findDenial, findLinkedUser, revokeIfLeft } from "./admission-rules.ts";
import { recordAuditEvent } from "./audit-log.ts";
import { liftIdentityBlock } from "./blocked-identities.ts";
import { recordFailedSignIn } from "./failed-sign-ins.ts";
import { findActor } from "./find-actor.ts";
import { defaultRoleRules, syncProfile } from "./sync-profile.ts";
import { OidcClient, ProviderError } from "./oidc-client.ts";
import type { OidcSettings } from "./oidc-client.ts";
import type { Profile } from "./provider-profile.ts";
import { findClaim, hasGroupOverage, readClaim, readEmail, readName } from "./provider-profile.ts";
import { createSignIn, ignoreClientError } from "./sign-in.ts";
import type { SignIn, SignInSettings } from "./sign-in.ts";
import { bindLinksToIssuer, getIdentity, linkIfApproved } from "./sso-links.ts";
import { denials, explainProviderError, groupOverage } from "./sso-failures.ts";
import type { Denial } from "./sso-failures.ts";
import { buildSignInUrl } from "./return-url.ts";

/** Avoids retrying an unresponsive provider for every visitor. */
const discoveryRetryMs = 5_000;

/** Matches errors caused by the provider. Other errors concern the user and are shown to them. */
const providerErrors = /^(?:Failed to validate|Provider|Discovery|Unable to derive|OAuth issuer)/;

/** What a callback request has learned about the user. */
interface Attempt {
  profile?: Profile;
  denial?: Denial;
}

/** Handles sign-in through the team's OpenID Connect provider. */
export class SingleSignOn {
  readonly #store: Store;
  readonly #settings: SignInSettings & { readonly oidc: OidcSettings };
  readonly #onError: (error: unknown) => void;
  #signIn: SignIn | undefined;
  #failedAt = 0;
  readonly #attempts = new AsyncLocalStorage<Attempt>();

  constructor(
    store: Store,
    settings: SignInSettings & { readonly oidc: OidcSettings },
    onError: (error: unknown) => void,
  ) {
    this.#store = store;
    this.#settings = settings;
    this.#onError = onError;
  }

  /**
   * @param to The URL to open after sign-in.
   * @returns The provider's URL and the state cookie, or undefined if the provider is unavailable. The log has the
   * reason.
   */
  async start(headers: Headers, to: string): Promise<{ readonly url: string; readonly headers: Headers } | undefined> {
    const signIn = await this.#ensureDiscovered();
    if (signIn === undefined) return undefined;
    const body = {
      provider: oidcProvider,
      callbackURL: to,
      errorCallbackURL: buildSignInUrl(to),
      disableRedirect: true,
    };
    const result = await signIn.api.signInSocial({ body, headers, returnHeaders: true }).catch(ignoreClientError);
    const url = result?.response.url;
    return result === undefined || url === undefined ? undefined : { url, headers: result.headers };
  }

  /** Runs discovery on first use. Returns undefined while the provider is unavailable. */
  async #ensureDiscovered(): Promise<SignIn | undefined> {
    if (this.#signIn !== undefined) return this.#signIn;
    if (Date.now() - this.#failedAt < discoveryRetryMs) return undefined;
    try {
      const signIn = await this.#discover();
      return (this.#signIn ??= signIn);
    } catch (error) {
      if (!(error instanceof ProviderError)) throw error;
      this.#failedAt = Date.now();
      this.#onError(`Single sign-on is unavailable. ${error.message}`);
      return undefined;
    }
  }

  /** @throws ProviderError */
  async #discover(): Promise<SignIn> {
    const client = await OidcClient.discover(this.#settings.oidc, this.#roleClaim);
    this.#checkIssuer(client);
    const usersWithMultipleLinks = await bindLinksToIssuer(this.#store, client.issuer);
    if (usersWithMultipleLinks.length > 0) {
      const pages = usersWithMultipleLinks.map((id) => `/people/${id}/`).join(", ");
      this.#onError(
        `An earlier release linked more than one SSO identity to these accounts: ${pages}. Unless you expected that, approve single sign-on for them again, which removes the old links.`,
      );
    }
    const onProblem = (message: string, cause: unknown): void => {
      if (cause instanceof ProviderError) this.#onError(`Single sign-on failed. ${cause.message}`);
      else if (providerErrors.test(message)) this.#onError(`Single sign-on failed. ${message}.`);
    };
    const signIn = createSignIn(this.#store, { ...this.#settings, onProblem, provider: this.#configure(client) });
    // better-auth fetches the discovery document again, without a timeout, and every request would wait for that.
    await client.awaitDiscovery(signIn.$context);
    return signIn;
  }

  /** The claim that determines roles. Undefined without `FIELDBOOK_OIDC_ROLES`. */
  get #roleClaim(): string | undefined {
    const { claim, roles } = this.#settings.roleRules ?? defaultRoleRules;
    return roles.size === 0 ? undefined : claim;
  }

  #configure(client: OidcClient): GenericOAuthConfig {
    const { discoveryUrl, clientId, clientSecret } = this.#settings.oidc;
    return {
      providerId: oidcProvider,
      discoveryUrl,
      clientId,
      clientSecret,
      scopes: [...client.scopes],
      pkce: true,
      requireIdTokenVerification: true,
      getToken: (code) => client.exchangeCode(code),
      accountSubject: ({ profile }) => getIdentity(profile),
      // better-auth calls this after it has verified the ID token, and before it looks up the link.
      getUserInfo: async (tokens) => {
        const onUnverified = ({ message }: ProviderError): void =>
          this.#onError(`Single sign-on couldn't check whether an address is verified. ${message}`);
        const profile = await client.readProfile(tokens, onUnverified).catch((error: unknown) => {
          if (!(error instanceof ProviderError)) throw error;
          this.#onError(`Single sign-on failed. ${error.message}`);
        });
        if (profile === undefined || readClaim(profile, "sub") === "") return null;
        if (await linkIfApproved(this.#store, profile))
          await liftIdentityBlock(getAccountDatabase(this.#store), profile);
        const rules = this.#settings.roleRules ?? defaultRoleRules;
        const user = await findLinkedUser(this.#store, profile);
        const denial = await findDenial(this.#store, rules, profile, user);
        if (denial !== undefined && user !== undefined) await revokeIfLeft(this.#store, rules, profile, user);
        Object.assign(this.#attempts.getStore() ?? {}, { profile, denial });
        if (denial !== undefined) return null;
        const email = user?.email ?? readEmail(profile);
        const identity = { iss: profile["iss"], sub: readClaim(profile, "sub") };
        return { ...identity, email, name: readName(profile, email), emailVerified: false };
      },
    };
  }

  /** @throws ProviderError if the discovery document names an issuer that the administrator didn't choose. */
  #checkIssuer({ issuer, hasExpectedIssuer }: OidcClient): void {
    if (issuer.includes("{tenantid}")) {
      throw new ProviderError(
        "FIELDBOOK_OIDC_DISCOVERY_URL is shared by all Entra ID tenants. Replace common or organizations in it with your tenant's ID.",
      );
    }
    if (hasExpectedIssuer) return;
    const isPinned = this.#settings.oidc.issuer !== undefined;
    const problem = `${isPinned ? "FIELDBOOK_OIDC_ISSUER" : "FIELDBOOK_OIDC_DISCOVERY_URL"} doesn't match the issuer in the discovery document, ${JSON.stringify(issuer)}. If that's your provider, set FIELDBOOK_OIDC_ISSUER to it.`;
    throw new ProviderError(problem);
  }

  /** Logs a missing role claim, which is usually a configuration error. Some providers also omit an empty list. */
  #warnIfClaimMissing(profile: Profile): void {
    const claim = this.#roleClaim;
    if (claim === undefined || findClaim(profile, claim) !== undefined) return;
    this.#onError(
      hasGroupOverage(profile, claim)
        ? `A user was given the lowest role. ${groupOverage}`
        : `The provider sent no "${claim}" claim in the ID token or UserInfo, so the default role applies. Unless this user has no groups, check FIELDBOOK_OIDC_ROLE_CLAIM, FIELDBOOK_OIDC_SCOPES, and the provider's claim mapping.`,
    );
  }

  /** Logs why a callback failed, and returns the redirect that tells the user. */
  #explainFailure(request: Request, response: Response, denial: Denial | undefined): Response {
    const target = new URL(response.headers.get("Location") ?? "/sign-in/", this.#settings.publicUrl);
    if (denial !== undefined) {
      this.#onError(`Single sign-on failed. ${denials[denial]}`);
      target.searchParams.set("error", denial);
      const headers = new Headers(response.headers);
      headers.set("Location", target.pathname + target.search);
      return new Response(null, { status: 303, headers });
    }
    const query = new URL(request.url).searchParams;
    const code = query.get("error");
    // The codes differ if better-auth rejected the callback itself.
    if (code !== null && code === target.searchParams.get("error")) {
      this.#onError(`Single sign-on failed. ${explainProviderError(code, query.get("error_description"))}`);
    }
    return response;
  }

  /** Handles the provider's callback. Users who are denied get an explanation and no session. */
  async finish(request: Request, ipAddress: string): Promise<Response> {
    const signIn = await this.#ensureDiscovered();
    if (signIn === undefined) return redirectTo("/sign-in/?error=provider_away");
    const attempt: Attempt = {};
    const response = await this.#attempts.run(attempt, () => signIn.handler(request));
    const cookies = response.headers.getSetCookie().map((cookie) => cookie.split(";")[0] ?? "");
    const session = await signIn.api.getSession({ headers: new Headers({ Cookie: cookies.join("; ") }) });
    const { profile, denial } = attempt;
    const recordRejection = (email: string) =>
      recordFailedSignIn(this.#store, { email, ipAddress, method: "provider" });
    if (session === null) {
      if (profile !== undefined) await recordRejection(readEmail(profile));
      return this.#explainFailure(request, response, denial);
    }
    const { id, email } = session.user;
    const db = getAccountDatabase(this.#store);
    const entries = db.selectFrom("audit_entry").select("sequence").where("subject", "=", id);
    const isNew = (await entries.where("action", "=", "person.joined").executeTakeFirst()) === undefined;
    const actor = await findActor(db, id);
    if (actor === undefined) {
      await db.deleteFrom("session").where("userId", "=", id).execute();
      await recordRejection(email);
      return redirectTo("/sign-in/?error=shut_out");
    }
    this.#warnIfClaimMissing(profile ?? {});
    await syncProfile(this.#store, this.#settings.roleRules ?? defaultRoleRules, profile ?? {}, {
      userId: id,
      isNew,
    });
    await db.transaction().execute(async (tx) => {
      await tx.updateTable("session").set({ provider: oidcProvider }).where("id", "=", session.session.id).execute();
      const name = (await findActor(tx, id))?.name ?? readName(profile ?? {}, email);
      const event = { actorId: id, subject: id, detail: "by single sign-on" };
      if (isNew) await recordAuditEvent(this.#store, tx, { ...event, action: "person.joined" });
      // A blocked identity only gets this far with an invitation.
      if (isNew) await liftIdentityBlock(tx, profile ?? {});
      await recordAuditEvent(this.#store, tx, { ...event, action: "session.began" });
      await upsertPerson(tx as unknown as Transaction<Tables>, { id, name });
    });
    return response;
  }
}

const redirectTo = (url: string): Response => new Response(null, { status: 303, headers: { Location: url } });
