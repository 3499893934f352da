// The contents of a PEM file with certificates, for people who look for the one that has expired.

import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { certificatesIn } from "@quorate/connection/internal";
import {
  buildChains,
  firstToExpire,
  identitiesOf,
  formatDistinguishedName,
} from "@quorate/connection/certificates/internal";

type CertificateFacts = ReturnType<typeof inspectCertificates>[number];

/** Reads all certificates of a file. Throws `QUORATE_TLS_UNUSABLE` if there is none, or if a part of it cannot be read. */
export function readCertificates(file: string): readonly X509Certificate[] {
  return certificatesIn(readFileSync(file, "utf8"), file).map((pem) => new X509Certificate(pem));
}

/** Describes each certificate of a file. Times are in ISO 8601. */
export function inspectCertificates(file: string) {
  const all = readCertificates(file);
  return all.map((certificate) => {
    const identities = identitiesOf(certificate);
    const others = all.filter((other) => other !== certificate);
    return {
      /** The nodes that it names, or its subject if it names none: an authority. */
      name:
        identities.length === 0
          ? formatDistinguishedName(certificate.subject)
          : identities.join(", "),
      signedBy: formatDistinguishedName(certificate.issuer),
      validUntil: new Date(certificate.validTo).toISOString(),
      /** The time when the first of this certificate and those above it in the file expires: no node accepts it afterwards. */
      usableUntil: new Date(
        firstToExpire(buildChains(certificate, others, []), Date.now()).validUntilMs,
      ).toISOString(),
      fingerprint: certificate.fingerprint256,
    };
  });
}

export function describeCertificate({ name, validUntil, usableUntil }: CertificateFacts): string {
  const limit =
    usableUntil === validUntil
      ? ""
      : `, usable until ${usableUntil}: a certificate that signed it expires`;
  return `${name}  until ${validUntil}${limit}\n`;
}
