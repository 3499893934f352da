// TLS for either port: the node's certificate, a limit on unfinished handshakes, and the
// certificates of clients.
//
// A client's certificate is checked after the handshake, so that a rejected client receives the
// reason. It is checked again while the connection is open.

import type { Socket } from "node:net";
import { type Server, type TlsOptions, TLSSocket } from "node:tls";
import {
  type CertificateSet,
  createCredentials,
  type Credentials,
  PeerTrust,
} from "@quorate/connection/certificates";
import { schema } from "@quorate/contracts/adapter-kit";
import type { Remote } from "../access/access-control.ts";

const { object, optional, text } = schema;

/** Checks the option `tls` of a port. */
export const tlsSchema: schema.Schema = optional(
  object<CertificateSet>({ ca: optional(text), cert: text, key: text }),
);

type PortTlsParts<S> = {
  readonly createServer: (options: TlsOptions) => S;
  /** The limit of unfinished handshakes. Beyond it, the oldest handshake is closed. */
  readonly maxHandshakes: number;
  readonly handshakeMs: number;
  /** Returns the milliseconds since 1970, for the validity of certificates. */
  readonly wallClock?: (() => number) | undefined;
};

/** A TLS server whose certificates can be replaced. */
export class PortTls<S extends Server> {
  readonly server: S;
  readonly #trust: PeerTrust | undefined;
  readonly #wallClock: () => number;
  #inUse: { readonly tls: CertificateSet; readonly credentials: Credentials };
  /** The sockets in the handshake, by address. The oldest comes first. */
  readonly #handshakes = new Map<string, Socket>();

  /** Throws `QUORATE_TLS_FAILED/unusable`. */
  constructor(tls: CertificateSet, parts: PortTlsParts<S>) {
    const {
      createServer,
      maxHandshakes,
      handshakeMs: handshakeTimeout,
      wallClock = Date.now,
    } = parts;
    this.#wallClock = wallClock;
    this.#inUse = { tls, credentials: credentialsOf(tls, wallClock()) };
    const { tlsOptions, authorities } = this.#inUse.credentials;
    const requestCert = tls.ca !== undefined;
    this.#trust = requestCert ? new PeerTrust(wallClock) : undefined;
    this.#trust?.setAuthorities(authorities);
    this.server = createServer({
      ...tlsOptions,
      requestCert,
      rejectUnauthorized: false,
      handshakeTimeout,
    });
    // Node reports a handshake that has timed out, but leaves its socket open.
    this.server.prependListener("tlsClientError", (_error, socket) => socket.destroy());
    this.server.prependListener("secureConnection", (socket) =>
      this.#handshakes.delete(addressOf(socket)),
    );
    // This must run before the listener of `node:tls`, which begins the handshake.
    this.server.prependListener("connection", () => this.#refresh());
    this.server.on("connection", (socket: Socket) => {
      const address = addressOf(socket);
      this.closeHandshakes(maxHandshakes - 1);
      this.#handshakes.set(address, socket);
      socket.once("close", () => this.#handshakes.delete(address));
    });
  }

  /** Throws `QUORATE_TLS_FAILED/unusable`, and then changes nothing. */
  replace(tls: CertificateSet): void {
    const credentials = credentialsOf(tls, this.#wallClock());
    this.#inUse = { tls, credentials };
    this.#trust?.setAuthorities(credentials.authorities);
    this.server.setSecureContext(credentials.tlsOptions);
  }

  /** Selects the certificates from their bundles again, if one has expired or become valid. */
  #refresh(): void {
    const { tls, credentials } = this.#inUse;
    if (!credentials.isOutdated(this.#wallClock())) return;
    try {
      this.replace(tls);
    } catch {
      // The renewed certificate is unusable, so the previous certificate stays in use.
    }
  }

  /**
   * Closes the oldest connections that have not finished their handshake, until `keep` are left.
   */
  closeHandshakes(keep = 0): void {
    for (const [address, socket] of this.#handshakes) {
      if (this.#handshakes.size <= keep) return;
      this.#handshakes.delete(address);
      socket.destroy();
    }
  }

  remoteOf(socket: Socket): Remote {
    const trust = this.#trust;
    const address = addressOf(socket);
    if (trust === undefined || !(socket instanceof TLSSocket)) return { address };
    const certificate: Remote["certificate"] = () => {
      const rejection = trust.rejectionOf(socket);
      const presented = trust.certificateOf(socket);
      if (rejection !== undefined || presented === undefined) return { rejection: rejection ?? "" };
      // Node escapes line breaks within the values of a subject, so a value cannot forge a line.
      // Contrary to its type, the subject may be missing.
      const names = (presented.subject ?? "").split("\n").filter((line) => line.startsWith("CN="));
      return { name: names.length === 1 ? names.join("").slice("CN=".length) : "" };
    };
    return { address, certificate };
  }
}

/** Returns the address of the other end. */
export function addressOf(socket: Socket): string {
  return `${socket.remoteAddress}:${socket.remotePort}`;
}

export function credentialsOf(tls: CertificateSet, nowMs: number = Date.now()): Credentials {
  return createCredentials(tls, {
    sources: { ca: "tls.ca", cert: "tls.cert", key: "tls.key" },
    uses: ["serverAuth"],
    nowMs,
  });
}
