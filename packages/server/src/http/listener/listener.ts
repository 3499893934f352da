// A node's HTTP server. It sets socket timeouts and limits, responds to errors that happen before
// routing, and handles graceful shutdown.

import { createServer, type Server } from "node:http";
import { createServer as createHttpsServer } from "node:https";
import type { Socket } from "node:net";

import type { CertificateSet } from "@quorate/connection/certificates";
import { getRequestListener, type HttpBindings, RequestError } from "@hono/node-server";
import { checkArgument, type HostPort, schema } from "@quorate/contracts/adapter-kit";
import type { Remote } from "../../access/access-control.ts";
import { addressOf, PortTls } from "../../sockets/port-tls.ts";
import { describeProblem } from "../responses/problem-catalogue.ts";
import { listenAt } from "../../sockets/listen.ts";
import type { ServiceEnv } from "../context.ts";
import { Connections } from "./connections.ts";
import { earlyProblem, sendProblem } from "../responses/early-problems.ts";
import { defaultHttpLimits, type HttpLimits } from "./limits.ts";
import { stopGracefully } from "./graceful-stop.ts";
import { withKnownBody } from "./request-body.ts";

/** The adapter accepts these URLs, but `Request` doesn't. */
const URL_WITH_USER = /^https?:\/\/[^/]*@/;
const CREDENTIALS =
  "The URL can't contain a user name or password. Send a token in the Authorization header.";

/** Serves a request, like a Hono app's `fetch`. Must not reject. */
export type HttpHandler = (
  request: Request,
  bindings?: ServiceEnv["Bindings"],
) => Response | Promise<Response>;

/** A handle to a running HTTP server. */
export type HttpListener = {
  /** The address that the server is bound to, including the port if the OS picked it. */
  readonly address: HostPort;
  /**
   * Replaces an HTTPS server's certificate and CAs. If they can't be used, throws
   * `QUORATE_TLS_FAILED/unusable` and keeps the old ones.
   */
  setTls(tls: CertificateSet): void;
  /**
   * Stops accepting connections, waits up to `graceMs` for in-flight requests to finish, and then
   * closes all connections. Safe to call more than once.
   */
  close(graceMs: number): Promise<void>;
};

export type ListenOptions = {
  /** Use port 0 to let the OS pick a free port. */
  readonly listen: HostPort & { readonly option?: string };
  readonly handler: HttpHandler;
  readonly onDefect: (error: unknown) => void;
  readonly limits?: Partial<HttpLimits>;
  /** PEM-encoded TLS settings. Defaults to plain HTTP. */
  readonly tls?: CertificateSet | undefined;
};

/**
 * Starts the HTTP server. Rejects with `QUORATE_ADDRESS_IN_USE`, `QUORATE_OPTIONS_INVALID/address`
 * or `QUORATE_TLS_FAILED/unusable` if it can't start.
 */
export async function listenHttp(options: ListenOptions): Promise<HttpListener> {
  checkArgument(
    schema.object({
      listen: schema.anyObject,
      handler: schema.callback,
      onDefect: schema.callback,
    }),
    "options",
    options,
  );
  const { listen } = options;
  const limits = { ...defaultHttpLimits, ...options.limits };
  const serverOptions = {
    headersTimeout: limits.headersTimeoutMs,
    requestTimeout: limits.requestTimeoutMs,
    keepAliveTimeout: limits.keepAliveTimeoutMs,
    maxHeaderSize: limits.maxHeaderBytes,
    connectionsCheckingInterval: Math.ceil(limits.headersTimeoutMs / 4),
    // `requestListener` checks the Host header instead, so that the error is sent as problem
    // details.
    requireHostHeader: false,
  };
  const tlsParts = {
    createServer: (tlsOptions: object) => createHttpsServer({ ...serverOptions, ...tlsOptions }),
    maxHandshakes: limits.maxConnections,
    handshakeMs: limits.headersTimeoutMs,
  };
  const tls = options.tls === undefined ? undefined : new PortTls(options.tls, tlsParts);
  const server: Server = tls?.server ?? createServer(serverOptions);
  const onRequest = requestListener(options, tls);
  const connections = new Connections(
    limits,
    (incoming, outgoing) => void onRequest(incoming, outgoing),
  );
  server.on("request", (incoming, outgoing) => connections.onRequest(incoming, outgoing));
  server.on(tls === undefined ? "connection" : "secureConnection", (socket: Socket) =>
    connections.add(socket),
  );
  server.setTimeout(limits.responseTimeoutMs, (socket) => connections.onTimeout(socket));
  server.on("clientError", (error, socket: Socket) => connections.onClientError(error, socket));
  server.on("connect", ({ socket }) => {
    // Node.js has already removed its own error listener, so without this a connection reset would
    // crash the process.
    socket.on("error", () => {});
    connections.onClientError(new Error("this server is not a proxy"), socket);
  });
  server.on("checkExpectation", ({ headers }, outgoing) => {
    sendProblem(
      outgoing,
      "QUORATE_REQUEST_INVALID",
      `The "Expect: ${headers.expect}" header is not supported.`,
    );
  });
  return {
    address: await listenAt(server, listen, listen.option ?? "http"),
    setTls: (next) => tls?.replace(next),
    close(graceMs) {
      tls?.closeHandshakes();
      return stopGracefully(server, graceMs);
    },
  };
}

function requestListener(
  { handler, onDefect }: ListenOptions,
  tls: Pick<PortTls<never>, "remoteOf"> | undefined,
): ReturnType<typeof getRequestListener> {
  const LightResponse = adapterResponse();
  const remotes = new WeakMap<Socket, Remote>();
  const remoteOf = (socket: Socket) => tls?.remoteOf(socket) ?? { address: addressOf(socket) };
  const handle: Parameters<typeof getRequestListener>[0] = (received, bindings) => {
    // The bindings type also covers HTTP/2, which this server doesn't use.
    const { incoming, outgoing } = bindings as HttpBindings;
    const { headers, httpVersion, socket } = incoming;
    if (headers.host === undefined && httpVersion !== "1.0") {
      return earlyProblem("QUORATE_REQUEST_INVALID", "The request is missing the Host header.");
    }
    if (URL_WITH_USER.test(received.url)) {
      return earlyProblem("QUORATE_REQUEST_INVALID", CREDENTIALS);
    }
    const request = withKnownBody(received, { incoming, outgoing });
    const remote = remotes.getOrInsertComputed(socket, remoteOf);
    return handler(request, { incoming, outgoing, remote, request, LightResponse });
  };
  return getRequestListener(handle, {
    // By default, the adapter replaces the global `Request` and `Response` classes for the whole
    // process.
    overrideGlobalObjects: false,
    // A fallback for HTTP/1.0 requests without a Host header, which load balancers send as health
    // checks.
    hostname: "localhost",
    // The handler never rejects, so this is normally only called for an invalid URL or host.
    errorHandler: (error) => {
      if (error instanceof RequestError) {
        return earlyProblem("QUORATE_REQUEST_INVALID", error.message);
      }
      onDefect(error);
      return earlyProblem("QUORATE_INTERNAL", describeProblem("QUORATE_INTERNAL").title);
    },
  });
}

/** The adapter doesn't export its `Response`, so let it replace the globals, and then undo that. */
function adapterResponse(): typeof Response {
  const before = { Request: { value: Request }, Response: { value: Response } };
  getRequestListener(() => undefined, { overrideGlobalObjects: true });
  const installed = Response;
  Object.defineProperties(globalThis, before);
  return installed;
}
