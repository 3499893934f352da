// Describes the certificates in a PEM file, so that an operator can see which one expires first.

import { X509Certificate } from "node:crypto";
import { certificatesIn } from "@quorate/connection";
import {
  buildChains,
  firstToExpire,
  identitiesOf,
  formatDistinguishedName,
} from "@quorate/connection/certificates";
import { readTextFile } from "../files/system-errors.ts";

/** What `quorate tls show` prints about a certificate. Times are in ISO 8601. */
type CertificateDetails = {
  /** The nodes that the certificate names. For an authority or a client, its subject. */
  readonly name: string;
  readonly signedBy: string;
  readonly validUntil: string;
  /** When its chain in this file expires. Earlier than `validUntil` if an issuer expires first. */
  readonly usableUntil: string;
  readonly fingerprint: string;
};

/**
 * Throws `QUORATE_TLS_FAILED/unusable` if the file has no certificate, or a part of it is
 * unreadable.
 */
export function readCertificates(file: string): readonly X509Certificate[] {
  return certificatesIn(readTextFile(file), file).map((pem) => new X509Certificate(pem));
}

export function inspectCertificates(file: string): readonly CertificateDetails[] {
  const all = readCertificates(file);
  return all.map((certificate) => {
    const others = all.filter((other) => other !== certificate);
    const chains = buildChains(certificate, others, []);
    return {
      name: identitiesOf(certificate).join(", ") || formatDistinguishedName(certificate.subject),
      signedBy: formatDistinguishedName(certificate.issuer),
      validUntil: new Date(certificate.validTo).toISOString(),
      usableUntil: new Date(firstToExpire(chains, Date.now()).validUntilMs).toISOString(),
      fingerprint: certificate.fingerprint256,
    };
  });
}

export function describeCertificate({ name, validUntil, usableUntil }: CertificateDetails): string {
  const line = `${name}  until ${validUntil}`;
  if (usableUntil === validUntil) return `${line}\n`;
  return `${line}, usable until ${usableUntil}: a certificate that signed it expires\n`;
}
