/** Makes the service trust the proxy, and the proxy trust the CAs that the service was configured with. */
import { buildTrustStores, caVariables, createCertificate } from "@fieldbook/processes";
import { UserError } from "@fieldbook/kernel";
import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import type { SecureContext } from "node:tls";
import { createSecureContext, rootCertificates } from "node:tls";
import type { Config } from "../config/config.ts";

export interface Trust {
  /** The proxy's certificate and private key, which stay in memory. */
  readonly identity: { readonly cert: string; readonly key: string };
  /** Verifies real dependencies. Undefined for Node's default CAs. */
  readonly upstream: SecureContext | undefined;
  /** The trust stores for an instance's directory, by file name. */
  readonly files: Readonly<Record<string, string | Buffer>>;
}

function readCertificates(variable: string, path: string): string[] {
  try {
    const blocks = readFileSync(path, "latin1").match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g);
    if (blocks === null) throw new Error("it has no certificates");
    return blocks.map((block) => new X509Certificate(block).toString());
  } catch (error) {
    throw new UserError(`env.${variable}: Can't use ${path} (${(error as Error).message}). Set it to a PEM file.`);
  }
}

/** @throws UserError if a CA file in `env` is unusable. */
export function createTrust({ env, dir }: Pick<Config, "env" | "dir">): Trust {
  const { ca, ...identity } = createCertificate();
  const configured = caVariables.flatMap((name) => (env[name] ? readCertificates(name, resolve(dir, env[name])) : []));
  const existing = [...new Set([...configured, ...rootCertificates])];
  // Most of the variables replace the default CAs, which the service may need for its other connections.
  const all = [ca, ...existing];
  return {
    identity,
    upstream: configured.length === 0 ? undefined : createSecureContext({ ca: existing }),
    files: buildTrustStores(all),
  };
}
