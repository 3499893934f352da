// TLS 1.3 from one shared secret. Every node derives the same self-signed certificate from the
// secret, presents it, and accepts no other. The TLS handshake proves possession of its key.

import { createPrivateKey, createPublicKey, hkdfSync, sign } from "node:crypto";
import type { Socket } from "node:net";
import { connect, createSecureContext, createServer, TLSSocket } from "node:tls";
import type { SecureContext, SecureContextOptions, Server } from "node:tls";
import { readSecrets } from "@quorate/connection";
import type { DialTarget } from "./address.ts";
import { codes, type Failure } from "./handshake.ts";

/** The value of the option `secret`. `undefined` is in the type because `process.env` has it. */
export type TcpSecret = string | undefined | readonly (string | undefined)[];

/** Accepts the nodes that have one of the secrets. Private fields keep the key out of logs. */
export class Secret {
  readonly #trusted: readonly Buffer[];
  readonly #tlsOptions: SecureContextOptions;
  readonly #context: SecureContext;

  /** @throws QuorateError `QUORATE_OPTIONS_INVALID`, which never contains the value. */
  constructor(option: TcpSecret) {
    const [first, ...others] = readSecrets(option);
    const own = deriveCertificate(decode(first));
    const derived = [own, ...others.map((other) => deriveCertificate(decode(other)))];
    const cert = pemOf(own.certificate);
    this.#trusted = derived.map(({ certificate }) => certificate);
    this.#tlsOptions = { key: own.key, cert, ca: cert, minVersion: "TLSv1.3" };
    this.#context = createSecureContext(this.#tlsOptions);
  }

  createServer(handshakeTimeout: number): Server {
    // The listener calls `rejectionOf` before it reads or writes anything.
    const checks = { requestCert: true, rejectUnauthorized: false };
    return createServer({ ...this.#tlsOptions, ...checks, handshakeTimeout, noDelay: true });
  }

  dial(target: DialTarget): Socket {
    // The connection calls `rejectionOf` before it writes anything.
    const checks = { rejectUnauthorized: false, checkServerIdentity: () => undefined };
    return connect({ ...target, ...checks, secureContext: this.#context }).setNoDelay(true);
  }

  /** Returns why the other end of a connection is not accepted; undefined if it is. */
  rejectionOf(socket: Socket): Failure | undefined {
    const presented = socket instanceof TLSSocket ? socket.getPeerCertificate()?.raw : undefined;
    const isTrusted = presented !== undefined && this.#trusted.some((own) => own.equals(presented));
    return isTrusted ? undefined : secretMismatch;
  }
}

/** Both ends of the connection report this failure. */
const secretMismatch: Failure = {
  code: codes.tls,
  reason: "secretMismatch",
  detail: "the secrets differ: the first secret of each node must be in the list of the other",
};

function decode(secret: string): Buffer {
  return Buffer.from(secret, secret.length === 64 ? "hex" : "base64");
}

/** The tags of the ASN.1 values in a certificate. */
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
 * Returns a key (PEM) and its certificate (DER): RFC 5280 and RFC 8410.
 *
 * Nodes compare certificates byte by byte, so a change of this function locks out all nodes
 * of earlier releases. Ed25519 signatures contain no randomness.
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

/** Encodes one value of less than 256 bytes. */
function der(tag: keyof typeof tags, ...parts: readonly Uint8Array[]): Buffer {
  const content = Buffer.concat(parts);
  const length = content.length < 0x80 ? [content.length] : [0x81, content.length];
  return Buffer.concat([Buffer.of(tags[tag], ...length), content]);
}

function pemOf(certificate: Buffer): string {
  const lines = certificate.toString("base64").match(/.{1,64}/g) ?? [];
  return ["-----BEGIN CERTIFICATE-----", ...lines, "-----END CERTIFICATE-----", ""].join("\n");
}
