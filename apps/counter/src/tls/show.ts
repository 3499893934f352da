// The contents of a PEM file with certificates, for people who look for the one that has expired.

import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { certificatesIn } from "@quorate/connection";
import { chainOf, firstToExpire, identitiesOf, oneLine } from "@quorate/connection/certificates";

/** One certificate in words. */
type CertificateFacts = {
  /** The nodes that it names, or its subject if it names none: an authority. */
  readonly name: string;
  readonly signedBy: string;
  /** ISO 8601. */
  readonly validUntil: string;
  /** The time when the first of this certificate and those above it in the file expires: no node accepts it afterwards. */
  readonly usableUntil: string;
  readonly fingerprint: string;
};

/** Reads all certificates of a file. Throws `QUORATE_TLS_UNUSABLE` if there is none, or if a part of it cannot be read. */
export function readCertificates(file: string): readonly X509Certificate[] {
  return certificatesIn(readFileSync(file, "utf8"), file).map((pem) => new X509Certificate(pem));
}

export function inspectCertificates(file: string): readonly CertificateFacts[] {
  const all = readCertificates(file);
  return all.map((certificate) => {
    const identities = identitiesOf(certificate);
    const others = all.filter((other) => other !== certificate);
    return {
      name: identities.length === 0 ? oneLine(certificate.subject) : identities.join(", "),
      signedBy: oneLine(certificate.issuer),
      validUntil: new Date(certificate.validTo).toISOString(),
      usableUntil: new Date(firstToExpire(chainOf(certificate, others, [])).validUntilMs).toISOString(),
      fingerprint: certificate.fingerprint256,
    };
  });
}

export function describeCertificate({ name, validUntil, usableUntil }: CertificateFacts): string {
  const limit = usableUntil === validUntil ? "" : `, usable until ${usableUntil}: a certificate that signed it expires`;
  return `${name}  until ${validUntil}${limit}\n`;
}
