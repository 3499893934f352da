// Implements mutual TLS 1.3 with a separate certificate for each node. Open connections are
// revalidated every time the certificate files are read.

import type { Socket } from "node:net";
import type { Server } from "node:tls";
import {
  CertificateFiles,
  certificateIdentity,
  type Credentials,
  identitiesOf,
  nodeTls,
  PeerTrust,
} from "@quorate/connection/certificates";
import {
  type LoadedCertificate,
  QuorateError,
  type TransportEvent,
  type TransportIdentity,
} from "@quorate/contracts";
import { printable } from "@quorate/contracts/adapter-kit";
import type { DialTarget } from "./address.ts";
import { codes, type Failure } from "./handshake.ts";
import type { Settings, TcpTls } from "./options.ts";

type Owner = {
  readonly identity: TransportIdentity;
  readonly settings: Settings;
  readonly emit: (event: TransportEvent) => void;
};

/**
 * Authenticates peers by checking that their certificate matches their node ID and is signed by a
 * trusted CA.
 */
export class Certificates {
  readonly files: CertificateFiles;
  /**
   * Open connections to revalidate periodically. A connection's `onUntrusted` callback is called if
   * the peer's certificate expires or its CA is no longer trusted.
   */
  readonly watched: Map<
    Socket,
    { readonly nodeId: string; readonly onUntrusted: (failure: Failure) => void }
  > = new Map();
  readonly #owner: Owner;
  readonly #trust: PeerTrust;
  #credentials: Credentials | undefined;
  #server: Server | undefined;

  constructor({ ca, cert, key, ...timing }: Required<TcpTls>, owner: Owner) {
    this.#owner = owner;
    this.#trust = new PeerTrust(timing.wallClock);
    const ownName = certificateIdentity(owner.identity);
    const options = { ...timing, files: { ca, cert, key }, clock: owner.settings.clock };
    this.files = new CertificateFiles(options, {
      check: ({ identities }) => checkOwnName(identities, ownName),
      onLoaded: (credentials) => this.#use(credentials),
      onCondition: (condition) =>
        owner.emit({ type: "condition", ...condition, until: "certificateLoaded" }),
      onFilesRead: () => this.#checkWatched(),
    });
  }

  get loaded(): LoadedCertificate | undefined {
    return this.#credentials?.loaded;
  }

  /**
   * Creates the TLS server. This must be called before `files.start`, which installs the server's
   * certificate.
   */
  createServer(): Server {
    this.#server = nodeTls().createServer({
      requestCert: true,
      // We verify the certificate ourselves after the TLS handshake, so that we can tell a rejected
      // node what went wrong.
      rejectUnauthorized: false,
      handshakeTimeout: this.#owner.settings.timeouts.handshakeMs,
      noDelay: true,
    });
    return this.#server;
  }

  dial(target: DialTarget): Socket {
    return nodeTls()
      .connect({
        ...target,
        secureContext: this.#credentials?.context,
        minVersion: "TLSv1.3",
        // Skipping the built-in verification is safe because the connection verifies the peer with
        // `rejectionOf` before sending any data.
        rejectUnauthorized: false,
        checkServerIdentity: () => undefined,
      })
      .setNoDelay(true);
  }

  /**
   * Verifies that the remote end of a socket is the given node. Returns the failure, or undefined
   * if its certificate is valid.
   */
  rejectionOf(socket: Socket, nodeId: string): Failure | undefined {
    if (!(socket instanceof nodeTls().TLSSocket)) {
      return {
        code: codes.tls,
        reason: "certificateRejected",
        detail: "the connection isn't encrypted",
      };
    }
    const reason = this.#trust.rejectionOf(socket);
    if (reason !== undefined) {
      return { code: codes.tls, reason: "certificateRejected", detail: printable(reason) };
    }
    const { clusterName } = this.#owner.identity;
    const certificate = this.#trust.certificateOf(socket);
    const names = certificate === undefined ? [] : identitiesOf(certificate);
    if (names.includes(certificateIdentity({ clusterName, nodeId }))) return undefined;
    const expected = `node "${printable(nodeId)}" in cluster "${clusterName}"`;
    const detail = `its certificate identifies ${listed(names)}; expected ${expected}`;
    return { code: codes.tls, reason: "certificateMismatch", detail };
  }

  #use(credentials: Credentials): void {
    this.#credentials = credentials;
    this.#trust.setAuthorities(credentials.authorities);
    this.#server?.setSecureContext(credentials.tlsOptions);
    this.#owner.emit({ type: "certificateLoaded", ...credentials.loaded });
  }

  #checkWatched(): void {
    for (const [socket, { nodeId, onUntrusted }] of this.watched) {
      const failure = this.rejectionOf(socket, nodeId);
      if (failure !== undefined) onUntrusted(failure);
    }
  }
}

/**
 * Throws `QUORATE_TLS_FAILED/certificateMismatch` if this node has been configured with another
 * node's certificate.
 */
function checkOwnName(identities: readonly string[], expected: string): void {
  if (identities.includes(expected)) return;
  throw new QuorateError({
    code: codes.tls,
    reason: "certificateMismatch",
    message:
      `The certificate in \`tls.cert\` identifies ${listed(identities)}, but this node is ` +
      `${expected}.`,
    hint: "Give each node its own certificate, issued for its node ID and cluster name.",
  });
}

function listed(names: readonly string[]): string {
  return names.length === 0 ? "no node" : names.slice(0, 4).map(printable).join(", ");
}
