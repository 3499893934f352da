// Creates the certificates of `quorate tls`: an authority for one cluster, and a certificate for
// each node and client. Node generates the keys. node-forge writes the certificates, which Node
// cannot do.

import { createPrivateKey, generateKeyPair, randomBytes, X509Certificate } from "node:crypto";
import { existsSync } from "node:fs";
import { isIP } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import { CertificateArranger } from "@quorate/connection";
import { QuorateError } from "@quorate/contracts";
import forge from "node-forge";
import { writeOutputFile } from "../files/output-file.ts";
import { readTextFile } from "../files/system-errors.ts";

const { pki, md } = forge;
const generateKeys = promisify(generateKeyPair);

/** An authority is valid this many times as long as the certificates that it signs. */
const AUTHORITY_LIFETIMES = 10;

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;

/** The numbers of the types of alternative names. RFC 5280, 4.2.1.6. */
const altNameTypes = { dns: 2, uri: 6, ip: 7 };

/** A certificate and its private key, either as PEM strings or as the paths of their files. */
export type Pair = { readonly cert: string; readonly key: string };

/**
 * Creates an authority for certificates that last `validDays`. It cannot sign other authorities.
 */
export function createAuthority(options: {
  readonly cluster: string;
  readonly validDays: number;
}): Promise<Pair> {
  // A verifier finds the issuer of a certificate by its subject. During a rotation, two authorities
  // of one cluster exist, so each subject has a random part.
  const randomPart = randomBytes(4).toString("hex");
  return sign({
    subject: `Quorate development CA of ${options.cluster} (${randomPart})`,
    validDays: options.validDays * AUTHORITY_LIFETIMES,
    extensions: [
      { name: "basicConstraints", cA: true, pathLenConstraint: 0, critical: true },
      { name: "keyUsage", keyCertSign: true, cRLSign: true, critical: true },
      { name: "subjectKeyIdentifier" },
    ],
  });
}

/** Creates a key and a certificate for a node or a client. */
export function issueCertificate(options: {
  readonly authority: Pair;
  /** The result of `certificateIdentity` for a node. Undefined for a client. */
  readonly identity?: string | undefined;
  /** The host names and IP addresses at which clients reach the node. */
  readonly hosts?: readonly string[];
  readonly subject: string | undefined;
  readonly validDays: number;
  /** Whether a TLS server may use the certificate. Default: true for a node. */
  readonly isServer?: boolean;
}): Promise<Pair> {
  const { authority, identity, hosts = [], subject, validDays } = options;
  const isServer = options.isServer ?? identity !== undefined;
  const issuer = pki.certificateFromPem(authority.cert);
  const keyIdentifier = issuer.generateSubjectKeyIdentifier().getBytes();
  const extensions: object[] = [
    { name: "basicConstraints", cA: false, critical: true },
    { name: "keyUsage", digitalSignature: true, critical: true },
    { name: "extKeyUsage", serverAuth: isServer, clientAuth: true },
    { name: "subjectKeyIdentifier" },
    { name: "authorityKeyIdentifier", keyIdentifier },
  ];
  const altNames = hosts.map(altNameOf);
  if (identity !== undefined) {
    altNames.unshift({ type: altNameTypes.uri, value: identity });
  }
  if (altNames.length > 0) {
    // RFC 5280, 4.2.1.6: without a subject, the alternative names must be critical.
    extensions.push({ name: "subjectAltName", altNames, critical: subject === undefined });
  }
  return sign({ subject, validDays, authority, extensions });
}

/**
 * Reads the key of an authority and its certificate. Ignores other certificates in the same file.
 *
 * Returns undefined if both files are missing. Throws `QUORATE_TLS_FAILED/unusable` if only one
 * file is missing, or if no certificate matches the key.
 */
export function readAuthority(files: Pair): Pair | undefined {
  if (!existsSync(files.cert) && !existsSync(files.key)) return undefined;
  const read = (file: string): string => (existsSync(file) ? readTextFile(file) : "");
  const key = read(files.key);
  const certificate = certificateOfKey({ cert: read(files.cert), key });
  if (certificate !== undefined) return { cert: String(certificate), key };
  throw new QuorateError({
    code: "QUORATE_TLS_FAILED",
    reason: "unusable",
    message: `${files.cert} and ${files.key} do not belong together, or one of them is missing.`,
    hint:
      "Restore the missing file, or choose another folder: " +
      "with a new authority, all nodes need new certificates.",
  });
}

/** Returns the paths of NAME.pem and NAME-key.pem. */
export function filesOf(directory: string, name: string): Pair {
  return { cert: join(directory, `${name}.pem`), key: join(directory, `${name}-key.pem`) };
}

/**
 * Writes the key and then the certificate, each atomically. In between, the files do not match, and
 * a running node keeps its previous certificate.
 */
export async function writePair(paths: Pair, pair: Pair): Promise<void> {
  await writeOutputFile(paths.key, [pair.key], 0o600);
  await writeOutputFile(paths.cert, [pair.cert], 0o644);
}

/** Returns the certificate of a bundle that a node would present with the key, if there is one. */
export function certificateOfKey(pair: Pair): X509Certificate | undefined {
  try {
    const { cert = "" } = new CertificateArranger(pair).at(Date.now());
    const first = new X509Certificate(cert);
    return first.checkPrivateKey(createPrivateKey(pair.key)) ? first : undefined;
  } catch {
    return undefined;
  }
}

function altNameOf(host: string): object {
  const isName = isIP(host) === 0;
  return isName ? { type: altNameTypes.dns, value: host } : { type: altNameTypes.ip, ip: host };
}

/** Generates a key and signs a certificate for it. Without `authority`, the key signs it itself. */
async function sign(options: {
  readonly subject: string | undefined;
  readonly validDays: number;
  readonly extensions: object[];
  readonly authority?: Pair;
}): Promise<Pair> {
  const { subject, validDays, extensions, authority } = options;
  const { publicKey, privateKey } = await generateKeys("rsa", {
    modulusLength: 2048,
    publicKeyEncoding: { type: "spki", format: "pem" },
    privateKeyEncoding: { type: "pkcs8", format: "pem" },
  });
  const certificate = pki.createCertificate();
  certificate.publicKey = pki.publicKeyFromPem(publicKey);
  // A serial number must be unique and positive. The leading 01 keeps the sign bit clear.
  certificate.serialNumber = `01${randomBytes(15).toString("hex")}`;
  // Begin in the past, because the clocks of other machines may be behind.
  certificate.validity.notBefore = new Date(Date.now() - 5 * MINUTE_MS);
  certificate.validity.notAfter = new Date(Date.now() + validDays * DAY_MS);
  certificate.setSubject(subject === undefined ? [] : [{ name: "commonName", value: subject }]);
  const issuer = authority === undefined ? certificate : pki.certificateFromPem(authority.cert);
  certificate.setIssuer(issuer.subject.attributes);
  certificate.setExtensions(extensions);
  certificate.sign(pki.privateKeyFromPem(authority?.key ?? privateKey), md.sha256.create());
  return { cert: pki.certificateToPem(certificate), key: privateKey };
}
