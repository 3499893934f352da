// TLS support for both ports. This module manages the node's certificate, limits pending handshakes
// and verifies client certificates.
//
// Client certificates are verified after the handshake rather than during it, so that a rejected
// client can be told why. They're also rechecked while the connection is open.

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

/** Validates a port's `tls` option. */
export const tlsSchema: schema.Schema = optional(
  object<CertificateSet>({ ca: optional(text), cert: text, key: text }),
);

type PortTlsParts<S> = {
  readonly createServer: (options: TlsOptions) => S;
  /** The maximum number of pending handshakes. When it's exceeded, the oldest one is closed. */
  readonly maxHandshakes: number;
  readonly handshakeMs: number;
  /**
   * Returns the time in milliseconds since the Unix epoch. Used to check certificate validity
   * periods.
   */
  readonly wallClock?: (() => number) | undefined;
};

/** A TLS server whose certificates can be replaced while it's running. */
export class PortTls<S extends Server> {
  readonly server: S;
  readonly #trust: PeerTrust | undefined;
  readonly #wallClock: () => number;
  #inUse: { readonly tls: CertificateSet; readonly credentials: Credentials };
  /**
   * Sockets that haven't finished their handshake, keyed by remote address and ordered oldest
   * first.
   */
  readonly #handshakes = new Map<string, Socket>();

  /** Throws `QUORATE_TLS_FAILED/unusable` if the certificates can't be used. */
  constructor(tls: CertificateSet, parts: PortTlsParts<S>) {
    const { createServer, maxHandshakes, handshakeMs, wallClock = Date.now } = parts;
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
      handshakeTimeout: handshakeMs,
    });
    // Node.js reports a handshake timeout but leaves the socket open, so we have to destroy it
    // ourselves.
    this.server.prependListener("tlsClientError", (_error, socket) => socket.destroy());
    this.server.prependListener("secureConnection", (socket) =>
      this.#handshakes.delete(addressOf(socket)),
    );
    // Prepend this listener so that the certificates are refreshed before `node:tls` starts the
    // handshake.
    this.server.prependListener("connection", () => this.#refresh());
    this.server.on("connection", (socket: Socket) => {
      const address = addressOf(socket);
      this.closeHandshakes(maxHandshakes - 1);
      this.#handshakes.set(address, socket);
      socket.once("close", () => this.#handshakes.delete(address));
    });
  }

  /**
   * Replaces the certificates. Throws `QUORATE_TLS_FAILED/unusable` and keeps the old ones if the
   * new ones can't be used.
   */
  replace(tls: CertificateSet): void {
    const credentials = credentialsOf(tls, this.#wallClock());
    this.#inUse = { tls, credentials };
    this.#trust?.setAuthorities(credentials.authorities);
    this.server.setSecureContext(credentials.tlsOptions);
  }

  /**
   * Reselects certificates from their bundles if any has expired or become valid since they were
   * loaded.
   */
  #refresh(): void {
    const { tls, credentials } = this.#inUse;
    if (!credentials.isOutdated(this.#wallClock())) return;
    try {
      this.replace(tls);
    } catch {
      // The renewed certificate is unusable, so keep serving the previous one.
    }
  }

  /** Closes pending handshakes, oldest first, until at most `keep` remain. */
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
      // Splitting on newlines is safe because Node.js escapes them in subject values, so a value
      // can't forge a `CN=` line. Despite its declared type, `subject` can be undefined.
      const names = (presented.subject ?? "").split("\n").filter((line) => line.startsWith("CN="));
      return { name: names.length === 1 ? names.join("").slice("CN=".length) : "" };
    };
    return { address, certificate };
  }
}

/** Returns a socket's remote address and port. */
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
