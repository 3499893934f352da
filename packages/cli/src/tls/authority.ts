// Signs certificates for development: an authority of one cluster, and one certificate per node that names the node.
// node-forge writes the certificates, because Node can read them but not make them; the keys are Node's own.

import { createPrivateKey, generateKeyPair, randomBytes, X509Certificate } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { isIP } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import { CertificateBundles } from "@quorate/connection/internal";
import { QuorateError } from "@quorate/contracts";
import forge from "node-forge";
import { writeOutputFile } from "../files/output-file.ts";

const { pki, md } = forge;
const makeKeys = promisify(generateKeyPair);

/** An authority is valid this many times as long as the certificates that it signs. */
const authorityLifetimes = 10;

const minuteMs = 60_000;
const dayMs = 24 * 60 * minuteMs;

/** A certificate and its private key: as PEM, or the paths of their files. */
export type Pair = { readonly cert: string; readonly key: string };

/** Makes an authority for certificates that are valid for `validDays`. It signs no other authorities. */
export function createAuthority(facts: {
  readonly cluster: string;
  readonly validDays: number;
}): Promise<Pair> {
  return sign({
    // Two authorities of one cluster need different subjects: a verifier looks for the signer of a certificate by its subject.
    subject: `Quorate development CA of ${facts.cluster} (${randomBytes(4).toString("hex")})`,
    validDays: facts.validDays * authorityLifetimes,
    extensions: [
      { name: "basicConstraints", cA: true, pathLenConstraint: 0, critical: true },
      { name: "keyUsage", keyCertSign: true, cRLSign: true, critical: true },
      { name: "subjectKeyIdentifier" },
    ],
  });
}

/** Makes a certificate for the node of this identity (see `certificateIdentity`) and these hosts, or for a client without them. */
export function issueCertificate(facts: {
  readonly authority: Pair;
  readonly identity?: string | undefined;
  readonly hosts?: readonly string[];
  readonly subject: string | undefined;
  readonly validDays: number;
  /** Default: true for a node. */
  readonly isServer?: boolean;
}): Promise<Pair> {
  const {
    authority,
    identity,
    hosts = [],
    subject,
    validDays,
    isServer = identity !== undefined,
  } = facts;
  // The numbers of the kinds of alternative names, in RFC 5280.
  const altNames = [
    ...(identity === undefined ? [] : [{ type: 6, value: identity }]),
    ...hosts.map((host) => (isIP(host) === 0 ? { type: 2, value: host } : { type: 7, ip: host })),
  ];
  const keyIdentifier = pki
    .certificateFromPem(authority.cert)
    .generateSubjectKeyIdentifier()
    .getBytes();
  return sign({
    subject,
    validDays,
    authority,
    extensions: [
      { name: "basicConstraints", cA: false, critical: true },
      { name: "keyUsage", digitalSignature: true, critical: true },
      { name: "extKeyUsage", serverAuth: isServer, clientAuth: true },
      // RFC 5280 4.2.1.6: without a subject, the alternative names are critical.
      ...(altNames.length === 0
        ? []
        : [{ name: "subjectAltName", altNames, critical: subject === undefined }]),
      { name: "subjectKeyIdentifier" },
      { name: "authorityKeyIdentifier", keyIdentifier },
    ],
  });
}

/**
 * Returns the key with its certificate, without the other authorities in the file. Returns
 * undefined if both files are missing. Throws `QUORATE_TLS_UNUSABLE` if they are no pair.
 */
export function readAuthority(files: Pair): Pair | undefined {
  if (!existsSync(files.cert) && !existsSync(files.key)) return undefined;
  const read = (file: string): string => (existsSync(file) ? readFileSync(file, "utf8") : "");
  const key = read(files.key);
  const certificate = certificateOfKey({ cert: read(files.cert), key });
  if (certificate !== undefined) return { cert: String(certificate), key };
  throw new QuorateError({
    code: "QUORATE_TLS_UNUSABLE",
    message: `${files.cert} and ${files.key} do not belong together, or one of them is missing.`,
    hint: "Restore the missing file, or choose another folder: with a new authority, all nodes need new certificates.",
  });
}

/** Returns the paths of NAME.pem and NAME-key.pem. */
export function filesOf(directory: string, name: string): Pair {
  return { cert: join(directory, `${name}.pem`), key: join(directory, `${name}-key.pem`) };
}

/** The key first, so that a running node never sees a new certificate without it for long; each file appears whole. */
export async function writePair(paths: Pair, pair: Pair): Promise<void> {
  await writeOutputFile(paths.key, [pair.key], 0o600);
  await writeOutputFile(paths.cert, [pair.cert], 0o644);
}

/** Returns the best certificate of the key in a bundle; undefined if there is none. */
export function certificateOfKey(pair: Pair): X509Certificate | undefined {
  try {
    const { cert = "" } = new CertificateBundles(pair).at(Date.now());
    const first = new X509Certificate(cert);
    return first.checkPrivateKey(createPrivateKey(pair.key)) ? first : undefined;
  } catch {
    return undefined;
  }
}

async function sign(wish: {
  readonly subject: string | undefined;
  readonly validDays: number;
  readonly extensions: object[];
  /** Default: it signs itself. */
  readonly authority?: Pair;
}): Promise<Pair> {
  const { publicKey, privateKey } = await makeKeys("rsa", {
    modulusLength: 2048,
    publicKeyEncoding: { type: "spki", format: "pem" },
    privateKeyEncoding: { type: "pkcs8", format: "pem" },
  });
  const certificate = pki.createCertificate();
  certificate.publicKey = pki.publicKeyFromPem(publicKey);
  // Positive and never repeated: 01 in front of 120 random bits.
  certificate.serialNumber = `01${randomBytes(15).toString("hex")}`;
  // Clocks of other machines may be behind.
  certificate.validity.notBefore = new Date(Date.now() - 5 * minuteMs);
  certificate.validity.notAfter = new Date(Date.now() + wish.validDays * dayMs);
  certificate.setSubject(
    wish.subject === undefined ? [] : [{ name: "commonName", value: wish.subject }],
  );
  const issuer =
    wish.authority === undefined ? certificate : pki.certificateFromPem(wish.authority.cert);
  certificate.setIssuer(issuer.subject.attributes);
  certificate.setExtensions(wish.extensions);
  certificate.sign(pki.privateKeyFromPem(wish.authority?.key ?? privateKey), md.sha256.create());
  return { cert: pki.certificateToPem(certificate), key: privateKey };
}
