// Makes a running node a service that can be operated: its ports from the first request to the last.

import type { CertificateSet } from "@quorate/connection/certificates";
import { check, shape } from "@quorate/contracts/internal";
import type { StateNode } from "@quorate/node";
import type { State } from "@quorate/state";
import { AccessControl, type AccessOptions } from "./access/access-control.ts";
import { type Authorization, authorizationShape, type User } from "./access/authorization.ts";
import { credentialsOf, tlsShape } from "./sockets/port-tls.ts";
import type { Access } from "./access/rules.ts";
import { formatHostPort, type HostPort, isLoopback, urlOf } from "./sockets/addresses.ts";
import type { ListedRoute } from "./http/app.ts";
import type { HostRules } from "./http/middleware/other-sites.ts";
import { type HttpLimits, httpLimits } from "./http/listener/limits.ts";
import { type HttpListener, listenHttp } from "./http/listener/listener.ts";
import { clientLimits } from "./client-port/limits.ts";
import { type AnswerOptions, nodeService, printDefect } from "./http/http-service.ts";
import {
  type ClientListener,
  type ClientPortOptions,
  listenClients,
} from "./client-port/listener.ts";

/** The port of the HTTP interface. Port 0 lets the system choose. */
export type HttpPort = HostPort & {
  /** Host names of proxies in front of this node, and of pages that may change its state. Default: none. */
  readonly hosts?: readonly string[];
  readonly limits?: Partial<HttpLimits>;
  /** PEM texts for HTTPS. `ca`: the authorities of client certificates. Default: plain HTTP. */
  readonly tls?: CertificateSet;
};

type HostsAlone = Required<Pick<HttpPort, "hosts">>;

/** Options of `serve`. A port alone is one of 127.0.0.1: other machines reach it only with a host, such as `0.0.0.0`. */
export type ServeOptions<S extends State, U extends User = User> = AnswerOptions<S> &
  AccessOptions & {
    /** Default: no port. `handle` answers HTTP requests in either case; `{ hosts }` alone sets its hosts and opens no port. */
    readonly http?: number | HttpPort | HostsAlone;
    /** Decides about each call, query, watch and feed, on both ports. Default: roles alone. */
    readonly authorize?: Authorization<U> | undefined;
    /** Default: no port. */
    readonly client?: number | ClientPortOptions;
  };

/** A node that is served. */
export type RunningService = AsyncDisposable & {
  /** Where the HTTP interface listens, such as `http://127.0.0.1:8080`; undefined without a port. */
  readonly url: string | undefined;
  /** Where clients connect, such as `tcp://127.0.0.1:8201`; undefined without a port. */
  readonly clientUrl: string | undefined;
  /** Answers HTTP requests; use it with any server that supports `Request` and `Response`. */
  readonly handle: (request: Request) => Response | Promise<Response>;
  /** All HTTP routes, with the roles that they need. */
  readonly routes: readonly ListedRoute[];
  /**
   * Replaces tokens, certificate names and limits, also for open connections and watches. Throws `QUORATE_OPTIONS_INVALID`, and changes
   * nothing, if the rules are not valid or switch between open and restricted access.
   */
  setAccess(access: Access | undefined): void;
  /** Replaces certificate and authorities of the HTTP port. Throws `QUORATE_TLS_UNUSABLE`, and then changes nothing. */
  setHttpTls(tls: CertificateSet): void;
  /**
   * The same for the client port. Open connections stay, unless the authority of the client's certificate was removed. Whether clients
   * need certificates does not change.
   */
  setClientTls(tls: CertificateSet): void;
  /**
   * From now on the node reports that it is not ready. It hands over its leadership and its vote
   * (`node.handOver`), so that writes go on. Resolves when that is done or has failed. Idempotent.
   */
  drain(): Promise<void>;
  /** Drains the node, answers the requests under way for at most 3 s, then closes ports and node. Idempotent. */
  close(): Promise<void>;
};

const { callback, listOf, object, optional, text, wholeNumber } = shape;
const port = wholeNumber({ from: 0, to: 65_535 });
const place = { host: text, port, tls: tlsShape };
const httpPort = portOr(
  object<HttpPort>({ ...place, hosts: optional(listOf(text)), limits: optional(httpLimits) }),
);
const hostsAlone = object<HostsAlone>({ hosts: listOf(text) });
const serveOptions = object<
  Pick<ServeOptions<State>, "http" | "client" | "routes" | "onAudit" | "authorize">
>({
  onAudit: optional(callback),
  authorize: optional(authorizationShape),
  http: (value, path) => (isHostsAlone(value) ? hostsAlone : httpPort)(value, path),
  client: portOr(
    object<ClientPortOptions>({
      ...place,
      limits: optional(clientLimits),
      onDisconnected: optional(callback),
    }),
  ),
  routes: optional(callback),
});
const aNode = shape.port("a node", "propose", "openSnapshot");

const GRACE_MS = 3000;

/**
 * Serves a node over HTTP and to clients, and resolves when it listens. Closing the service closes the node.
 *
 * Rejects with `QUORATE_OPTIONS_INVALID`, `QUORATE_ADDRESS_IN_USE`, `QUORATE_ADDRESS_UNUSABLE` or `QUORATE_TLS_UNUSABLE`; then
 * nothing listens, and the node goes on.
 *
 * @example
 * await using service = await serve(node, { http: 8080, client: 8201 });
 */
export async function serve<S extends State, U extends User = User>(
  node: StateNode<S>,
  options: ServeOptions<S, U> = {},
): Promise<RunningService> {
  checkArguments(node, options);
  const http: HttpPort | undefined = isHostsAlone(options.http) ? undefined : atHost(options.http);
  const client: ClientPortOptions | undefined = atHost(options.client);
  const { limits = {} } = http ?? {};
  const hostRules = hostRulesOf(options.http, http);
  const ports = [http, client].filter((each) => each !== undefined);
  const access = new AccessControl({
    access: options.access,
    onAudit: options.onAudit,
    authorize: options.authorize,
    onDefect: options.onDefect ?? printDefect,
    state: node.state,
    ports,
  });
  const service = nodeService(node, options, { hostRules, access, limits });
  let requests: HttpListener | undefined;
  let clients: ClientListener | undefined;
  try {
    const { handle: handler, onDefect } = service;
    const parts = { limits, tls: http?.tls, handler, onDefect };
    requests = http && (await listenHttp({ ...parts, listen: http }));
    clients = client && (await listenClients(node, client, { access }));
  } catch (error) {
    await requests?.close(0);
    service.close();
    throw error;
  }
  recordCertificates(node, "http", http?.tls);
  recordCertificates(node, "client", client?.tls);
  const close = closerOf(node, async () => {
    await service.drain();
    await Promise.all([requests?.close(GRACE_MS), clients?.close(GRACE_MS)]);
    service.close();
  });
  const scheme = client?.tls === undefined ? "tcp" : "tls";
  return {
    url: requests && urlOf({ ...requests.address, ...(http?.tls && { isTls: true }) }),
    clientUrl: clients && `${scheme}://${formatHostPort(clients.address)}`,
    handle: (request) => service.handle(request),
    routes: service.handle.routes,
    setAccess(next) {
      access.replace(next);
      clients?.checkClients();
    },
    setHttpTls(tls) {
      requests?.setTls(tls);
      recordCertificates(node, "http", requests && tls);
    },
    setClientTls(tls) {
      clients?.setTls(tls);
      recordCertificates(node, "client", clients && tls);
    },
    drain: service.drain,
    close,
    [Symbol.asyncDispose]: close,
  };
}

/** Returns an idempotent `close`. Requests in progress still need the node, so it stops last. */
function closerOf<S extends State>(
  node: StateNode<S>,
  stopServing: () => Promise<void>,
): () => Promise<void> {
  let stopping: Promise<void> | undefined;
  let closing: Promise<void> | undefined;
  const stop = (): Promise<void> => (stopping ??= stopServing());
  const end = async (): Promise<void> => {
    // As a hook, it shares the time limit of the node. A node that has failed runs no hooks.
    node.beforeClose(stop);
    try {
      await node.close();
    } finally {
      await stop();
    }
  };
  return () => (closing ??= end());
}

function checkArguments(node: unknown, options: unknown): void {
  const hint = "pass the result of await start(…) or await startNode(…)";
  check(aNode, { name: "node", value: node, hint, code: "QUORATE_ARGUMENT_INVALID" });
  check(serveOptions, { name: "", value: options, hint: "correct this option of serve" });
}

function hostRulesOf(given: ServeOptions<State>["http"], http: HostPort | undefined): HostRules {
  const { hosts = [] } = typeof given === "object" ? given : {};
  // On loopback, a foreign host name is a sign of DNS rebinding. Elsewhere the valid names are
  // unknown, unless the options list them.
  const isOnLoopback = http !== undefined && isLoopback(http.host);
  return { hosts, refusesOtherHosts: hosts.length > 0 || isOnLoopback };
}

/** Passes the certificates of a port to the monitor, which warns before they expire. */
function recordCertificates<S extends State>(
  node: StateNode<S>,
  use: "http" | "client",
  tls: CertificateSet | undefined,
): void {
  if (tls !== undefined) node.monitor.certificates.set(use, credentialsOf(tls).loaded);
}

function isHostsAlone(http: unknown): http is HostsAlone {
  return Object.keys(http ?? {}).join() === "hosts";
}

function portOr(options: shape.Shape): shape.Shape {
  return optional((value, path) => (typeof value === "number" ? port : options)(value, path));
}

function atHost<Port extends HostPort>(
  given: number | Port | undefined,
): Port | HostPort | undefined {
  return typeof given === "number" ? { host: "127.0.0.1", port: given } : given;
}
