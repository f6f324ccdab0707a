// The files and variables that make a program trust a CA.
import { createHash } from "node:crypto";

export const caVariables = [
  "NODE_EXTRA_CA_CERTS",
  "SSL_CERT_FILE",
  "REQUESTS_CA_BUNDLE",
  "CURL_CA_BUNDLE",
  "AWS_CA_BUNDLE",
];
const pemFile = "fieldbook-ca.pem";
const phpDir = "fieldbook-php";
const javaFile = "fieldbook-ca.jks";

function encodeInteger(value: number, bytes: number): Buffer {
  const buffer = Buffer.alloc(bytes);
  buffer.writeUIntBE(value, 0, bytes);
  return buffer;
}

const withLength = (content: Buffer, bytes: number): Buffer[] => [encodeInteger(content.length, bytes), content];

/** Encodes a JKS trust store, because the JVM doesn't read PEM. */
function encodeJavaStore(certificates: readonly string[]): Buffer {
  const [magic, version, trustedEntry] = [0xfe_ed_fe_ed, 2, 2];
  const creationTime = Buffer.alloc(8);
  const content = Buffer.concat([
    ...[magic, version, certificates.length].map((value) => encodeInteger(value, 4)),
    ...certificates.flatMap((pem, index) => [
      encodeInteger(trustedEntry, 4),
      ...withLength(Buffer.from(`ca-${index}`), 2),
      creationTime,
      ...withLength(Buffer.from("X.509"), 2),
      ...withLength(Buffer.from(pem.replaceAll(/-----.*?-----/g, ""), "base64"), 4),
    ]),
  ]);
  // The format's checksum covers the password, which is the JDK's default here, and this fixed phrase.
  const checksum = createHash("sha1").update(Buffer.from("changeit", "utf16le").swap16()).update("Mighty Aphrodite");
  return Buffer.concat([content, checksum.update(content).digest()]);
}

/** Returns the trust stores for these PEM certificates, by file name. */
export const buildTrustStores = (certificates: readonly string[]): Record<string, string | Buffer> => ({
  [pemFile]: `${certificates.join("\n")}\n`,
  [javaFile]: encodeJavaStore(certificates),
  [`${phpDir}/ca.ini`]: 'curl.cainfo="${SSL_CERT_FILE}"\n',
});

/** Returns the variables that point most runtimes to the CA bundle in `dir`. */
export const listCaVariables = (dir: string): [string, string][] =>
  caVariables.map((name) => [name, `${dir}/${pemFile}`]);

/** PHP's curl ignores those variables, but reads an .ini file. An empty entry in the list stands for PHP's default. */
export const formatPhpScanDirs = (dir: string, existing = ""): string => `${existing}:${dir}/${phpDir}`;

export const formatJavaTrustOption = (dir: string): string => `-Djavax.net.ssl.trustStore="${dir}/${javaFile}"`;
