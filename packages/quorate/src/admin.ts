// The option `admin`: an HTTP port that opens and closes with its node. The server is loaded only
// if the option is set.

import { QuorateError, type Transport } from "@quorate/contracts";
import { check, isLoopback, parseHostPort, schema } from "@quorate/contracts/adapter-kit";
import { aborted, formatHost } from "@quorate/contracts/internal";
import type { StateNode } from "@quorate/node";
import type { State } from "@quorate/state";
import { addressesOf } from "./addresses.ts";
import type { AdminOptions, OwnOptions, StartOptions } from "./options.ts";

type Admin = AdminOptions & { readonly host: string; readonly port: number };
type Advertising = Pick<StartOptions<State>, "advertise" | "members">;

const { anyObject, exactObject, optional, text, wholeNumber } = schema;

const HINT = 'use a port such as 8101, "host:port", or { host, port, access }';
const checkedByServe: schema.Schema = () => undefined;
const adminSchema = exactObject<AdminOptions>({
  host: optional(text),
  port: optional(wholeNumber({ from: 0, to: 65_535 })),
  hosts: checkedByServe,
  limits: optional(anyObject),
  tls: checkedByServe,
  access: checkedByServe,
  authorize: checkedByServe,
  beforeAuthentication: checkedByServe,
  client: checkedByServe,
  describeRejection: checkedByServe,
  metrics: checkedByServe,
  name: checkedByServe,
  onAudit: checkedByServe,
  onDefect: checkedByServe,
  onEvent: checkedByServe,
  routes: checkedByServe,
  version: checkedByServe,
});

/** Checks any form of the option, and returns it with a host and a port. */
export function adminOptionsOf(admin: OwnOptions["admin"], variable?: string): Admin | undefined {
  if (admin === false) return undefined;
  if (admin === undefined) return variable === undefined ? undefined : parseAddress(variable);
  if (typeof admin !== "object") return parseAddress(admin);
  check(adminSchema, { name: "admin", value: admin, hint: HINT });
  const { host, port } = parseAddress(variable ?? 8101);
  return { ...admin, host: admin.host ?? host, port: admin.port ?? port };
}

function parseAddress(value: string | number): Admin {
  const given = String(value);
  const address = parseHostPort(/^\d+$/.test(given) ? `127.0.0.1:${given}` : given, 0);
  if (address !== undefined) return address;
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `admin must be a port or host:port, not "${given}"`,
    hint: HINT,
    details: { option: "admin" },
  });
}

/** Rejects an unprotected port before the node has created a file or joined its cluster. */
export async function checkAdmin(admin: Admin): Promise<void> {
  const { checkAccess } = await import("@quorate/server/internal");
  if (admin.access !== undefined || isLoopback(admin.host)) {
    checkAccess(admin.access, [admin]);
    return;
  }
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `admin.access is missing, and other machines can reach ${admin.host}`,
    hint:
      "use a port without a host, or pass admin: { access: { tokens }, tls }. " +
      'In a trusted network, admin: { access: "open" } lets every program do everything',
    details: { option: "admin" },
  });
}

/**
 * Returns the options that tell the other nodes where the port is. The page and the commands then
 * find all nodes through one of them.
 */
export function advertiseAdmin(admin: Admin, options: OwnOptions & Advertising): Advertising {
  const { id = "", members, advertise } = options;
  const { isRemote }: Partial<Transport> = Object(options.transport);
  const isOnOneMachine = isRemote !== true && addressesOf(options).every(isLoopback);
  const isUnreachable = isLoopback(admin.host) && !isOnOneMachine;
  if (admin.port === 0 || isUnreachable) return {};
  const host = ["0.0.0.0", "::"].includes(admin.host) ? "{host}" : formatHost(admin.host);
  const http = `${admin.tls === undefined ? "http" : "https"}://${host}:${admin.port}`;
  if (members === undefined) return { advertise: { http, ...advertise } };
  const own = typeof members[id] === "string" ? { peer: members[id] } : members[id];
  if (typeof own?.peer !== "string") return {};
  const ownHost = formatHost(parseHostPort(own.peer)?.host ?? own.peer);
  return { members: { ...members, [id]: { http: http.replace("{host}", ownHost), ...own } } };
}

/** Opens the port. Every `close()` of the node closes it. `signal` aborts the start. */
export async function serveAdmin<S extends State>(
  node: StateNode<S>,
  admin: Admin,
  signal: AbortSignal | undefined,
): Promise<void> {
  // Through our own entry point. With the package's name, esbuild leaves the server uninitialised
  // in a program that also imports `quorate/server`.
  const { serve } = await import("./server.ts");
  const { host, port, hosts = [], limits = {}, tls, ...others } = admin;
  const http = { host, port, hosts, limits, ...(tls !== undefined && { tls }) };
  const service = await closingOnAbort(node, signal, () => serve(node, { ...others, http }));
  if (signal?.aborted === true) {
    // The node has closed while the port opened, so it would never run the hooks below.
    await service.stopServing();
    throw aborted(signal.reason, "none");
  }
  // Requests in flight still need the node. But a node that stops at once runs no hooks.
  node.beforeClose(() => service.stopServing());
  node.afterClose(() => service.stopServing());
  node.adminUrl = service.url;
}

/** `serve` waits up to 30 s for a port that is in use, unless its node stops. */
async function closingOnAbort<S extends State, Service>(
  node: StateNode<S>,
  signal: AbortSignal | undefined,
  open: () => Promise<Service>,
): Promise<Service> {
  // `launch` awaits the same close, and reports its failure.
  const close = (): void => void node.close({ timeoutMs: 0 }).catch(() => {});
  signal?.addEventListener("abort", close);
  try {
    signal?.throwIfAborted();
    return await open();
  } catch (error) {
    throw signal?.aborted === true ? aborted(signal.reason, "none") : error;
  } finally {
    signal?.removeEventListener("abort", close);
  }
}
