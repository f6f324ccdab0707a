import * as v from "valibot";
import { findClaim, readEmail, readVerification } from "./provider-profile.ts";
import type { Profile } from "./provider-profile.ts";

/** OpenID Connect settings. */
export interface OidcSettings {
  /** For example, "https://login.example.org/.well-known/openid-configuration". */
  readonly discoveryUrl: string;
  /** Default: the issuer that `discoveryUrl` names. */
  readonly issuer?: string;
  readonly clientId: string;
  readonly clientSecret: string;
  /** Default: `openid profile email`, plus `groups` if roles need it and the provider offers it. */
  readonly scopes?: readonly string[];
  /** The timeout for each request to the provider. Default: 10,000. */
  readonly timeoutMs?: number;
}

/** A failed request to the provider. The message is written for the administrator's log. */
export class ProviderError extends Error {
  override readonly name = "ProviderError";
}

const defaultTimeoutMs = 10_000;
const describeTimeout = (timeoutMs: number): string => `no response within ${timeoutMs / 1_000} s`;

const url = v.pipe(v.string(), v.url());
const discoverySchema = v.object({
  issuer: v.string(),
  authorization_endpoint: url,
  token_endpoint: url,
  jwks_uri: v.string(),
  userinfo_endpoint: v.nullish(url),
  scopes_supported: v.nullish(v.array(v.string())),
  token_endpoint_auth_methods_supported: v.nullish(v.array(v.string())),
});
type Discovery = v.InferOutput<typeof discoverySchema>;

const tokensSchema = v.object({ id_token: v.string(), access_token: v.optional(v.string()) });
const errorSchema = v.object({ error: v.string(), error_description: v.optional(v.string()) });

export interface Tokens {
  readonly idToken?: string | undefined;
  readonly accessToken?: string | undefined;
}

interface AuthorizationCode {
  readonly code: string;
  readonly redirectURI: string;
  readonly codeVerifier?: string | undefined;
}

const authMethods = ["client_secret_post", "client_secret_basic"] as const;
type AuthMethod = (typeof authMethods)[number];

/** Sends back-channel sign-in requests. better-auth's requests have no timeout and ignore most discovery metadata. */
export class OidcClient {
  readonly #settings: OidcSettings;
  readonly #discovery: Discovery;
  readonly #roleClaim: string | undefined;
  /** In the order to try them. Discovery lists the provider's methods, but a client may be registered for only one. */
  #authMethods: readonly AuthMethod[];

  /**
   * @param roleClaim The claim that determines roles, if `FIELDBOOK_OIDC_ROLES` is set.
   * @throws ProviderError if the provider is unreachable or unusable.
   */
  static async discover(settings: OidcSettings, roleClaim: string | undefined): Promise<OidcClient> {
    const { ok, status, body } = await request("FIELDBOOK_OIDC_DISCOVERY_URL", settings.discoveryUrl, {}, settings);
    if (!ok) throw new ProviderError(`FIELDBOOK_OIDC_DISCOVERY_URL: the provider returned ${status}. Check the URL.`);
    const parsed = v.safeParse(discoverySchema, body);
    if (parsed.success) return new OidcClient(settings, parsed.output, roleClaim);
    throw new ProviderError(
      "FIELDBOOK_OIDC_DISCOVERY_URL: no discovery document found. Its URL usually ends in /.well-known/openid-configuration.",
    );
  }

  private constructor(settings: OidcSettings, discovery: Discovery, roleClaim: string | undefined) {
    this.#settings = settings;
    this.#discovery = discovery;
    this.#roleClaim = roleClaim;
    const supported = discovery.token_endpoint_auth_methods_supported;
    // Without a list, the standard's default is HTTP Basic.
    this.#authMethods = supported
      ? authMethods.filter((authMethod) => supported.includes(authMethod))
      : authMethods.toReversed();
    if (this.#authMethods.length === 0) {
      throw new ProviderError(`The provider supports neither ${authMethods.join(" nor ")}. Enable one of them.`);
    }
  }

  get issuer(): string {
    return this.#discovery.issuer;
  }

  /** Whether the issuer is the configured one, or else matches the URL (OpenID Connect Discovery, section 4.3). */
  get hasExpectedIssuer(): boolean {
    if (this.#settings.issuer !== undefined) return this.issuer === this.#settings.issuer;
    const { origin, pathname } = new URL(this.#settings.discoveryUrl);
    const expected = URL.parse(`${this.issuer.replace(/\/$/, "")}/.well-known/openid-configuration`);
    return expected?.href === origin + pathname;
  }

  get scopes(): readonly string[] {
    // Some providers send groups only for this scope, and others reject a scope they don't know.
    const needsGroups = this.#roleClaim !== undefined && this.#discovery.scopes_supported?.includes("groups") === true;
    return this.#settings.scopes ?? ["openid", "profile", "email", ...(needsGroups ? ["groups"] : [])];
  }

  /**
   * Waits for another library's discovery request, for as long as we'd wait for our own.
   *
   * @throws ProviderError if it takes longer.
   */
  async awaitDiscovery(discovery: Promise<unknown>): Promise<void> {
    const { discoveryUrl, timeoutMs = defaultTimeoutMs } = this.#settings;
    const message = `FIELDBOOK_OIDC_DISCOVERY_URL: ${new URL(discoveryUrl).host} is unreachable (${describeTimeout(timeoutMs)}).`;
    const { promise: timeout, reject } = Promise.withResolvers<never>();
    const timer = setTimeout(() => reject(new ProviderError(message)), timeoutMs);
    await Promise.race([discovery, timeout]).finally(() => clearTimeout(timer));
  }

  /** @throws ProviderError */
  async exchangeCode(code: AuthorizationCode): Promise<Tokens> {
    let reason = "";
    for (const method of this.#authMethods) {
      const { ok, status, body } = await this.#requestTokens(code, method);
      if (ok) {
        this.#authMethods = [method, ...this.#authMethods.filter((other) => other !== method)];
        if (v.is(tokensSchema, body)) return { idToken: body.id_token, accessToken: body.access_token };
        throw new ProviderError(
          "The token endpoint returned no ID token. Check that the client may use the openid scope.",
        );
      }
      reason = v.is(errorSchema, body)
        ? [body.error, body.error_description].filter(Boolean).join(": ")
        : `status ${status}`;
      if (status !== 401 && !/^(?:invalid|unauthorized)_client/.test(reason)) {
        throw new ProviderError(`The token endpoint rejected the request (${reason}).`);
      }
    }
    const methods = this.#authMethods.join(" and ");
    throw new ProviderError(
      `The provider rejected FIELDBOOK_OIDC_CLIENT_ID or FIELDBOOK_OIDC_CLIENT_SECRET with ${methods} (${reason}).`,
    );
  }

  #requestTokens({ code, redirectURI, codeVerifier = "" }: AuthorizationCode, method: AuthMethod) {
    const { clientId, clientSecret } = this.#settings;
    const isBasic = method === "client_secret_basic";
    const body = new URLSearchParams({
      grant_type: "authorization_code",
      code,
      redirect_uri: redirectURI,
      code_verifier: codeVerifier,
      ...(!isBasic && { client_id: clientId, client_secret: clientSecret }),
    });
    // RFC 6749, section 2.3.1: both parts are form-encoded first.
    const credentials = btoa(`${encodeURIComponent(clientId)}:${encodeURIComponent(clientSecret)}`);
    const headers = { Accept: "application/json", ...(isBasic && { Authorization: `Basic ${credentials}` }) };
    const init = { method: "POST", body, headers, redirect: "error" } as const;
    return request("Token endpoint", this.#discovery.token_endpoint, init, this.#settings);
  }

  /**
   * Returns the ID token's claims, filled in from UserInfo if the email address, its verification, or the role claim is
   * missing. The caller must have verified the ID token.
   *
   * @param onUnverified Called if UserInfo fails and was only needed to verify the address. Most sign-ins don't depend
   * on that, so they continue.
   * @throws ProviderError if UserInfo fails and was needed for more. Continuing without it would demote the user.
   */
  async readProfile(
    { idToken = "", accessToken }: Tokens,
    onUnverified: (error: ProviderError) => void,
  ): Promise<Profile> {
    const claims = JSON.parse(Buffer.from(idToken.split(".")[1] ?? "", "base64url").toString()) as Profile;
    const endpoint = this.#discovery.userinfo_endpoint;
    const hasRequired = ["email", this.#roleClaim ?? "email"].every((name) => findClaim(claims, name) !== undefined);
    const isComplete = hasRequired && readVerification(claims) !== undefined;
    if (isComplete || !endpoint || accessToken === undefined) return claims;
    try {
      return mergeClaims(claims, await this.#requestUserInfo(endpoint, accessToken, claims["sub"]));
    } catch (error) {
      if (!hasRequired || !(error instanceof ProviderError)) throw error;
      onUnverified(error);
      return claims;
    }
  }

  async #requestUserInfo(endpoint: string, accessToken: string, subject: unknown): Promise<Profile> {
    const init = { headers: { Authorization: `Bearer ${accessToken}` }, redirect: "error" } as const;
    const { ok, status, body } = await request("UserInfo endpoint", endpoint, init, this.#settings);
    if (!ok) throw new ProviderError(`The UserInfo endpoint returned ${status}.`);
    if (v.is(v.looseObject({ sub: v.unknown() }), body) && body.sub === subject) return body;
    throw new ProviderError("The UserInfo endpoint didn't return JSON for the ID token's subject.");
  }
}

/** The ID token takes precedence, and UserInfo can only verify the address that it came with. */
function mergeClaims(idToken: Profile, userInfo: Profile): Profile {
  const isSameEmail = idToken["email"] === undefined || readEmail(idToken) === readEmail(userInfo);
  const verified = readVerification(idToken) ?? (isSameEmail ? readVerification(userInfo) : undefined);
  return { ...userInfo, ...idToken, email_verified: verified, xms_edov: undefined };
}

/** Fetches JSON. `body` is undefined if the response isn't JSON. */
async function request(
  label: string,
  target: string,
  init: RequestInit,
  { timeoutMs = defaultTimeoutMs }: OidcSettings,
) {
  try {
    const response = await fetch(target, { ...init, signal: AbortSignal.timeout(timeoutMs) });
    const parsed = v.safeParse(v.pipe(v.string(), v.parseJson()), await response.text());
    return { ok: response.ok, status: response.status, body: parsed.success ? parsed.output : undefined };
  } catch (error) {
    const { name, cause } = error as Error & { readonly cause?: { readonly code?: string; readonly message?: string } };
    const reason = name === "TimeoutError" ? describeTimeout(timeoutMs) : (cause?.code ?? cause?.message ?? name);
    const hint = /CERT|SIGNATURE|ALTNAME/.test(reason)
      ? " Its certificate isn't trusted. Renew it if it has expired, or set NODE_EXTRA_CA_CERTS for a private CA."
      : "";
    throw new ProviderError(`${label}: ${new URL(target).host} is unreachable (${reason}).${hint}`, { cause: error });
  }
}
