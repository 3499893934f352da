// Replaces the authority of a folder of certificates in three steps, so that all nodes trust each other at every moment. Until the
// last step is done, `ca-next.pem` holds the new and the old authority: a repeated run continues with the same ones.

import { X509Certificate } from "node:crypto";
import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { identitiesOf, formatDistinguishedName } from "@quorate/connection/certificates/internal";
import { type LoadedCertificate, QuorateError } from "@quorate/contracts";
import { writeOutputFile } from "../files/output-file.ts";
import {
  certificateOfKey,
  createAuthority,
  filesOf,
  issueCertificate,
  type Pair,
  readAuthority,
  writePair,
} from "./authority.ts";
import { readCertificates } from "./show.ts";

/** A change of the files, and how to recognise a node that has loaded it. */
export type RotationStep = {
  readonly result: string;
  write(): Promise<void>;
  isLoadedBy(certificates: readonly LoadedCertificate[]): boolean;
};

/** The extended key usage of a TLS server, in RFC 5280. */
const serverAuth = "1.3.6.1.5.5.7.3.1";

type Rotation = {
  readonly directory: string;
  readonly next: Pair;
  readonly old: X509Certificate;
  readonly validDays: number;
};

/**
 * Yields the steps. Take the next one only when every node has loaded the previous one. Throws `QUORATE_TLS_UNUSABLE` if the folder
 * has no authority with its key.
 */
export async function* rotationSteps(
  directory: string,
  validDays: number,
): AsyncIterable<RotationStep> {
  const [ca, caNext] = [filesOf(directory, "ca"), filesOf(directory, "ca-next")];
  if (!existsSync(caNext.cert)) await writePair(caNext, await createSuccessor(ca, validDays));
  const [successor, old] = readCertificates(caNext.cert);
  if (successor === undefined || old === undefined) throw noAuthority(caNext.cert);
  const next = { cert: String(successor), key: readFileSync(caNext.key, "utf8") };
  const rotation = { directory, next, old, validDays };
  const [oldName, nextName] = [
    formatDistinguishedName(old.subject),
    formatDistinguishedName(successor.subject),
  ];
  const present = readCertificates(ca.cert);
  const others = present.filter(
    ({ subject }) => ![oldName, nextName].includes(formatDistinguishedName(subject)),
  );
  // A repeated run must not make the nodes trust the old authority again.
  const before = present.filter(({ subject }) => subject === old.subject);
  const trust = (authorities: readonly (X509Certificate | string)[]): Promise<void> =>
    writeOutputFile(ca.cert, [...authorities, ...others].map(String), 0o644);
  yield {
    result: "trusts the new authority",
    write: () => trust([...before, next.cert]),
    // A node that uses neither authority may belong to another cluster.
    isLoadedBy: (all) =>
      all.some(({ issuer, authorities }) =>
        [issuer, ...authorities].some((name) => name === oldName || name === nextName),
      ) &&
      all.every(
        ({ authorities }) => authorities.includes(nextName) || !authorities.includes(oldName),
      ),
  };
  yield {
    result: "presents a certificate of the new authority",
    write: async () =>
      void (await Promise.all(readdirSync(directory).map((name) => reissue(rotation, name)))),
    isLoadedBy: (all) => all.every(({ issuer }) => issuer !== oldName),
  };
  yield {
    result: "rejects the old authority",
    write: async () => {
      await trust([next.cert]);
      await writeOutputFile(ca.key, [next.key], 0o600);
    },
    isLoadedBy: (all) => all.every(({ authorities }) => !authorities.includes(oldName)),
  };
  for (const file of [caNext.cert, caNext.key]) rmSync(file);
}

/** Returns a new authority, with the certificate of the current one after its own. */
async function createSuccessor(ca: Pair, validDays: number): Promise<Pair> {
  const authority = readAuthority(ca);
  if (authority === undefined) throw noAuthority(ca.cert);
  const current = new X509Certificate(authority.cert);
  const cluster = / of (\S+) \(/.exec(current.subject)?.[1] ?? "a cluster";
  const { cert, key } = await createAuthority({ cluster, validDays });
  return { cert: cert + String(current), key };
}

/** If `keyName` is the key of a node or client of the old authority, replaces it and its certificate. */
async function reissue(
  { directory, next, old, validDays }: Rotation,
  keyName: string,
): Promise<void> {
  const files = filesOf(directory, keyName.replace(/-key\.pem$/, ""));
  if (!keyName.endsWith("-key.pem") || !existsSync(files.cert)) return;
  const pair = { cert: readFileSync(files.cert, "utf8"), key: readFileSync(files.key, "utf8") };
  // An interrupted run may have replaced the key, but not yet the certificate.
  const certificate = certificateOfKey(pair) ?? new X509Certificate(pair.cert);
  if (certificate.ca || !certificate.checkIssued(old)) return;
  const [identity] = identitiesOf(certificate);
  const names = certificate.subjectAltName?.matchAll(/(?:DNS|IP Address):([^,]+)/g) ?? [];
  const facts = {
    // Node returns undefined for a missing subject, and for missing uses, which permits all.
    subject:
      certificate.subject && formatDistinguishedName(certificate.subject).replace(/^CN=/, ""),
    isServer: identity !== undefined || (certificate.keyUsage?.includes(serverAuth) ?? true),
    hosts: Array.from(names, ([, host = ""]) => host),
    identity,
  };
  await writePair(files, await issueCertificate({ authority: next, validDays, ...facts }));
}

function noAuthority(file: string): QuorateError {
  const message = `The authority to replace is not in ${file}.`;
  const hint = "Name the folder of quorate tls init with --directory.";
  return new QuorateError({ code: "QUORATE_TLS_UNUSABLE", message, hint });
}
