// Rotates the CA in a certificate directory while the cluster is running. This takes three steps,
// so that the nodes can verify each other throughout:
//
// 1. All nodes trust both the old and the new CA.
// 2. All nodes present certificates signed by the new CA.
// 3. All nodes trust only the new CA.
//
// Until the last step completes, `ca-next.pem` holds both CA certificates, with the new one first.
// This lets an interrupted rotation resume with the same two CAs.

import { X509Certificate } from "node:crypto";
import { readdirSync, rmSync } from "node:fs";
import { certificatesIn } from "@quorate/connection";
import { identitiesOf, formatDistinguishedName } from "@quorate/connection/certificates";
import { type LoadedCertificate, QuorateError } from "@quorate/contracts";
import { pathExists } from "@quorate/storage-file/internal";
import { writeOutputFile } from "../files/output-file.ts";
import { readTextFile } from "../files/system-errors.ts";
import {
  certificateOfKey,
  createAuthority,
  filesOf,
  hostsIn,
  issueCertificate,
  type Pair,
  readAuthority,
  writePair,
} from "./authority.ts";

/**
 * One step of a rotation: a change to the files, and a way to check whether a node has loaded it.
 */
export type RotationStep = {
  /** Describes the step's result. Must complete the sentence "every node …". */
  readonly result: string;
  write(): Promise<void>;
  /** Returns true if the certificates reported in a node's status reflect this step. */
  isLoadedBy(certificates: readonly LoadedCertificate[]): boolean;
};

/** The extended key usage OID for TLS servers (RFC 5280, section 4.2.1.12). */
const SERVER_AUTH = "1.3.6.1.5.5.7.3.1";

type Rotation = {
  readonly directory: string;
  /** The new CA's certificate and key. */
  readonly next: Pair;
  /** The old CA's certificate. */
  readonly old: X509Certificate;
  readonly validDays: number;
};

/**
 * Yields the three rotation steps. Don't advance to the next step until every node has loaded the
 * previous one. Throws `QUORATE_TLS_FAILED/unusable` if the directory doesn't contain a CA and its
 * key.
 */
export async function* rotationSteps(
  directory: string,
  validDays: number,
): AsyncIterable<RotationStep> {
  const ca = filesOf(directory, "ca");
  const caNext = filesOf(directory, "ca-next");
  if (!pathExists(caNext.cert)) {
    await writePair(caNext, await createSuccessor(ca, validDays));
  }
  const [successor, old] = readCertificates(caNext.cert);
  if (successor === undefined || old === undefined) throw noAuthority(caNext.cert);
  const next = { cert: String(successor), key: readTextFile(caNext.key) };
  const oldName = subjectOf(old);
  const nextName = subjectOf(successor);
  const isRotated = (name: string): boolean => name === oldName || name === nextName;

  const trusted = readCertificates(ca.cert);
  // This is empty if an earlier run reached step 3, which stops a resumed rotation from making the
  // nodes trust the old CA again.
  const oldIfTrusted = trusted.filter((each) => subjectOf(each) === oldName);
  const unrelated = trusted.filter((each) => !isRotated(subjectOf(each)));
  const trust = (authorities: readonly (X509Certificate | string)[]): Promise<void> =>
    writeOutputFile(ca.cert, [...authorities, ...unrelated].map(String), 0o644);

  yield {
    result: "trusts the new CA",
    write: () => trust([...oldIfTrusted, next.cert]),
    isLoadedBy: (loaded) => {
      // Don't count a node that uses neither CA, since it may belong to a different cluster.
      const usesFolder = loaded.some((each) => [each.issuer, ...each.authorities].some(isRotated));
      const trustsOnlyOld = loaded.some(
        ({ authorities }) => authorities.includes(oldName) && !authorities.includes(nextName),
      );
      return usesFolder && !trustsOnlyOld;
    },
  };
  yield {
    result: "presents a certificate signed by the new CA",
    write: async () => {
      const rotation = { directory, next, old, validDays };
      await Promise.all(readdirSync(directory).map((name) => reissue(rotation, name)));
    },
    isLoadedBy: (loaded) => loaded.every(({ issuer }) => issuer !== oldName),
  };
  yield {
    result: "rejects the old CA",
    write: async () => {
      await trust([next.cert]);
      await writeOutputFile(ca.key, [next.key], 0o600);
    },
    isLoadedBy: (loaded) => loaded.every(({ authorities }) => !authorities.includes(oldName)),
  };
  rmSync(caNext.cert);
  rmSync(caNext.key);
}

/**
 * Creates the new CA. The returned `cert` contains the new certificate followed by the current one.
 */
async function createSuccessor(ca: Pair, validDays: number): Promise<Pair> {
  const authority = readAuthority(ca);
  if (authority === undefined) throw noAuthority(ca.cert);
  const current = new X509Certificate(authority.cert);
  // Extract the cluster name from the subject. This pattern must match the format that
  // `createAuthority` writes.
  const cluster = / of (\S+) \(/.exec(current.subject)?.[1] ?? "a cluster";
  const { cert, key } = await createAuthority({ cluster, validDays });
  return { cert: cert + String(current), key };
}

/**
 * Replaces a node or client's key and certificate if the certificate was issued by the old CA,
 * keeping the same names. Any other file is ignored.
 */
async function reissue(rotation: Rotation, fileName: string): Promise<void> {
  const { directory, next, old, validDays } = rotation;
  const files = filesOf(directory, fileName.replace(/-key\.pem$/, ""));
  if (!fileName.endsWith("-key.pem") || !pathExists(files.cert)) return;
  const pair = { cert: readTextFile(files.cert), key: readTextFile(files.key) };
  // The key might not match, because an interrupted run could have replaced the key but not the
  // certificate.
  const certificate = certificateOfKey(pair) ?? new X509Certificate(pair.cert);
  if (certificate.ca || !certificate.checkIssued(old)) return;

  const [identity] = identitiesOf(certificate);
  // A certificate without an extended key usage list can be used for any purpose.
  const permitsServer = certificate.keyUsage?.includes(SERVER_AUTH) ?? true;
  const replacement = await issueCertificate({
    authority: next,
    validDays,
    identity,
    // An empty subject is either "" or undefined, depending on the version of Node.js.
    subject: certificate.subject ? subjectOf(certificate).replace(/^CN=/, "") : undefined,
    hosts: hostsIn(certificate),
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
  const message = `Couldn't find the CA to replace in "${file}".`;
  const hint = "Set `--directory` to the directory created by `quorate tls init`.";
  return new QuorateError({ code: "QUORATE_TLS_FAILED", reason: "unusable", message, hint });
}
