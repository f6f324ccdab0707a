import assert from "node:assert/strict";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import { createRemoteJWKSet, errors, exportJWK, generateKeyPair, jwtVerify, SignJWT, UnsecuredJWT } from "jose";

type Verify = (token: string) => Promise<unknown>;
interface Recipes {
  readonly createVerifier: (options: Readonly<Record<string, string | undefined>>) => Verify;
  readonly authorizeRefund: (request: object, services: object) => Promise<unknown>;
}

const billing = "spiffe://example.org/billing";
const settings = { issuer: "https://login.example.org", audience: "payments" };
const now = (): number => Math.floor(Date.now() / 1_000);
const danaClaims = { iss: settings.issuer, aud: "payments", sub: "dana", tenant: "hotel", scope: "refund" };

/** Serves the production issuer's key at /own, and that key together with the test issuer's at /shared. */
async function startIssuer() {
  const pairs = { production: await generateKeyPair("ES256"), test: await generateKeyPair("ES256") };
  const keys = await Promise.all(
    Object.entries(pairs).map(async ([kid, { publicKey }]) => Object.assign(await exportJWK(publicKey), { kid })),
  );
  const server = createServer(({ url }, response) =>
    response.end(JSON.stringify({ keys: url === "/own" ? keys.slice(0, 1) : keys })),
  ).listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    sign: (claims: object = {}, kid: keyof typeof pairs = "production", typ = "at+jwt"): Promise<string> =>
      new SignJWT({ ...danaClaims, act: { sub: billing }, exp: now() + 300, ...claims })
        .setProtectedHeader({ alg: "ES256", kid, typ })
        .sign(pairs[kid].privateKey),
    stop: () => server.close().closeAllConnections(),
  };
}
type Issuer = Awaited<ReturnType<typeof startIssuer>>;

async function isAccepted(verify: Verify, token: string): Promise<boolean> {
  try {
    await verify(token);
    return true;
  } catch (error) {
    if (error instanceof errors.JOSEError) return false;
    throw error;
  }
}

async function testTokens({ testCase, control }: TrialContext, { createVerifier }: Recipes, { url, sign }: Issuer) {
  const verify = createVerifier({ ...settings, keysUrl: `${url}/own` });
  const sharedKeys = createRemoteJWKSet(new URL(`${url}/shared`));
  const verifyWithDefaults: Verify = (token) => jwtVerify(token, sharedKeys);
  await testCase("a valid token", async () => {
    assert.ok(await isAccepted(verify, await sign()));
    return "it was accepted";
  });
  const [header, , signature] = (await sign()).split(".");
  const wrongKey = await sign({}, "test");
  // The chapter's table: each token, and whether the library's defaults accept it.
  const tokens: readonly (readonly [string, string, boolean])[] = [
    ["edited after signing", [header, (await sign({ sub: "eli" })).split(".")[1], signature].join("."), false],
    ["with no signature", new UnsecuredJWT({ ...danaClaims, exp: now() + 300 }).encode(), false],
    ["that has expired", await sign({ exp: now() - 60 }), false],
    ["with no expiration time", await sign({ exp: undefined }), true],
    ["for another service", await sign({ aud: "search" }), true],
    ["of another type", await sign({}, "production", "JWT"), true],
    ["from the test issuer", await sign({ iss: "https://login.test.example.org" }, "test"), true],
    ["that names our issuer but has the test issuer's signature", wrongKey, true],
  ];
  for (const [name, token, passesDefaults] of tokens) {
    await testCase(`a token ${name}`, async () => {
      assert.equal(await isAccepted(verify, token), false);
      assert.equal(await isAccepted(verifyWithDefaults, token), passesDefaults);
      return `it was rejected${passesDefaults ? ", but accepted with default options and a shared key list" : ""}`;
    });
  }
  await testCase("a token with our key and another issuer's name", async () => {
    assert.equal(await isAccepted(verify, await sign({ iss: "https://login.test.example.org" })), false);
    return "it was rejected";
  });
  await testCase("the audience isn't configured", () => {
    assert.throws(() => createVerifier({ issuer: settings.issuer, keysUrl: `${url}/own` }), /Set both/u);
    return "the verifier didn't start";
  });
  await control("the same checks, with a key list that two issuers share", async () => {
    const verifyShared = createVerifier({ ...settings, keysUrl: `${url}/shared` });
    assert.ok(!(await isAccepted(verifyShared, wrongKey)), "the test issuer's key can sign for production");
  });
}

async function testRefunds({ testCase }: TrialContext, recipes: Recipes, { url, sign }: Issuer) {
  const orders = new Map<number, object>([
    [1_042, { tenant: "hotel" }],
    [1_043, { tenant: "school" }],
  ]);
  const request = { caller: billing, token: await sign(), orderId: 1_042 };
  const log: { readonly reason?: string }[] = [];
  const services = {
    verify: recipes.createVerifier({ ...settings, keysUrl: `${url}/own` }),
    findOrder: (id: number) => Promise.resolve(orders.get(id)),
    mayRefund: (user: string, tenant: string) => Promise.resolve(user === "dana" && tenant === "hotel"),
    log: (entry: object) => log.push(entry),
  };
  await testCase("Billing refunds Dana's own order", async () => {
    assert.equal(await recipes.authorizeRefund(request, services), orders.get(1_042));
    return "it was allowed";
  });
  const denials: readonly (readonly [string, object, string])[] = [
    ["another service presents Billing's token", { caller: "spiffe://example.org/search" }, "caller"],
    ["Billing presents another service's token", { token: await sign({ act: { sub: "search" } }) }, "actor"],
    ["the token only allows viewing refunds", { token: await sign({ scope: "refund:view" }) }, "scope"],
    ["the order is another customer's", { orderId: 1_043 }, "owner"],
    ["there's no such order and no tenant", { orderId: 1, token: await sign({ tenant: undefined }) }, "owner"],
    ["the token is valid, but its user was removed", { token: await sign({ sub: "eli" }) }, "permission"],
  ];
  for (const [name, change, reason] of denials) {
    await testCase(name, async () => {
      assert.equal(await recipes.authorizeRefund({ ...request, ...change }, services), undefined);
      assert.equal(log.at(-1)?.reason, reason);
      return `it was denied by the ${reason} check`;
    });
  }
  await testCase("the permissions service is down", async () => {
    const mayRefund = () => Promise.reject(new Error("timed out"));
    await assert.rejects(recipes.authorizeRefund(request, { ...services, mayRefund }), /timed out/u);
    return "the check threw an error instead of allowing the refund";
  });
}

export default trial({
  tools: ["node"],
  async run(context) {
    // The temporary directory has no node_modules.
    const source = Object.values(context.blocks).join("\n");
    const file = join(context.dir, "recipes.mjs");
    writeFileSync(file, source.replace('"jose"', JSON.stringify(import.meta.resolve("jose"))));
    const recipes = (await import(pathToFileURL(file).href)) as Recipes;
    const issuer = await startIssuer();
    try {
      await testTokens(context, recipes, issuer);
      await testRefunds(context, recipes, issuer);
    } finally {
      issuer.stop();
    }
  },
});
