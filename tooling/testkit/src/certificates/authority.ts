// A certificate authority for tests. It signs any certificate, even one that a real authority would
// reject. Node generates the keys. node-forge writes the certificates, because Node can only read
// them.

import { createPublicKey, generateKeyPairSync, randomBytes, sign } from "node:crypto";
import forge from "node-forge";

const { asn1, pki } = forge;
const dayMs = 24 * 60 * 60 * 1000;

/** A certificate and its private key, as PEM strings. */
export type CertificateAndKey = { readonly cert: string; readonly key: string };

/** The content of a certificate. */
export type CertificateRequest = {
  /** The common name of its subject. Empty for a certificate without a subject. */
  readonly name: string;
  readonly uris?: readonly string[];
  readonly dnsNames?: readonly string[];
  readonly ips?: readonly string[];
  /**
   * The beginning and the end of the validity, in days from now. Fractions are allowed. Default:
   * `[-1, 365]`.
   */
  readonly validDays?: readonly [number, number];
  /** The extended key usages. Default: both. */
  readonly uses?: readonly ("serverAuth" | "clientAuth")[];
  /** The private key as PEM, for a renewal. Default: a new key. */
  readonly key?: string;
};

type Pair = { readonly certificate: forge.pki.Certificate; readonly privateKey: string };

const ofAuthority = [{ name: "basicConstraints", cA: true }];

export class Authority {
  readonly #name: string;
  readonly #parent: Pair | undefined;
  readonly #pair: Pair;

  /**
   * Creates an intermediate authority below `parent`. Without a parent, creates a root that signs
   * its own certificate.
   */
  constructor(
    name = "Test authority",
    parent?: Authority,
    validDays: readonly [number, number] = [-1, 3650],
  ) {
    this.#name = name;
    this.#parent = parent === undefined ? undefined : parent.#pair;
    this.#pair = makePair({ name, validDays, extensions: ofAuthority }, this.#parent);
  }

  /** The certificate of this authority. */
  get pem(): string {
    return pki.certificateToPem(this.#pair.certificate);
  }

  /** Returns another certificate of this authority with the same key and issuer, as PEM. */
  renewed(validDays: readonly [number, number]): string {
    const details = { name: this.#name, validDays, extensions: ofAuthority };
    const { certificate } = makePair({ ...details, key: this.#pair.privateKey }, this.#parent);
    return pki.certificateToPem(certificate);
  }

  /** Returns a certificate for a server or a client, and its key. */
  issue({ name, validDays = [-1, 365], key, ...request }: CertificateRequest): CertificateAndKey {
    const { uris = [], dnsNames = [], ips = [], uses = ["serverAuth", "clientAuth"] } = request;
    // RFC 5280 defines the numbers for the types of alternative names.
    const altNames = [
      ...dnsNames.map((value) => ({ type: 2, value })),
      ...uris.map((value) => ({ type: 6, value })),
      ...ips.map((ip) => ({ type: 7, ip })),
    ];
    const extensions = [
      { name: "basicConstraints", cA: false },
      {
        name: "extKeyUsage",
        serverAuth: uses.includes("serverAuth"),
        clientAuth: uses.includes("clientAuth"),
      },
      ...(altNames.length === 0 ? [] : [{ name: "subjectAltName", altNames }]),
    ];
    const { certificate, privateKey } = makePair({ name, validDays, extensions, key }, this.#pair);
    return { cert: pki.certificateToPem(certificate), key: privateKey };
  }
}

function makePair(
  details: {
    readonly name: string;
    readonly validDays: readonly [number, number];
    readonly extensions: object[];
    readonly key?: string | undefined;
  },
  issuer?: Pair,
): Pair {
  const privateKey = details.key ?? newKey();
  const publicKey = createPublicKey(privateKey).export({ type: "spki", format: "pem" });
  const certificate = pki.createCertificate();
  certificate.publicKey = pki.publicKeyFromPem(publicKey);
  certificate.serialNumber = `01${randomBytes(8).toString("hex")}`;
  certificate.validity.notBefore = new Date(Date.now() + details.validDays[0] * dayMs);
  certificate.validity.notAfter = new Date(Date.now() + details.validDays[1] * dayMs);
  certificate.setSubject(details.name === "" ? [] : [{ name: "commonName", value: details.name }]);
  certificate.setIssuer((issuer?.certificate ?? certificate).subject.attributes);
  certificate.setExtensions(details.extensions);
  signWith(issuer?.privateKey ?? privateKey, certificate);
  return { certificate, privateKey };
}

/** Node computes the signature, because node-forge takes many times as long. */
function signWith(privateKey: string, certificate: forge.pki.Certificate): void {
  const signer = pki.privateKeyFromPem(privateKey);
  signer.sign = () => {
    const content = Buffer.from(asn1.toDer(certificate.tbsCertificate).getBytes(), "binary");
    return sign("sha256", content, privateKey).toString("binary");
  };
  certificate.sign(signer, forge.md.sha256.create());
}

function newKey(): string {
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  return privateKey.export({ type: "pkcs8", format: "pem" });
}
