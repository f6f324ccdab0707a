import { createHmac } from "node:crypto";

const jwt = /\b(eyJ[\w-]+)\.(eyJ[\w-]+)\.([\w-]+)/g;
const algorithms: Readonly<Record<number, string>> = { 43: "sha256", 64: "sha384", 86: "sha512" };
/** A token has to outlast the trip to the service. */
const marginSeconds = 2;

/**
 * Extends each expired JWT that was signed with one of the service's own secrets. A case takes minutes of virtual
 * time, and a token from a sign-up can't be requested again.
 */
export const extendTokens = (text: string, secrets: readonly string[]): string =>
  text.replaceAll(jwt, (token, header: string, payload: string, signature: string) => {
    const claims = Buffer.from(payload, "base64url").toString();
    const [algorithm, now] = [algorithms[signature.length], Math.floor(Date.now() / 1000)];
    const expiry = /(?<="exp":\s*)\d+/;
    if (algorithm === undefined || !(Number(expiry.exec(claims)?.[0]) <= now + marginSeconds)) return token;
    const sign = (body: string, key: string): string =>
      `${header}.${body}.${createHmac(algorithm, key).update(`${header}.${body}`).digest("base64url")}`;
    const secret = secrets.find((key) => sign(payload, key) === token);
    const extended = Buffer.from(claims.replace(expiry, String(now + 3600))).toString("base64url");
    return secret === undefined ? token : sign(extended, secret);
  });
