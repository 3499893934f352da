// `serve` opens the HTTP port and the client port of a running node, and closes them in order.

import type { CertificateSet } from "@quorate/connection/certificates";
import type { Logger } from "@quorate/contracts";
import {
  afterPredecessor,
  check,
  formatHostPort,
  isLoopback,
  schema,
} from "@quorate/contracts/adapter-kit";
import { nodeOf } from "@quorate/contracts/internal";
import type { StateNode } from "@quorate/node";
import type { State } from "@quorate/state";
import { AccessControl } from "./access/access-control.ts";
import type { User } from "./access/authorization.ts";
import type { Access, Role } from "./access/rules.ts";
import { type ClientListener, listenClients } from "./client-port/listener.ts";
import { type HttpService, startHttpService } from "./http/start-http-service.ts";
import { type HttpListener, listenHttp } from "./http/listener/listener.ts";
import type { HostRules } from "./http/middleware/other-sites.ts";
import { checkServeOptions, portsOf, type ServeOptions } from "./options.ts";
import { urlOf } from "./sockets/addresses.ts";
import { credentialsOf } from "./sockets/port-tls.ts";

/** A node that is served. */
export type RunningService = AsyncDisposable & {
  /** The address of the HTTP port, such as `http://127.0.0.1:8080`. Undefined without that port. */
  readonly url: string | undefined;
  /**
   * The address of the client port, such as `tcp://127.0.0.1:8201`. Undefined without that port.
   */
  readonly clientUrl: string | undefined;
  /**
   * Serves an HTTP request. Use it to mount the service in any server that has `Request` and
   * `Response`.
   */
  readonly handle: (request: Request) => Response | Promise<Response>;
  /** All HTTP routes, with the roles that they need. */
  readonly routes: readonly {
    readonly method: string;
    readonly path: string;
    readonly role: Role;
  }[];
  /**
   * Replaces the tokens, certificate names and limits, even for open connections and watches.
   *
   * Throws `QUORATE_OPTIONS_INVALID`, and changes nothing, if the rules are invalid or switch
   * between open and restricted access.
   */
  setAccess(access: Access | undefined): void;
  /**
   * Replaces the certificate and the authorities of the HTTP port. Throws
   * `QUORATE_TLS_FAILED/unusable`, and then changes nothing.
   */
  setHttpTls(tls: CertificateSet): void;
  /**
   * Replaces the certificate and the authorities of the client port. Throws
   * `QUORATE_TLS_FAILED/unusable`, and then changes nothing.
   *
   * A connection stays open unless the authority of its client's certificate was removed. This
   * method cannot change whether clients need certificates.
   */
  setClientTls(tls: CertificateSet): void;
  /**
   * Makes `/readyz` fail, and hands over the node's leadership and vote with `node.drain`, so
   * that writes continue. Resolves when the handover is complete or has failed. Idempotent.
   */
  drain(): Promise<void>;
  /**
   * Like `close`, but leaves the node running.
   *
   * @internal
   */
  stopServing(): Promise<void>;
  /**
   * Drains the node, waits at most 3 s for the requests in flight, and then closes the ports and
   * the node. Idempotent.
   */
  close(): Promise<void>;
};

const aNode = schema.port("a node", "runRequest", "openSnapshot");

/** How long `close` waits for the requests in flight. */
const GRACE_MS = 3000;

/**
 * Serves a node over HTTP and to clients, and resolves when it listens. Closing the service closes
 * the node. It waits up to 30 s for a port that is in use.
 *
 * Rejects with `QUORATE_OPTIONS_INVALID`, `QUORATE_ADDRESS_IN_USE`,
 * `QUORATE_OPTIONS_INVALID/address` or `QUORATE_TLS_FAILED/unusable`; then nothing listens, and the
 * node goes on.
 *
 * @example
 * const service = await serve(node, { http: 8080, client: 8201 });
 * await service.close();
 */
export async function serve<S extends State, U extends User = User>(
  nodeOrDatabase: StateNode<S> | { readonly node: StateNode<S> },
  options: ServeOptions<U> = {},
): Promise<RunningService> {
  const node = nodeOf(nodeOrDatabase);
  const hint = "pass the result of await start(…) or await openDatabase(…)";
  check(aNode, { name: "node", value: node, hint, code: "QUORATE_ARGUMENT_INVALID" });
  checkServeOptions(options);
  const { http, client } = portsOf(options);
  const { onDefect = defectLogger(node.monitor.logger) } = options;

  // Spreading the options would drop inherited properties, such as the getters of a class.
  const access = new AccessControl({
    access: options.access,
    onAudit: options.onAudit,
    authorize: options.authorize,
    onDefect,
    state: node.state,
    ports: [http, client].filter((port) => port !== undefined),
  });
  const service = startHttpService(node, {
    routes: options.routes,
    beforeAuthentication: options.beforeAuthentication,
    metrics: options.metrics,
    name: options.name,
    version: options.version,
    describeRejection: options.describeRejection,
    onDefect,
    hostRules: hostRulesOf(options),
    access,
    limits: http?.limits ?? {},
  });

  const parts = { http, client, access, service, onDefect };
  const { httpListener, clientListener } = await listen(node, parts);
  recordCertificates(node, "http", http?.tls);
  recordCertificates(node, "client", client?.tls);
  const { close, stopServing } = closerOf(node, async () => {
    await service.drain();
    await Promise.all([httpListener?.close(GRACE_MS), clientListener?.close(GRACE_MS)]);
    service.close();
  });
  const clientScheme = client?.tls === undefined ? "tcp" : "tls";
  return {
    url: httpListener && urlOf({ ...httpListener.address, isTls: http?.tls !== undefined }),
    clientUrl: clientListener && `${clientScheme}://${formatHostPort(clientListener.address)}`,
    handle: (request) => service.handle(request),
    routes: service.routes.map(({ method, path, role }) => ({ method, path, role })),
    setAccess(next) {
      access.replace(next);
      clientListener?.checkClients();
    },
    setHttpTls(tls) {
      if (httpListener === undefined) return;
      httpListener.setTls(tls);
      recordCertificates(node, "http", tls);
    },
    setClientTls(tls) {
      if (clientListener === undefined) return;
      clientListener.setTls(tls);
      recordCertificates(node, "client", tls);
    },
    drain: service.drain,
    stopServing,
    close,
    [Symbol.asyncDispose]: close,
  };
}

type ListenParts = ReturnType<typeof portsOf> & {
  readonly access: AccessControl;
  readonly service: HttpService;
  readonly onDefect: (error: unknown) => void;
};

/** Opens the ports. If one of them fails, closes the other port and the service. */
async function listen<S extends State>(
  node: StateNode<S>,
  { http, client, access, service, onDefect }: ListenParts,
) {
  let httpListener: HttpListener | undefined;
  let clientListener: ClientListener | undefined;
  try {
    if (http !== undefined) {
      const { tls, limits = {} } = http;
      const handler = service.handle;
      httpListener = await whenFree(node, () =>
        listenHttp({ listen: http, tls, limits, handler, onDefect }),
      );
    }
    if (client !== undefined) {
      clientListener = await whenFree(node, () => listenClients(node, client, { access }));
    }
    return { httpListener, clientListener };
  } catch (error) {
    await httpListener?.close(0);
    service.close();
    throw error;
  }
}

/** Waits for a port that the previous process still has, unless the node stops meanwhile. */
function whenFree<S extends State, Listener>(
  node: StateNode<S>,
  open: () => Promise<Listener>,
): Promise<Listener> {
  return afterPredecessor(open, {
    signal: node.signal,
    onWaiting: (incident) => node.reportIncident(incident),
  });
}

/** Returns an idempotent `close`. Requests in progress still need the node, so it stops last. */
function closerOf<S extends State>(node: StateNode<S>, stopServing: () => Promise<void>) {
  let stopping: Promise<void> | undefined;
  let closing: Promise<void> | undefined;
  const stop = (): Promise<void> => (stopping ??= stopServing());
  const end = async (): Promise<void> => {
    // As a hook, `stop` shares the node's time limit for closing. A failed node runs no hooks, so
    // `stop` is also called afterwards.
    node.beforeClose(stop);
    try {
      await node.close();
    } finally {
      await stop();
    }
  };
  return { close: () => (closing ??= end()), stopServing: stop };
}

function hostRulesOf(options: Pick<ServeOptions, "http">): HostRules {
  const { hosts = [] } = typeof options.http === "object" ? options.http : {};
  const { http } = portsOf(options);
  // On loopback, a foreign host name is a sign of DNS rebinding. Elsewhere the valid names are
  // unknown, unless the options list them.
  const isOnLoopback = http !== undefined && isLoopback(http.host);
  return { hosts, rejectsOtherHosts: hosts.length > 0 || isOnLoopback };
}

/** Passes the certificates of a port to the monitor, which warns before they expire. */
function recordCertificates<S extends State>(
  node: StateNode<S>,
  use: "http" | "client",
  tls: CertificateSet | undefined,
): void {
  if (tls !== undefined) node.monitor.certificates.set(use, credentialsOf(tls).loaded);
}

function defectLogger(logger: Logger): (error: unknown) => void {
  const code = "QUORATE_INTERNAL";
  const message = "a request has failed with an unexpected exception";
  return (err) => logger.error({ code, err }, `${code}: ${message}`);
}
