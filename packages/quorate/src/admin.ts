// Implements the `admin` option, an HTTP port that opens and closes along with the node. The server
// code is only loaded if the option is set.

import type { Transport } from "@quorate/contracts";
import { invalidOption, isLoopback, parseHostPort } from "@quorate/contracts/adapter-kit";
import { aborted, formatHost, isWildcard } from "@quorate/contracts/internal";
import type { StateNode } from "@quorate/node";
import type { State } from "@quorate/state";
import { addressesOf } from "./addresses.ts";
import { type AdminOptions, type OwnOptions, parseAddress, type StartOptions } from "./options.ts";

type Admin = AdminOptions & { readonly host: string; readonly port: number };
type Advertising = Pick<StartOptions<State>, "advertise" | "members">;

/** Normalizes the `admin` option to an object with a host and port. */
export function adminOptionsOf(admin: OwnOptions["admin"]): Admin | undefined {
  if (typeof admin !== "object") return parseAddress(admin);
  return { ...admin, host: admin.host ?? "127.0.0.1", port: admin.port ?? 8101 };
}

/**
 * Rejects an invalid or unprotected admin port up front, before the node creates any files or joins
 * its cluster.
 */
export async function checkAdmin(options: OwnOptions): Promise<void> {
  const admin = adminOptionsOf(options.admin);
  if (admin === undefined) return;
  const { checkAdminOptions } = await import("@quorate/server/internal");
  if (admin.access !== undefined || typeof admin.host !== "string" || isLoopback(admin.host)) {
    checkAdminOptions(admin);
    return;
  }
  const message =
    `\`admin.access\` is required because the admin address "${admin.host}" is reachable ` +
    "from other hosts";
  const hint =
    "pass just a port number to listen on loopback, or pass `admin: { access: { tokens }, " +
    'tls }`. On a trusted network, you can use `admin: { access: "open" }`, which gives ' +
    "every client full access";
  throw invalidOption(message, hint, "admin");
}

/**
 * Returns options that advertise the admin port to the rest of the cluster, so that the dashboard
 * and CLI can discover every node from any one of them.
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

/**
 * Opens the admin port and arranges for it to close when the node closes or fails. Aborting
 * `signal` cancels startup.
 */
export async function serveAdmin<S extends State>(
  node: StateNode<S>,
  admin: Admin,
  signal: AbortSignal | undefined,
): Promise<void> {
  // Import the server through our own entry point. If we used the package name, esbuild would leave
  // it uninitialized in applications that also import `quorate/server`.
  const { serve } = await import("./server.ts");
  const { host, port, hosts = [], limits = {}, tls, liveness, ...others } = admin;
  const http = {
    host,
    port,
    hosts,
    limits,
    liveness,
    option: "admin",
    ...(tls !== undefined && { tls }),
  };
  const service = await closingOnAbort(node, signal, () => serve(node, { ...others, http }));
  if (signal?.aborted === true) {
    // The node was closed while the port was opening, so the hooks below would never run.
    await service.stopServing();
    throw aborted(signal.reason, "none");
  }
  // Stop serving before the node closes, because in-flight requests still need it. An immediate
  // shutdown skips the `beforeClose` hooks, so register an `afterClose` hook as well.
  node.beforeClose(() => service.stopServing());
  node.afterClose(() => service.stopServing());
  // Close the port if the node fails. Otherwise the port would keep the process alive and the
  // supervisor would never restart it. Errors can be ignored here because `close()` reports them.
  const closePort = (): void => void service.stopServing().catch(() => {});
  if (node.signal.aborted) closePort();
  node.signal.addEventListener("abort", closePort);
  node.adminUrl = service.url;
}

/**
 * Runs `open`, closing the node if `signal` is aborted. If the port is in use, `serve` waits up to
 * 30 s for it, and stopping the node is what cuts that wait short.
 */
async function closingOnAbort<S extends State, Service>(
  node: StateNode<S>,
  signal: AbortSignal | undefined,
  open: () => Promise<Service>,
): Promise<Service> {
  // It's safe to ignore errors here, because `launch` awaits the same shutdown and reports them.
  const close = (): void => void node.close({ timeoutMs: 0 }).catch(() => {});
  signal?.addEventListener("abort", close);
  try {
    signal?.throwIfAborted();
    return await open();
  } catch (error) {
    if (signal?.aborted === true) throw aborted(signal.reason, "none");
    // If the node failed while we were waiting, report that failure rather than the port being in
    // use.
    throw node.raft.currentStatus().state === "failed" ? node.signal.reason : error;
  } finally {
    signal?.removeEventListener("abort", close);
  }
}
