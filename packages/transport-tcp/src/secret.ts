// Sets up TLS 1.3 from a shared secret. Every node derives the same self-signed certificate from
// the secret, presents it, and rejects any other certificate. The TLS handshake proves that a node
// holds the private key, and therefore the secret.

import { createPrivateKey, createPublicKey, hkdfSync, sign } from "node:crypto";
import type { Socket } from "node:net";
import type { SecureContext, SecureContextOptions, Server } from "node:tls";
import { readSecrets } from "@quorate/connection";
import { nodeTls } from "@quorate/connection/certificates";
import type { DialTarget } from "./address.ts";
import { codes, type Failure } from "./handshake.ts";

/**
 * The type of the `secret` option. It includes `undefined` so that you can pass a value straight
 * from `process.env`.
 */
export type TcpSecret = string | undefined | readonly (string | undefined)[];

/**
 * Authenticates nodes that hold one of the configured secrets. The key is stored in private fields
 * so that logging this object doesn't leak it.
 */
export class Secret {
  readonly #tls = nodeTls();
  readonly #trusted: readonly Buffer[];
  readonly #tlsOptions: SecureContextOptions;
  readonly #context: SecureContext;

  /**
   * @throws QuorateError `QUORATE_OPTIONS_INVALID` if a secret is invalid. The error never includes
   *   the secret itself.
   */
  constructor(option: TcpSecret) {
    const [first, ...others] = readSecrets(option);
    const own = deriveCertificate(decode(first));
    const derived = [own, ...others.map((other) => deriveCertificate(decode(other)))];
    const cert = pemOf(own.certificate);
    this.#trusted = derived.map(({ certificate }) => certificate);
    this.#tlsOptions = { key: own.key, cert, ca: cert, minVersion: "TLSv1.3" };
    this.#context = this.#tls.createSecureContext(this.#tlsOptions);
  }

  createServer(handshakeTimeout: number): Server {
    // Skipping the built-in verification is safe because the listener verifies the peer with
    // `rejectionOf` before reading or writing any data.
    const checks = { requestCert: true, rejectUnauthorized: false };
    const options = { ...this.#tlsOptions, ...checks, handshakeTimeout, noDelay: true };
    return this.#tls.createServer(options);
  }

  dial(target: DialTarget): Socket {
    // Skipping the built-in verification is safe because the connection verifies the peer with
    // `rejectionOf` before sending any data.
    const checks = { rejectUnauthorized: false, checkServerIdentity: () => undefined };
    const options = { ...target, ...checks, secureContext: this.#context };
    return this.#tls.connect(options).setNoDelay(true);
  }

  /**
   * Checks that the remote node's certificate was derived from one of our secrets. Returns the
   * failure, or undefined if the node is trusted.
   */
  rejectionOf(socket: Socket): Failure | undefined {
    const { TLSSocket } = this.#tls;
    const presented = socket instanceof TLSSocket ? socket.getPeerCertificate()?.raw : undefined;
    const isTrusted = presented !== undefined && this.#trusted.some((own) => own.equals(presented));
    return isTrusted ? undefined : secretMismatch;
  }
}

/** The failure reported by both ends of a connection when their secrets don't match. */
const secretMismatch: Failure = {
  code: codes.tls,
  reason: "secretMismatch",
  detail:
    "secrets don't match; each node's first secret must appear in the other node's list of secrets",
};

function decode(secret: string): Buffer {
  return Buffer.from(secret, secret.length === 64 ? "hex" : "base64");
}

/** ASN.1 tags for the types used in an X.509 certificate. */
const tags = {
  integer: 0x02,
  bitString: 0x03,
  octetString: 0x04,
  objectId: 0x06,
  utf8String: 0x0c,
  utcTime: 0x17,
  generalizedTime: 0x18,
  sequence: 0x30,
  set: 0x31,
} as const;

/**
 * Derives a private key (PEM) and a self-signed certificate (DER) from a secret, following RFC 5280
 * and RFC 8410. Ed25519 signatures are deterministic, so every node gets an identical result.
 *
 * The output must never change. Nodes compare certificates byte for byte, so any difference would
 * lock out nodes running an earlier release.
 */
function deriveCertificate(secret: Buffer): { readonly key: string; readonly certificate: Buffer } {
  const seed = Buffer.from(hkdfSync("sha256", secret, "", "quorate peer certificate 1", 32));
  const ed25519 = der("sequence", der("objectId", Buffer.of(0x2b, 0x65, 0x70)));
  const keyBytes = der("octetString", der("octetString", seed));
  const pkcs8 = der("sequence", der("integer", Buffer.of(0)), ed25519, keyBytes);
  const key = createPrivateKey({ key: pkcs8, format: "der", type: "pkcs8" });
  const pem = key.export({ format: "pem", type: "pkcs8" });
  const publicKey = createPublicKey(pem).export({ format: "der", type: "spki" });

  const serialNumber = der("integer", Buffer.of(1));
  const commonName = der("objectId", Buffer.of(0x55, 0x04, 0x03));
  const attribute = der("sequence", commonName, der("utf8String", Buffer.from("quorate")));
  const name = der("sequence", der("set", attribute));
  const notBefore = der("utcTime", Buffer.from("700101000000Z"));
  const never = der("generalizedTime", Buffer.from("99991231235959Z"));
  const validity = der("sequence", notBefore, never);
  const signed = der("sequence", serialNumber, ed25519, name, validity, name, publicKey);
  const signature = der("bitString", Buffer.of(0), sign(undefined, signed, key));
  return { key: pem, certificate: der("sequence", signed, ed25519, signature) };
}

/** DER-encodes a single value. The content must be shorter than 256 bytes. */
function der(tag: keyof typeof tags, ...parts: readonly Uint8Array[]): Buffer {
  const content = Buffer.concat(parts);
  const length = content.length < 0x80 ? [content.length] : [0x81, content.length];
  return Buffer.concat([Buffer.of(tags[tag], ...length), content]);
}

function pemOf(certificate: Buffer): string {
  const lines = certificate.toString("base64").match(/.{1,64}/g) ?? [];
  return ["-----BEGIN CERTIFICATE-----", ...lines, "-----END CERTIFICATE-----", ""].join("\n");
}
