// A certificate authority (CA) for tests. It will sign anything, including certificates that a real
// CA would reject. Node.js generates the keys, but it can't create certificates, so we use
// node-forge for that.

import { createPublicKey, generateKeyPairSync, randomBytes, sign } from "node:crypto";
import forge from "node-forge";

const { asn1, pki } = forge;
const dayMs = 24 * 60 * 60 * 1000;

/** A PEM-encoded certificate and its private key. */
export type CertificateAndKey = { readonly cert: string; readonly key: string };

/** Describes a certificate to issue. */
export type CertificateRequest = {
  /** The subject's common name. Use an empty string to omit the subject. */
  readonly name: string;
  readonly uris?: readonly string[];
  readonly dnsNames?: readonly string[];
  readonly ips?: readonly string[];
  /**
   * The start and end of the validity period, in days from now. Fractional days are allowed.
   * Defaults to `[-1, 365]`.
   */
  readonly validDays?: readonly [number, number];
  /** The extended key usages. Defaults to both `serverAuth` and `clientAuth`. */
  readonly uses?: readonly ("serverAuth" | "clientAuth")[];
  /**
   * An existing PEM-encoded private key, for renewing a certificate. By default, a new key is
   * generated.
   */
  readonly key?: string;
};

type Pair = { readonly certificate: forge.pki.Certificate; readonly privateKey: string };

const ofAuthority = [{ name: "basicConstraints", cA: true }];

export class Authority {
  readonly #name: string;
  readonly #parent: Pair | undefined;
  readonly #pair: Pair;

  /**
   * Creates an intermediate CA signed by `parent`, or a self-signed root CA if there's no parent.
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

  /** The CA's own certificate, PEM-encoded. */
  get pem(): string {
    return pki.certificateToPem(this.#pair.certificate);
  }

  /** Returns a new PEM-encoded certificate for this CA, with the same key and issuer. */
  renewed(validDays: readonly [number, number]): string {
    const details = { name: this.#name, validDays, extensions: ofAuthority };
    const { certificate } = makePair({ ...details, key: this.#pair.privateKey }, this.#parent);
    return pki.certificateToPem(certificate);
  }

  /** Issues a server or client certificate, and returns it with its private key. */
  issue({ name, validDays = [-1, 365], key, ...request }: CertificateRequest): CertificateAndKey {
    const { uris = [], dnsNames = [], ips = [], uses = ["serverAuth", "clientAuth"] } = request;
    // The type numbers for subject alternative names are defined in RFC 5280.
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

/** Signs with the Node.js crypto module, which is many times faster than node-forge. */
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
