/** An OpenID provider on loopback that returns whatever ID token and UserInfo a test chooses. */
import { createSign, generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { toCookieHeader } from "../testing/cookies.ts";
import type { Team } from "./team.ts";

export const origin = "http://localhost:4321";
export const client = { clientId: "fieldbook", clientSecret: "only for tests" };
export const providerKeys = generateKeyPairSync("rsa", { modulusLength: 2_048 });

export interface ProviderResponse {
  readonly header?: object;
  /** The ID token's claims. */
  readonly claims?: object;
  readonly sign?: (text: string) => string;
  /** Default: the UserInfo request fails. */
  readonly userInfo?: object;
}

export type FakeProvider = Awaited<ReturnType<typeof startFakeProvider>>;

export const createSigner =
  ({ privateKey }: typeof providerKeys) =>
  (text: string): string =>
    createSign("RSA-SHA256").update(text).sign(privateKey, "base64url");

function createIdToken(base: object, { header, claims, sign = createSigner(providerKeys) }: ProviderResponse): string {
  const now = Math.floor(Date.now() / 1_000);
  const parts = [
    { alg: "RS256", typ: "JWT", kid: "own", ...header },
    { aud: client.clientId, iat: now, exp: now + 300, ...base, ...claims },
  ];
  const text = parts.map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  return `${text}.${sign(text)}`;
}

/** @param claimedIssuer The issuer in its tokens. It's only a name: every endpoint is on loopback. */
export async function startFakeProvider(claimedIssuer?: string) {
  const bodies = new Map<string | undefined, object | undefined>();
  /** The requests that get no response, counting from 1. */
  const dropped = new Set<number>();
  let requests = 0;
  const server = createServer(({ url }, response) => {
    requests += 1;
    if (dropped.has(requests)) return;
    const body = bodies.get(url);
    response.writeHead(body === undefined ? 404 : 200, { "Content-Type": "application/json" });
    response.end(JSON.stringify(body ?? {}));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const issuer = claimedIssuer ?? url;
  bodies.set("/.well-known/openid-configuration", {
    issuer,
    authorization_endpoint: `${url}/authorize`,
    token_endpoint: `${url}/token`,
    userinfo_endpoint: `${url}/userinfo`,
    jwks_uri: `${url}/keys`,
    id_token_signing_alg_values_supported: ["RS256"],
  });
  const jwk = { ...providerKeys.publicKey.export({ format: "jwk" }), kid: "own", alg: "RS256", use: "sig" };
  bodies.set("/keys", { keys: [jwk] });

  const signIn = async (team: Team, chosen: ProviderResponse) => {
    const started = await team.createRoutes().request(`${origin}/sign-in/oidc/`);
    const params = new URL(started.headers.get("Location") ?? "", origin).searchParams;
    const idToken = createIdToken({ iss: issuer, nonce: params.get("nonce") }, chosen);
    bodies.set("/token", { access_token: "any", token_type: "Bearer", expires_in: 300, id_token: idToken });
    bodies.set("/userinfo", chosen.userInfo);
    const query = new URLSearchParams({ code: "any", state: params.get("state") ?? "" });
    const { headers } = await team.createRoutes().request(`${origin}/api/auth/callback/oidc?${query.toString()}`, {
      headers: { Cookie: toCookieHeader(started.headers) },
    });
    const session = new Headers({ Cookie: toCookieHeader(headers) });
    const error = new URL(headers.get("Location") ?? "", origin).searchParams.get("error");
    return { session, error, actor: await team.accounts.identify(session) };
  };
  const oidc = { ...client, issuer, discoveryUrl: `${url}/.well-known/openid-configuration` };
  return { oidc, dropped, signIn, stop: (): void => server.close().closeAllConnections() };
}
