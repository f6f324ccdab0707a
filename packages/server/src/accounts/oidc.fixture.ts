import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { Provider } from "oidc-provider";
import type { Configuration } from "oidc-provider";
import { toCookieHeader } from "../testing/cookies.ts";
import type { Team } from "./team.ts";

export const origin = "http://localhost:4321";
export const client = { clientId: "fieldbook", clientSecret: "only for tests: +%/&" };

export type TestProvider = Awaited<ReturnType<typeof startProvider>>;

/** Starts a real OpenID provider on loopback. Any login works, and becomes the subject. */
export async function startProvider(configuration: Configuration = {}) {
  /** Extra claims by login. */
  const claims = new Map<string, object>();
  /** Paths that get no response. */
  const hanging = new Set<string>();
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const redirect_uris = [`${origin}/api/auth/callback/oidc`];
  const handle = new Provider(issuer, {
    clients: [{ client_id: client.clientId, client_secret: client.clientSecret, redirect_uris }],
    claims: { openid: ["sub"], email: ["email", "email_verified"], profile: ["name", "groups"] },
    conformIdTokenClaims: false,
    findAccount: (_context, id) => ({
      accountId: id,
      claims: () => ({ sub: id, email: `${id}@example.org`, ...claims.get(id) }),
    }),
    ...configuration,
  }).callback();
  server.on("request", (request, response) => {
    if (!hanging.has(request.url ?? "")) void handle(request, response);
  });
  const oidc = { ...client, discoveryUrl: `${issuer}/.well-known/openid-configuration` };
  const stop = (): void => server.close().closeAllConnections();
  return { issuer, oidc, claims, hanging, stop };
}

/** A minimal browser that follows redirects, stores cookies by host, and fills in the provider's forms. */
export async function signInAtProvider(start: string, login = "grace"): Promise<string> {
  const jar = new Map<string, string>();
  let next: { url: string; form?: URLSearchParams } = { url: start };
  for (let step = 0; step < 15; step += 1) {
    if (next.url.startsWith(origin)) return next.url;
    const cookie = [...jar].map(([name, value]) => `${name}=${value}`).join("; ");
    const init = next.form === undefined ? {} : { method: "POST", body: next.form };
    const response: Response = await fetch(next.url, { ...init, headers: { Cookie: cookie }, redirect: "manual" });
    for (const item of response.headers.getSetCookie()) {
      const [name = "", value = ""] = (item.split(";")[0] ?? "").split("=");
      jar.set(name, value);
    }
    const location = response.headers.get("Location");
    if (location !== null) {
      next = { url: new URL(location, next.url).href };
      continue;
    }
    const page = await response.text();
    const action = /action="([^"]+)"/.exec(page)?.[1] ?? "";
    const prompt = /name="prompt" value="(\w+)"/.exec(page)?.[1] ?? "";
    next = {
      url: new URL(action, next.url).href,
      form: new URLSearchParams({ prompt, login, password: "any" }),
    };
  }
  throw new Error("The provider never redirected back.");
}

/** Signs in with SSO. Returns the redirect target and the signed-in user, if any. */
export async function signInWithSso(team: Team, login: string, onCookie?: (cookie: string) => void) {
  const started = await team.createRoutes().request(`${origin}/sign-in/oidc/`);
  const callbackUrl = await signInAtProvider(started.headers.get("Location") ?? "", login);
  const response = await team
    .createRoutes()
    .request(callbackUrl, { headers: { Cookie: toCookieHeader(started.headers) } });
  const cookie = toCookieHeader(response.headers);
  onCookie?.(cookie);
  const actor = await team.accounts.identify(new Headers({ Cookie: cookie }));
  return { to: response.headers.get("Location") ?? "", actor };
}
