// Mutual TLS 1.3 with a certificate for each node. Open connections are checked again whenever
// the certificate files are read.

import type { Socket } from "node:net";
import { connect, createServer, type Server, TLSSocket } from "node:tls";
import {
  CertificateFiles,
  certificateIdentity,
  type Credentials,
  identitiesOf,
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

/** Accepts nodes whose certificate names them and is signed by a trusted authority. */
export class Certificates {
  readonly files: CertificateFiles;
  /**
   * The open connections. `onUntrusted` is called if a certificate has expired or its authority is
   * no longer trusted.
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
   * Creates the TLS server. Call it before `files.start`, which gives the server its certificate.
   */
  createServer(): Server {
    this.#server = createServer({
      requestCert: true,
      // The certificate is checked after the TLS handshake, so that a rejected node receives the
      // reason.
      rejectUnauthorized: false,
      handshakeTimeout: this.#owner.settings.timeouts.handshakeMs,
      noDelay: true,
    });
    return this.#server;
  }

  dial(target: DialTarget): Socket {
    return connect({
      ...target,
      secureContext: this.#credentials?.context,
      minVersion: "TLSv1.3",
      // The connection calls `rejectionOf` before it writes anything.
      rejectUnauthorized: false,
      checkServerIdentity: () => undefined,
    }).setNoDelay(true);
  }

  /** Returns why the other end of a connection is not accepted as this peer; undefined if it is. */
  rejectionOf(socket: Socket, nodeId: string): Failure | undefined {
    if (!(socket instanceof TLSSocket)) {
      return { code: codes.tls, reason: "certificateRejected", detail: "it is not encrypted" };
    }
    const reason = this.#trust.rejectionOf(socket);
    if (reason !== undefined) {
      return { code: codes.tls, reason: "certificateRejected", detail: printable(reason) };
    }
    const { clusterName } = this.#owner.identity;
    const certificate = this.#trust.certificateOf(socket);
    const names = certificate === undefined ? [] : identitiesOf(certificate);
    if (names.includes(certificateIdentity({ clusterName, nodeId }))) return undefined;
    const expected = `${printable(nodeId)} of ${clusterName}`;
    const detail = `its certificate names ${listed(names)}, not ${expected}`;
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
 * Throws `QUORATE_TLS_FAILED/certificateMismatch` if this node's certificate names another
 * node.
 */
function checkOwnName(identities: readonly string[], expected: string): void {
  if (identities.includes(expected)) return;
  throw new QuorateError({
    code: codes.tls,
    reason: "certificateMismatch",
    message: `The certificate of tls.cert names ${listed(identities)}, but this node is ${expected}.`,
    hint: "Give each node its own certificate, of its own cluster.",
  });
}

function listed(names: readonly string[]): string {
  return names.length === 0 ? "no node" : names.slice(0, 4).map(printable).join(", ");
}
