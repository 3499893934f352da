// The HTTP server's sockets: limits and time-outs, errors below HTTP, and an orderly end.

import { createServer, type Server, type ServerResponse } from "node:http";
import { createServer as createHttpsServer } from "node:https";
import type { AddressInfo, Server as SocketServer, Socket } from "node:net";
import { listenError } from "@quorate/connection/internal";
import type { CertificateSet } from "@quorate/connection/certificates";
import { getRequestListener } from "@hono/node-server";
import { RESPONSE_ALREADY_SENT } from "@hono/node-server/utils/response";
import { checkArgument, shape } from "@quorate/contracts/internal";
import { addressOf, PortTls } from "../../sockets/port-tls.ts";
import type { HostPort } from "../../sockets/addresses.ts";
import { describeProblem } from "../responses/problem-catalogue.ts";
import type { HttpHandler } from "../app.ts";
import { arrivedBody, Connections } from "./connections.ts";
import { unreadPartsOf } from "./lazy-response.ts";
import { earlyProblem, sendProblem } from "../responses/early-problems.ts";
import { defaultHttpLimits, type HttpLimits } from "./limits.ts";

/** A server that listens. */
export type HttpListener = {
  /** Where it really listens. */
  readonly address: HostPort;
  /** Replaces certificate and authorities of a server with TLS. Throws `QUORATE_TLS_UNUSABLE`, and then changes nothing. */
  setTls(tls: CertificateSet): void;
  /**
   * Takes no new connections, lets requests in progress end for at most `graceMs`, then closes everything. Idempotent.
   * The handler should answer with `connection: close` by then, or connections stay open for more requests.
   */
  close(graceMs: number): Promise<void>;
};

type ListenOptions = {
  /** Port 0 lets the system choose. */
  readonly listen: HostPort;
  readonly handler: HttpHandler;
  readonly onDefect: (error: unknown) => void;
  readonly limits?: Partial<HttpLimits>;
  /** PEM texts. Default: plain HTTP. */
  readonly tls?: CertificateSet | undefined;
};

/** Starts to answer HTTP requests. Rejects with `QUORATE_ADDRESS_IN_USE`, `QUORATE_ADDRESS_UNUSABLE` or `QUORATE_TLS_UNUSABLE`. */
export async function listenHttp(options: ListenOptions): Promise<HttpListener> {
  checkArgument(
    shape.object({ listen: shape.anyObject, handler: shape.callback, onDefect: shape.callback }),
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
    // A missing host is answered as a problem, like other bad requests.
    requireHostHeader: false,
  };
  const tls =
    options.tls &&
    new PortTls(options.tls, {
      createServer: (tlsOptions) => createHttpsServer({ ...serverOptions, ...tlsOptions }),
      maxHandshakes: limits.maxConnections,
      handshakeMs: limits.headersTimeoutMs,
    });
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
  server.setTimeout(limits.answerTimeoutMs, (socket) => connections.onTimeout(socket));
  server.on("clientError", (error, socket: Socket) => connections.onClientError(error, socket));
  server.on("connect", ({ socket }) => {
    // Node has removed its own listener for errors, and a reset would end the process.
    socket.on("error", () => {});
    connections.onClientError(new Error("this is no proxy"), socket);
  });
  server.on("checkExpectation", ({ headers }, outgoing) => {
    sendProblem(
      outgoing,
      "QUORATE_REQUEST_INVALID",
      `The header "Expect: ${headers.expect}" is not supported.`,
    );
  });
  return {
    address: await listenAt(server, listen, "listen.http"),
    setTls: (next) => tls?.replace(next),
    close(graceMs) {
      tls?.closeHandshakes();
      return stop(server, graceMs);
    },
  };
}

function requestListener(
  { handler, onDefect }: ListenOptions,
  tls: Pick<PortTls<never>, "remoteOf"> | undefined,
): ReturnType<typeof getRequestListener> {
  // If the host has let the library replace `Response`, the constant is of the library's class,
  // and the library would send it. A clone is always a real `Response`.
  const alreadySent = RESPONSE_ALREADY_SENT.clone();
  const answer: Parameters<typeof getRequestListener>[0] = async (request, bindings) => {
    const { incoming, outgoing } = bindings;
    const { headers, httpVersion, socket } = incoming;
    if (headers.host === undefined && httpVersion !== "1.0") {
      return earlyProblem("QUORATE_REQUEST_INVALID", "The request has no Host header.");
    }
    const remote = tls?.remoteOf(socket) ?? { address: addressOf(socket) };
    const response = await handler(request, remote, arrivedBody(incoming));
    const parts = unreadPartsOf(response);
    if (parts === undefined) return response;
    parts.headers["content-length"] = String(Buffer.byteLength(parts.text));
    // The library also serves HTTP/2, but this server does not.
    (outgoing as ServerResponse).writeHead(parts.status, parts.headers).end(parts.text);
    return alreadySent;
  };
  return getRequestListener(answer, {
    // By default, the library replaces `Request` and `Response` for the whole process.
    overrideGlobalObjects: false,
    // HTTP/1.0 has no Host header, and health checks of load balancers use it.
    hostname: "localhost",
    // Only requests that are no valid HTTP requests end here; the handler itself never rejects.
    errorHandler: (error) => {
      if (error instanceof Error && error.name === "RequestError")
        return earlyProblem("QUORATE_REQUEST_INVALID", error.message);
      onDefect(error);
      return earlyProblem("QUORATE_INTERNAL", describeProblem("QUORATE_INTERNAL").title);
    },
  });
}

/** Resolves with the address at which the server listens. `option` names the setting in errors. */
export async function listenAt(
  server: SocketServer,
  { host, port }: HostPort,
  option: string,
): Promise<HostPort> {
  await new Promise<void>((resolve, reject) => {
    server.once("error", (cause) => reject(listenError(cause, { host, port }, option)));
    // In a worker of node:cluster, the primary would otherwise share the port with the other workers.
    server.listen({ host, port, exclusive: true }, resolve);
  });
  return { host, port: (server.address() as AddressInfo).port }; // it listens, and not at a pipe
}

const IDLE_CHECK_MS = 20;

async function stop(server: Server, graceMs: number): Promise<void> {
  if (!server.listening) return;
  const timer = setTimeout(() => server.closeAllConnections(), graceMs);
  const closed = new Promise((resolve) => server.close(resolve));
  // A stream that ends now leaves an idle connection, which a proxy would keep until the limit.
  const sweeping = setInterval(() => server.closeIdleConnections(), IDLE_CHECK_MS);
  await closed;
  clearInterval(sweeping);
  clearTimeout(timer);
}
