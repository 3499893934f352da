// Replaces the authority in a folder of certificates while the cluster runs. Three steps keep the
// nodes able to verify each other at every moment:
//
// 1. All nodes trust the old and the new authority.
// 2. All nodes present certificates of the new authority.
// 3. All nodes trust only the new authority.
//
// Until the last step is done, `ca-next.pem` holds both authorities, the new one first. An
// interrupted rotation therefore continues with the same two authorities.

import { X509Certificate } from "node:crypto";
import { existsSync, readdirSync, rmSync } from "node:fs";
import { certificatesIn } from "@quorate/connection";
import { identitiesOf, formatDistinguishedName } from "@quorate/connection/certificates";
import { type LoadedCertificate, QuorateError } from "@quorate/contracts";
import { writeOutputFile } from "../files/output-file.ts";
import { readTextFile } from "../files/system-errors.ts";
import {
  certificateOfKey,
  createAuthority,
  filesOf,
  issueCertificate,
  type Pair,
  readAuthority,
  writePair,
} from "./authority.ts";

/** A change of the files, and the test of whether a node has loaded that change. */
export type RotationStep = {
  /** Completes "every node …" in messages. */
  readonly result: string;
  write(): Promise<void>;
  /** Takes the certificates in the status of one node. */
  isLoadedBy(certificates: readonly LoadedCertificate[]): boolean;
};

/** The extended key usage of a TLS server. RFC 5280, 4.2.1.12. */
const SERVER_AUTH = "1.3.6.1.5.5.7.3.1";

type Rotation = {
  readonly directory: string;
  /** The new authority. */
  readonly next: Pair;
  /** The certificate of the old authority. */
  readonly old: X509Certificate;
  readonly validDays: number;
};

/**
 * Yields the three steps. Take the next step only when every node has loaded the previous step.
 * Throws `QUORATE_TLS_FAILED/unusable` if the folder has no authority with its key.
 */
export async function* rotationSteps(
  directory: string,
  validDays: number,
): AsyncIterable<RotationStep> {
  const ca = filesOf(directory, "ca");
  const caNext = filesOf(directory, "ca-next");
  if (!existsSync(caNext.cert)) {
    await writePair(caNext, await createSuccessor(ca, validDays));
  }
  const [successor, old] = readCertificates(caNext.cert);
  if (successor === undefined || old === undefined) throw noAuthority(caNext.cert);
  const next = { cert: String(successor), key: readTextFile(caNext.key) };
  const oldName = subjectOf(old);
  const nextName = subjectOf(successor);
  const isRotated = (name: string): boolean => name === oldName || name === nextName;

  const trusted = readCertificates(ca.cert);
  // Empty if an earlier run has reached step 3. The nodes must not trust the old authority again.
  const oldIfTrusted = trusted.filter((each) => subjectOf(each) === oldName);
  const unrelated = trusted.filter((each) => !isRotated(subjectOf(each)));
  const trust = (authorities: readonly (X509Certificate | string)[]): Promise<void> =>
    writeOutputFile(ca.cert, [...authorities, ...unrelated].map(String), 0o644);

  yield {
    result: "trusts the new authority",
    write: () => trust([...oldIfTrusted, next.cert]),
    isLoadedBy: (loaded) => {
      // A node that uses neither authority may belong to another cluster.
      const usesFolder = loaded.some((each) => [each.issuer, ...each.authorities].some(isRotated));
      const trustsOnlyOld = loaded.some(
        ({ authorities }) => authorities.includes(oldName) && !authorities.includes(nextName),
      );
      return usesFolder && !trustsOnlyOld;
    },
  };
  yield {
    result: "presents a certificate of the new authority",
    write: async () => {
      const rotation = { directory, next, old, validDays };
      await Promise.all(readdirSync(directory).map((name) => reissue(rotation, name)));
    },
    isLoadedBy: (loaded) => loaded.every(({ issuer }) => issuer !== oldName),
  };
  yield {
    result: "rejects the old authority",
    write: async () => {
      await trust([next.cert]);
      await writeOutputFile(ca.key, [next.key], 0o600);
    },
    isLoadedBy: (loaded) => loaded.every(({ authorities }) => !authorities.includes(oldName)),
  };
  rmSync(caNext.cert);
  rmSync(caNext.key);
}

/** Creates a new authority. Its `cert` has the new certificate, followed by the current one. */
async function createSuccessor(ca: Pair, validDays: number): Promise<Pair> {
  const authority = readAuthority(ca);
  if (authority === undefined) throw noAuthority(ca.cert);
  const current = new X509Certificate(authority.cert);
  // `createAuthority` writes the name of the cluster into the subject.
  const cluster = / of (\S+) \(/.exec(current.subject)?.[1] ?? "a cluster";
  const { cert, key } = await createAuthority({ cluster, validDays });
  return { cert: cert + String(current), key };
}

/**
 * Replaces a key and its certificate, if the old authority has issued that certificate to a node or
 * a client. The new certificate has the same names. Ignores all other files.
 */
async function reissue(rotation: Rotation, fileName: string): Promise<void> {
  const { directory, next, old, validDays } = rotation;
  const files = filesOf(directory, fileName.replace(/-key\.pem$/, ""));
  if (!fileName.endsWith("-key.pem") || !existsSync(files.cert)) return;
  const pair = { cert: readTextFile(files.cert), key: readTextFile(files.key) };
  // An interrupted run may have replaced the key, but not yet the certificate.
  const certificate = certificateOfKey(pair) ?? new X509Certificate(pair.cert);
  if (certificate.ca || !certificate.checkIssued(old)) return;

  const [identity] = identitiesOf(certificate);
  const hostMatches = certificate.subjectAltName?.matchAll(/(?:DNS|IP Address):([^,]+)/g) ?? [];
  // A certificate without a list of uses permits all uses.
  const permitsServer = certificate.keyUsage?.includes(SERVER_AUTH) ?? true;
  const replacement = await issueCertificate({
    authority: next,
    validDays,
    identity,
    // Node returns undefined for a missing subject, although its type is a string.
    subject: certificate.subject && subjectOf(certificate).replace(/^CN=/, ""),
    hosts: Array.from(hostMatches, ([, host = ""]) => host),
    isServer: identity !== undefined || permitsServer,
  });
  await writePair(files, replacement);
}

function readCertificates(file: string): readonly X509Certificate[] {
  return certificatesIn(readTextFile(file), file).map((pem) => new X509Certificate(pem));
}

function subjectOf(certificate: X509Certificate): string {
  return formatDistinguishedName(certificate.subject);
}

function noAuthority(file: string): QuorateError {
  const message = `The authority to replace is not in ${file}.`;
  const hint = "Name the folder of quorate tls init with --directory.";
  return new QuorateError({ code: "QUORATE_TLS_FAILED", reason: "unusable", message, hint });
}
