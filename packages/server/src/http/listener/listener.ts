// The HTTP server of a node. It sets the timeouts and limits of the sockets, responds to errors
// below the level of routes, and shuts down in order.

import { createServer, type Server } from "node:http";
import { createServer as createHttpsServer } from "node:https";
import type { Socket } from "node:net";

import type { CertificateSet } from "@quorate/connection/certificates";
import { getRequestListener, type HttpBindings, RequestError } from "@hono/node-server";
import { RESPONSE_ALREADY_SENT } from "@hono/node-server/utils/response";
import { checkArgument, type HostPort, schema } from "@quorate/contracts/adapter-kit";
import { addressOf, PortTls } from "../../sockets/port-tls.ts";
import { describeProblem } from "../responses/problem-catalogue.ts";
import { listenAt } from "../../sockets/listen.ts";
import type { ServiceEnv } from "../context.ts";
import { Connections } from "./connections.ts";
import { earlyProblem, sendProblem } from "../responses/early-problems.ts";
import { defaultHttpLimits, type HttpLimits } from "./limits.ts";

/** Serves one request, like `fetch` of a Hono app. Must not reject. */
export type HttpHandler = (
  request: Request,
  bindings?: ServiceEnv["Bindings"],
) => Response | Promise<Response>;

/** An HTTP server that listens. */
export type HttpListener = {
  /** The address with the port that the system chose. */
  readonly address: HostPort;
  /**
   * Replaces the certificate and the authorities of an HTTPS server. Throws
   * `QUORATE_TLS_FAILED/unusable`, and then changes nothing.
   */
  setTls(tls: CertificateSet): void;
  /**
   * Stops accepting connections, waits at most `graceMs` for the requests in flight, and then
   * closes all connections. Idempotent.
   *
   * The handler should already respond with `connection: close`. Otherwise clients keep sending
   * requests on their open connections.
   */
  close(graceMs: number): Promise<void>;
};

const IDLE_CHECK_MS = 20;

type ListenOptions = {
  /** Port 0 lets the system choose. */
  readonly listen: HostPort & { readonly option?: string };
  readonly handler: HttpHandler;
  readonly onDefect: (error: unknown) => void;
  readonly limits?: Partial<HttpLimits>;
  /** PEM strings. Default: plain HTTP. */
  readonly tls?: CertificateSet | undefined;
};

/**
 * Starts to serve HTTP requests. Rejects with `QUORATE_ADDRESS_IN_USE`,
 * `QUORATE_OPTIONS_INVALID/address` or `QUORATE_TLS_FAILED/unusable`.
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
    // `requestListener` checks this header, so that the response is a problem.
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
    address: await listenAt(server, listen, listen.option ?? "http"),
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
  // If the host application has let the library replace `Response`, this constant is an instance of
  // the replacement, and the library would send it. A clone is always a real `Response`.
  const alreadySent = RESPONSE_ALREADY_SENT.clone();
  const handle: Parameters<typeof getRequestListener>[0] = async (request, bindings) => {
    // The library also serves HTTP/2, but this server does not.
    const { incoming, outgoing } = bindings as HttpBindings;
    const { headers, httpVersion, socket } = incoming;
    if (headers.host === undefined && httpVersion !== "1.0") {
      return earlyProblem("QUORATE_REQUEST_INVALID", "The request has no Host header.");
    }
    const remote = tls?.remoteOf(socket) ?? { address: addressOf(socket) };
    const env: ServiceEnv["Bindings"] = { incoming, outgoing, remote, request };
    const response = await handler(request, env);
    if (env.latestText === undefined || env.latestText.response !== response) return response;
    // The library would read the body as a stream, which costs a third more CPU for a request.
    const { text } = env.latestText;
    outgoing.setHeaders(response.headers);
    outgoing.writeHead(response.status, { "content-length": Buffer.byteLength(text) });
    outgoing.end(text);
    return alreadySent;
  };
  return getRequestListener(handle, {
    // By default, the library replaces `Request` and `Response` for the whole process.
    overrideGlobalObjects: false,
    // HTTP/1.0 has no Host header, and health checks of load balancers use it.
    hostname: "localhost",
    // The handler never rejects, so normally only requests with an invalid URL or host arrive here.
    errorHandler: (error) => {
      if (error instanceof RequestError) {
        return earlyProblem("QUORATE_REQUEST_INVALID", error.message);
      }
      onDefect(error);
      return earlyProblem("QUORATE_INTERNAL", describeProblem("QUORATE_INTERNAL").title);
    },
  });
}

async function stop(server: Server, graceMs: number): Promise<void> {
  if (!server.listening) return;
  const timer = setTimeout(() => server.closeAllConnections(), graceMs);
  const closed = new Promise((resolve) => server.close(resolve));
  // A stream that ends now leaves an idle connection, which a proxy would keep open for `graceMs`.
  const sweeping = setInterval(() => server.closeIdleConnections(), IDLE_CHECK_MS);
  await closed;
  clearInterval(sweeping);
  clearTimeout(timer);
}
