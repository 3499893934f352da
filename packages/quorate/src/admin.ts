// The option `admin`: an HTTP port that opens and closes with its node. The server is loaded only
// if the option is set.

import { QuorateError, type Transport } from "@quorate/contracts";
import { isLoopback, parseHostPort } from "@quorate/contracts/adapter-kit";
import { aborted, formatHost, isWildcard } from "@quorate/contracts/internal";
import type { StateNode } from "@quorate/node";
import type { State } from "@quorate/state";
import { addressesOf } from "./addresses.ts";
import { type AdminOptions, type OwnOptions, parseAddress, type StartOptions } from "./options.ts";

type Admin = AdminOptions & { readonly host: string; readonly port: number };
type Advertising = Pick<StartOptions<State>, "advertise" | "members">;

/** Returns any form of the option with a host and a port. */
export function adminOptionsOf(admin: OwnOptions["admin"]): Admin | undefined {
  if (typeof admin !== "object") return parseAddress(admin);
  return { ...admin, host: admin.host ?? "127.0.0.1", port: admin.port ?? 8101 };
}

/** Rejects a wrong or unprotected port before the node has created a file or joined its cluster. */
export async function checkAdmin(options: OwnOptions): Promise<void> {
  const admin = adminOptionsOf(options.admin);
  if (admin === undefined) return;
  const { checkAdminOptions } = await import("@quorate/server/internal");
  if (admin.access !== undefined || typeof admin.host !== "string" || isLoopback(admin.host)) {
    checkAdminOptions(admin);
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
  const host = isWildcard(admin.host) ? "{host}" : formatHost(admin.host);
  const http = `${admin.tls === undefined ? "http" : "https"}://${host}:${admin.port}`;
  if (members === undefined) return { advertise: { http, ...advertise } };
  const own = typeof members[id] === "string" ? { peer: members[id] } : members[id];
  if (typeof own?.peer !== "string") return {};
  const ownHost = formatHost(parseHostPort(own.peer)?.host ?? own.peer);
  return { members: { ...members, [id]: { http: http.replace("{host}", ownHost), ...own } } };
}

/** Opens the port. It closes when the node is closed or fails. `signal` aborts the start. */
export async function serveAdmin<S extends State>(
  node: StateNode<S>,
  admin: Admin,
  signal: AbortSignal | undefined,
): Promise<void> {
  // Through our own entry point. With the package's name, esbuild leaves the server uninitialised
  // in a program that also imports `quorate/server`.
  const { serve } = await import("./server.ts");
  const { host, port, hosts = [], limits = {}, tls, ...others } = admin;
  const http = { host, port, hosts, limits, option: "admin", ...(tls !== undefined && { tls }) };
  const service = await closingOnAbort(node, signal, () => serve(node, { ...others, http }));
  if (signal?.aborted === true) {
    // The node has closed while the port opened, so it would never run the hooks below.
    await service.stopServing();
    throw aborted(signal.reason, "none");
  }
  // Requests in flight still need the node. But a node that stops at once runs no hooks.
  node.beforeClose(() => service.stopServing());
  node.afterClose(() => service.stopServing());
  // A failed node must not keep its process alive, or its platform would never restart it. Any
  // error of this step reaches the caller of `close()`.
  const closePort = (): void => void service.stopServing().catch(() => {});
  if (node.signal.aborted) closePort();
  node.signal.addEventListener("abort", closePort);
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
    if (signal?.aborted === true) throw aborted(signal.reason, "none");
    // The busy port must not hide the failure that has ended the wait.
    throw node.raft.currentStatus().state === "failed" ? node.signal.reason : error;
  } finally {
    signal?.removeEventListener("abort", close);
  }
}
