/** Issues a proxy's certificates (RFC 5280). Node can sign and parse certificates, but it can't build one. */
import type { KeyObject } from "node:crypto";
import { generateKeyPairSync, randomBytes, sign, X509Certificate } from "node:crypto";
import { isIPv4 } from "node:net";

const tags = { boolean: 1, integer: 2, bits: 3, octets: 4, oid: 6, utf8: 12, time: 23, sequence: 48, set: 49 };
const fieldTags = { version: 0xa0, extensions: 0xa3, keyId: 0x80, dnsName: 0x82, ipAddress: 0x87 };
const oids = {
  commonName: "550403",
  ecdsaWithSha256: "2a8648ce3d040302",
  subjectKeyId: "551d0e",
  keyUsage: "551d0f",
  subjectAltName: "551d11",
  basicConstraints: "551d13",
  authorityKeyId: "551d23",
};
const caName = "Fieldbook temporary CA";

/** Encodes a DER value of up to 64 KB. */
function encode(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const size = content.length;
  const length = size < 0x80 ? [size] : size < 0x100 ? [0x81, size] : [0x82, size >> 8, size & 0xff];
  return Buffer.concat([Buffer.of(tag, ...length), content]);
}

const sequence = (...parts: readonly Buffer[]): Buffer => encode(tags.sequence, ...parts);
const encodeOid = (name: keyof typeof oids): Buffer => encode(tags.oid, Buffer.from(oids[name], "hex"));
const encodeTrue = (): Buffer => encode(tags.boolean, Buffer.of(0xff));
const encodeName = (name: string): Buffer =>
  sequence(encode(tags.set, sequence(encodeOid("commonName"), encode(tags.utf8, Buffer.from(name)))));
const encodeExtension = (name: keyof typeof oids, value: Buffer, { critical = false } = {}): Buffer =>
  sequence(encodeOid(name), ...(critical ? [encodeTrue()] : []), encode(tags.octets, value));

function encodeDaysFromNow(days: number): Buffer {
  const digits = new Date(Date.now() + days * 86_400_000).toISOString().replaceAll(/\D/g, "");
  return encode(tags.time, Buffer.from(`${digits.slice(2, 14)}Z`));
}

function issue(subject: string, publicKey: KeyObject, caKey: KeyObject, extensions: readonly Buffer[]): string {
  const algorithm = sequence(encodeOid("ecdsaWithSha256"));
  const content = sequence(
    encode(fieldTags.version, encode(tags.integer, Buffer.of(2))),
    // The leading byte keeps the serial number positive.
    encode(tags.integer, Buffer.of(1), randomBytes(12)),
    algorithm,
    encodeName(caName),
    sequence(encodeDaysFromNow(-1), encodeDaysFromNow(2)),
    encodeName(subject),
    publicKey.export({ type: "spki", format: "der" }),
    encode(fieldTags.extensions, sequence(...extensions)),
  );
  const signature = encode(tags.bits, Buffer.of(0), sign("sha256", content, caKey));
  return new X509Certificate(sequence(content, algorithm, signature)).toString();
}

const encodeHost = (host: string): Buffer =>
  isIPv4(host)
    ? encode(fieldTags.ipAddress, Buffer.from(host.split(".").map(Number)))
    : encode(fieldTags.dnsName, Buffer.from(host));

/** A temporary CA, whose key stays in memory. Its certificates and keys are PEM. */
export interface Authority {
  readonly ca: string;
  issue(host: string, ...aliases: string[]): { readonly cert: string; readonly key: string };
}

export function createAuthority(): Authority {
  const authority = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const server = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const keyId = randomBytes(20);
  const keyCertSign = encode(tags.bits, Buffer.of(2, 0b100));
  return {
    ca: issue(caName, authority.publicKey, authority.privateKey, [
      encodeExtension("basicConstraints", sequence(encodeTrue()), { critical: true }),
      encodeExtension("keyUsage", keyCertSign, { critical: true }),
      encodeExtension("subjectKeyId", encode(tags.octets, keyId)),
    ]),
    issue: (...hosts) => ({
      cert: issue(hosts[0], server.publicKey, authority.privateKey, [
        encodeExtension("subjectAltName", sequence(...hosts.map(encodeHost))),
        encodeExtension("authorityKeyId", sequence(encode(fieldTags.keyId, keyId))),
      ]),
      key: String(server.privateKey.export({ type: "pkcs8", format: "pem" })),
    }),
  };
}

/** Returns a new CA and a loopback certificate, as PEM. The CA's key is discarded, so it can't sign anything else. */
export function createCertificate(): { readonly ca: string; readonly cert: string; readonly key: string } {
  const authority = createAuthority();
  return { ca: authority.ca, ...authority.issue("localhost", "127.0.0.1") };
}
