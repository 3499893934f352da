// TLS 1.3 with certificates on both sides. Open connections are checked again whenever the files are read.

import type { Server, Socket } from "node:net";
import { connect, createServer, TLSSocket } from "node:tls";
import type { TransportIdentity } from "@quorate/contracts";
import { printable } from "@quorate/connection";
import { codeOf, QuorateError } from "@quorate/contracts";
import {
  CertificateFiles,
  type CertificateFilesOptions,
  certificateIdentity,
  type Credentials,
  identitiesOf,
  PeerTrust,
} from "@quorate/connection/certificates";
import { codes, type Failure } from "./failure.ts";
import type { TcpAddress } from "./options.ts";
import type { AcceptHooks, Security, SecurityEvents } from "./security.ts";

type Settings = CertificateFilesOptions & { readonly wallClock: () => number };

type Watched = { readonly socket: Socket; readonly nodeId: string; readonly onDoubt: (failure: Failure) => void };

/** Accepts servers whose certificate names them and is signed by a trusted authority. */
export class Certificates implements Security {
  readonly readyEvent = "secureConnect";
  readonly #settings: Settings;
  readonly #handshakeMs: number;
  readonly #watched: Set<Watched> = new Set();
  readonly #trust: PeerTrust;
  #clusterId = "";
  #credentials: Credentials | undefined;
  #server: ReturnType<typeof createServer> | undefined;
  #files: CertificateFiles | undefined;

  constructor(settings: Settings, handshakeMs: number) {
    this.#settings = settings;
    this.#handshakeMs = handshakeMs;
    this.#trust = new PeerTrust(settings.wallClock);
  }

  async start(identity: TransportIdentity, events: SecurityEvents): Promise<void> {
    this.#clusterId = identity.clusterId;
    const expected = certificateIdentity(identity);
    this.#files = new CertificateFiles(this.#settings, {
      check: ({ identities }) => checkOwnName(identities, expected),
      onLoaded: (credentials) => this.#use(credentials, events),
      onWarning: (warning) => events.onWarning(warning),
      onLooked: () => this.#judgeAll(),
    });
    await this.#files.start();
  }

  close(): void {
    this.#files?.close();
    this.#watched.clear();
  }

  createServer(hooks: AcceptHooks): Server {
    const server = createServer({
      ...this.#credentials?.tlsOptions,
      requestCert: true,
      // Checked after the handshake, so that a refused server can receive the reason.
      rejectUnauthorized: false,
      handshakeTimeout: this.#handshakeMs,
      noDelay: true,
    });
    server.on("connection", (socket: Socket) => hooks.onConnection(socket));
    server.on("secureConnection", (socket) => hooks.onReady(socket));
    server.on("tlsClientError", (error, socket) => hooks.onUnreadable(socket, describeBadStart(error)));
    this.#server = server;
    return server;
  }

  dial(address: TcpAddress): Socket {
    const context = this.#credentials?.context;
    const socket = connect({
      host: address.host,
      port: address.port,
      ...(context === undefined ? {} : { secureContext: context }),
      minVersion: "TLSv1.3",
      // Checked by `judge`, which returns the reason. Nothing is written before.
      rejectUnauthorized: false,
      checkServerIdentity: () => undefined,
    });
    socket.setNoDelay(true);
    return socket;
  }

  judge(socket: Socket, nodeId: string): Failure | undefined {
    if (!(socket instanceof TLSSocket)) return refused("it is not encrypted");
    const reason = this.#trust.refusalOf(socket);
    return reason === undefined ? this.#judgeName(socket, nodeId) : refused(printable(reason));
  }

  watch(socket: Socket, nodeId: string, onDoubt: (failure: Failure) => void): () => void {
    const watched = { socket, nodeId, onDoubt };
    this.#watched.add(watched);
    return () => this.#watched.delete(watched);
  }

  #judgeName(socket: TLSSocket, nodeId: string): Failure | undefined {
    const certificate = this.#trust.certificateOf(socket);
    const names = certificate === undefined ? [] : identitiesOf(certificate);
    if (names.includes(certificateIdentity({ clusterId: this.#clusterId, nodeId }))) return undefined;
    const detail = `its certificate names ${listed(names)}, not ${printable(nodeId)} of ${this.#clusterId}`;
    return { code: codes.certificateMismatch, detail };
  }

  #use(credentials: Credentials, events: SecurityEvents): void {
    const { loaded, authorities, tlsOptions } = credentials;
    this.#credentials = credentials;
    this.#trust.setAuthorities(authorities);
    this.#server?.setSecureContext(tlsOptions);
    events.onCertificate(loaded);
  }

  #judgeAll(): void {
    for (const watched of this.#watched) {
      const failure = this.judge(watched.socket, watched.nodeId);
      if (failure === undefined) continue;
      this.#watched.delete(watched);
      watched.onDoubt(failure);
    }
  }
}

/** @throws QuorateError `QUORATE_CERTIFICATE_MISMATCH` if this server's own certificate names another one. */
function checkOwnName(identities: readonly string[], expected: string): void {
  if (identities.includes(expected)) return;
  throw new QuorateError({
    code: codes.certificateMismatch,
    message: `The certificate of tls.cert names ${listed(identities)}, but this server is ${expected}.`,
    hint: "Give each server its own certificate, of its own cluster.",
  });
}

function refused(detail: string): Failure {
  return { code: codes.certificateRefused, detail };
}

function describeBadStart(error: Error): Failure {
  const code = codeOf(error) ?? "";
  const detail =
    code === "ERR_TLS_HANDSHAKE_TIMEOUT"
      ? "no complete TLS handshake in time"
      : `not the beginning of a TLS 1.3 connection (${printable(code === "" ? error.message : code)})`;
  return { code: codes.garbage, detail };
}

function listed(names: readonly string[]): string {
  return names.length === 0 ? "no server" : names.slice(0, 4).map(printable).join(", ");
}
