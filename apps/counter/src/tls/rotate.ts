// Replaces the authority of a folder of certificates in three steps, so that all nodes trust each other at every moment. Until the
// last step is done, `ca-next.pem` holds the new and the old authority: a repeated run continues with the same ones.

import { X509Certificate } from "node:crypto";
import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { certificatesIn } from "@quorate/connection";
import { identitiesOf, oneLine } from "@quorate/connection/certificates";
import { type LoadedCertificate, QuorateError } from "@quorate/contracts";
import { writeOutputFile } from "../output-file.ts";
import { authorityLifetimes, createAuthority, issueCertificate, type Pair } from "./authority.ts";
import { readAuthority, writePair } from "./pair-files.ts";

/** A change of the files, and how to recognise a node that has loaded it. */
export type RotationStep = {
  readonly result: string;
  write(): Promise<void>;
  isLoadedBy(certificates: readonly LoadedCertificate[]): boolean;
};

/** The extended key usage of a TLS server, in RFC 5280. */
const serverAuth = "1.3.6.1.5.5.7.3.1";

type Rotation = {
  readonly path: (name: string) => string;
  readonly next: Pair;
  readonly old: X509Certificate;
  readonly validDays: number;
};

/**
 * Yields the steps. Take the next one only when every node has loaded the previous one. Throws `QUORATE_TLS_UNUSABLE` if the folder
 * has no authority with its key.
 */
export async function* rotationSteps(directory: string, validDays: number): AsyncIterable<RotationStep> {
  const rotation = await begin(directory, validDays);
  const { path, next, old } = rotation;
  const [oldName, nextName] = [oneLine(old.subject), oneLine(new X509Certificate(next.cert).subject)];
  const present = readCertificates(path("ca.pem"));
  const others = present.filter(({ subject }) => ![oldName, nextName].includes(oneLine(subject)));
  // A repeated run must not make the nodes trust the old authority again.
  const before = present.filter(({ subject }) => subject === old.subject);
  const trust = (authorities: readonly (X509Certificate | string)[]): Promise<void> =>
    writeOutputFile(path("ca.pem"), [...authorities, ...others].map(String), 0o644);
  yield {
    result: "trusts the new authority",
    write: () => trust([...before, next.cert]),
    // A node that uses neither authority may belong to another cluster.
    isLoadedBy: (all) =>
      all.some(({ issuer, authorities }) =>
        [issuer, ...authorities].some((name) => name === oldName || name === nextName),
      ) && all.every(({ authorities }) => authorities.includes(nextName) || !authorities.includes(oldName)),
  };
  yield {
    result: "presents a certificate of the new authority",
    write: async () => void (await Promise.all(readdirSync(directory).map((name) => reissue(rotation, name)))),
    isLoadedBy: (all) => all.every(({ issuer }) => issuer !== oldName),
  };
  yield {
    result: "rejects the old authority",
    write: async () => {
      await trust([next.cert]);
      await writeOutputFile(path("ca-key.pem"), [next.key], 0o600);
    },
    isLoadedBy: (all) => all.every(({ authorities }) => !authorities.includes(oldName)),
  };
  for (const name of ["ca-next.pem", "ca-next-key.pem"]) rmSync(path(name));
}

/** Returns the rotation in progress, or begins one. */
async function begin(directory: string, validDays: number): Promise<Rotation> {
  const path = (name: string): string => join(directory, name);
  const files = { cert: path("ca-next.pem"), key: path("ca-next-key.pem") };
  if (!existsSync(files.cert)) {
    if (readAuthority(path("ca.pem"), path("ca-key.pem")) === undefined) throw noAuthority(path("ca.pem"));
    const current = new X509Certificate(readFileSync(path("ca.pem")));
    const cluster = / of (\S+) \(/.exec(current.subject)?.[1] ?? "a cluster";
    const { cert, key } = await createAuthority({ cluster, validDays: validDays * authorityLifetimes });
    await writePair(files, { cert: cert + String(current), key });
  }
  const [next, old] = readCertificates(files.cert);
  if (next === undefined || old === undefined) throw noAuthority(files.cert);
  return { path, next: { cert: String(next), key: readFileSync(files.key, "utf8") }, old, validDays };
}

/** If `keyName` is the key of a node or client of the old authority, replaces it and its certificate. */
async function reissue({ path, next, old, validDays }: Rotation, keyName: string): Promise<void> {
  const files = { cert: path(keyName.replace(/-key\.pem$/, ".pem")), key: path(keyName) };
  if (!keyName.endsWith("-key.pem") || !existsSync(files.cert)) return;
  const certificate = new X509Certificate(readFileSync(files.cert));
  if (certificate.ca || !certificate.checkIssued(old)) return;
  const [identity] = identitiesOf(certificate);
  const names = certificate.subjectAltName?.matchAll(/(?:DNS|IP Address):([^,]+)/g) ?? [];
  const facts = {
    // Node returns undefined for a missing subject, and for missing uses, which permits all.
    subject: certificate.subject && oneLine(certificate.subject).replace(/^CN=/, ""),
    isServer: identity !== undefined || (certificate.keyUsage?.includes(serverAuth) ?? true),
    hosts: Array.from(names, ([, host = ""]) => host),
    ...(identity !== undefined && { identity }),
  };
  await writePair(files, await issueCertificate({ authority: next, validDays, ...facts }));
}

function readCertificates(file: string): readonly X509Certificate[] {
  return certificatesIn(readFileSync(file, "utf8"), file).map((pem) => new X509Certificate(pem));
}

function noAuthority(file: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_TLS_UNUSABLE",
    message: `The authority to replace is not in ${file}.`,
    hint: "Name the folder of quorate tls init with --directory.",
  });
}
