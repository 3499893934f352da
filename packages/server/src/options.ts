// The options of `serve`, and their checks.

import type { CertificateSet } from "@quorate/connection/certificates";
import { check, type HostPort, schema } from "@quorate/contracts/adapter-kit";
import { checkOptionValues } from "@quorate/contracts/internal";
import type { MetricTable } from "@quorate/raft";
import type { MiddlewareHandler } from "hono";
import { HonoBase } from "hono/hono-base";
import type { AccessOptions } from "./access/access-control.ts";
import { type Authorization, authorizationSchema, type User } from "./access/authorization.ts";
import { checkAccess } from "./access/rules.ts";
import { clientLimitOptions } from "./client-port/limits.ts";
import type { ClientPortOptions } from "./client-port/listener.ts";
import { checkHttpLimits, type HttpLimits } from "./http/listener/limits.ts";
import type { Routes } from "./http/route-list.ts";
import { credentialsOf, tlsSchema } from "./sockets/port-tls.ts";

/** The HTTP port. With port 0, the system chooses a free port. */
export type HttpPort = HostPort & {
  /**
   * The host names of proxies in front of this node, and of pages that may change its state.
   * Default: none.
   */
  readonly hosts?: readonly string[];
  readonly limits?: Partial<HttpLimits>;
  /**
   * PEM strings for HTTPS. `ca` has the authorities of client certificates. Default: plain HTTP.
   */
  readonly tls?: CertificateSet;
  /**
   * The option that errors name if the port cannot be opened. Default: `http`.
   *
   * @internal
   */
  readonly option?: string;
};

type HostsAlone = Required<Pick<HttpPort, "hosts">>;

/**
 * The options of `serve`. A port without a host listens on 127.0.0.1. For other machines, give it
 * a host such as `0.0.0.0`.
 */
export type ServeOptions<U extends User = User> = AccessOptions & {
  /**
   * The HTTP port. Default: none. `{ hosts }` alone opens no port, and sets the host names for the
   * requests that you pass to `handle`.
   */
  readonly http?: number | HttpPort | HostsAlone | undefined;
  /** The port for `@quorate/client`. Default: none. */
  readonly client?: number | ClientPortOptions | undefined;
  /** Decides about each call, query, watch and feed, on both ports. Default: only roles decide. */
  readonly authorize?: Authorization<U> | undefined;
  /**
   * A Hono app with the routes and middleware of the application. It receives only authenticated
   * requests, and its routes take precedence over the built-in routes.
   */
  readonly routes?: Routes | undefined;
  /** Hono middleware that runs first, for every HTTP request, even without credentials. */
  readonly beforeAuthentication?: readonly MiddlewareHandler[] | undefined;
  /** Further metrics for `GET /metrics`, such as `{ shop_carts: ["Open carts", countCarts] }`. */
  readonly metrics?: MetricTable | undefined;
  /** The name of the program, as the title of `GET /openapi.json`. Default: `Quorate`. */
  readonly name?: string | undefined;
  /** The version of the program, for `GET /v1/status` and `GET /openapi.json`. */
  readonly version?: string | undefined;
  /** Explains the rejection of a command to people. Default: its code and details. */
  readonly describeRejection?: ((code: string, details: unknown) => string | undefined) | undefined;
  /**
   * Called with every unexpected exception, also from the routes of the application. Must not
   * throw. Default: prints the error.
   */
  readonly onDefect?: ((error: unknown) => void) | undefined;
};

const { anyObject, callback, exactObject, listOf, object, optional, text, wholeNumber } = schema;
const port = wholeNumber({ from: 0, to: 65_535 });
const address = { host: text, port, tls: tlsSchema, option: optional(text) };
// `checkLimits` checks their values.
const limits = optional(object({}));
const httpFields = {
  ...address,
  hosts: optional(listOf(text)),
  limits,
};
const httpPort = portOr(object<HttpPort>(httpFields));
const hostsAlone = object<HostsAlone>({ hosts: listOf(text) });
const clientPort = portOr(
  object<ClientPortOptions>({
    ...address,
    limits,
    onDisconnected: optional(callback),
  }),
);
// Hono mistakes the default `onError` of another copy for the app's own. That handler would turn
// every redirect to the leader into a plain 500.
const honoApp = schema.is(
  'a Hono app of the same copy of Hono (import { Hono } from "@quorate/server/http")',
  (value) => value instanceof HonoBase,
);
const serviceFields: Readonly<Record<Exclude<keyof ServeOptions, "http">, schema.Schema>> = {
  client: clientPort,
  // `checkAccess` checks this option without quoting it, because it may contain a token.
  access: () => undefined,
  onAudit: optional(callback),
  authorize: optional(authorizationSchema),
  routes: optional(honoApp),
  beforeAuthentication: optional(listOf(callback)),
  metrics: optional(anyObject),
  name: optional(text),
  version: optional(schema.string),
  describeRejection: optional(callback),
  onDefect: optional(callback),
};
const serveOptions = exactObject<ServeOptions>({
  http: (value, path) => (isHostsAlone(value) ? hostsAlone : httpPort)(value, path),
  ...serviceFields,
});

/** Throws `QUORATE_OPTIONS_INVALID`, also for an unknown option such as a misspelled `access`. */
export function checkServeOptions(options: Pick<ServeOptions, "http" | "client">): void {
  check(serveOptions, { name: "", value: options, hint: "correct this option of serve" });
  checkLimits(portsOf(options), { http: "http.limits.", client: "client.limits." });
}

/**
 * Checks the option `admin` of `start`: an HTTP port and the other options of `serve` in one
 * object. Throws the errors with which `serve` would reject them, once the node has started.
 */
export function checkAdminOptions(admin: HttpPort & Omit<ServeOptions, "http">): void {
  const { option: _internal, ...fields } = { ...httpFields, ...serviceFields };
  check(exactObject(fields), { name: "admin", value: admin, hint: "correct this option" });
  const { client } = portsOf(admin);
  checkLimits({ http: admin, client }, { http: "admin.limits.", client: "admin.client.limits." });
  const ports = [admin, client].filter((each) => each !== undefined);
  checkAccess(admin.access, ports);
  for (const { tls } of ports) {
    if (tls !== undefined) credentialsOf(tls);
  }
}

/** Returns the ports that the options ask for, each with its host. */
export function portsOf({ http, client }: Pick<ServeOptions, "http" | "client">): {
  readonly http: HttpPort | undefined;
  readonly client: ClientPortOptions | undefined;
} {
  return { http: isHostsAlone(http) ? undefined : withHost(http), client: withHost(client) };
}

function checkLimits(
  { http, client }: ReturnType<typeof portsOf>,
  prefixes: { readonly http: string; readonly client: string },
): void {
  checkHttpLimits(prefixes.http, http?.limits ?? {});
  checkOptionValues(clientLimitOptions, client?.limits ?? {}, { prefix: prefixes.client });
}

function isHostsAlone(http: unknown): http is HostsAlone {
  return Object.keys(http ?? {}).join() === "hosts";
}

function portOr(options: schema.Schema): schema.Schema {
  return optional((value, path) => (typeof value === "number" ? port : options)(value, path));
}

function withHost<Port extends HostPort>(
  given: number | Port | undefined,
): Port | HostPort | undefined {
  return typeof given === "number" ? { host: "127.0.0.1", port: given } : given;
}
