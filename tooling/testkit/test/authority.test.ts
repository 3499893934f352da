// Checks the certificates with Node's own parser, because other tests rely on their content.

import { createPrivateKey, X509Certificate } from "node:crypto";
import { Authority } from "@quorate/testkit/certificates";
import { expect, test } from "vitest";

const authority = new Authority("One");
const other = new Authority("Another");

function isSignedBy(certificate: X509Certificate, { pem }: Authority): boolean {
  const signer = new X509Certificate(pem);
  return certificate.checkIssued(signer) && certificate.verify(signer.publicKey);
}

test("a certificate is signed by its authority and no other, and belongs to its key", () => {
  const { cert, key } = authority.issue({ name: "n1" });
  const certificate = new X509Certificate(cert);
  expect(isSignedBy(certificate, authority)).toBe(true);
  expect(isSignedBy(certificate, other)).toBe(false);
  expect(certificate.checkPrivateKey(createPrivateKey(key))).toBe(true);
});

test("a certificate has the requested names and validity", () => {
  const names = { uris: ["quorate://c-1/n1"], dnsNames: ["localhost"], ips: ["127.0.0.1"] };
  const certificate = new X509Certificate(
    authority.issue({ name: "n1", ...names, validDays: [-2, -1] }).cert,
  );
  expect(certificate.subject).toBe("CN=n1");
  expect(certificate.subjectAltName).toBe(
    "DNS:localhost, URI:quorate://c-1/n1, IP Address:127.0.0.1",
  );
  expect(Date.parse(certificate.validTo)).toBeLessThan(Date.now());
});
