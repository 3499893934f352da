// Parses and formats `host:port` addresses, and distinguishes local addresses from remote ones.

import { checkArgument, number, object, string } from "./schema.ts";

/** A host name or IP address, plus a port. IPv6 addresses are stored without brackets. */
export type HostPort = { readonly host: string; readonly port: number };

const hostPortSchema = object<HostPort>({ host: string, port: number });

const HOST_PORT =
  /^(?:\[(?<ipv6>[\da-f:.]+(?:%[\w.-]+)?)\]|(?<name>[^\s:/,@[\]]+)):(?<digits>\d{1,5})$/i;
const LOOPBACK = /^(?:localhost|::1|\[::1\]|127(?:\.(?:25[0-5]|2[0-4]\d|1?\d?\d)){3})$/i;

/**
 * Parses `HOST:PORT` or `[IPV6]:PORT`, and returns undefined for anything else. Pass a `minPort` of
 * 0 to allow port 0, which lets the operating system choose the port.
 */
export function parseHostPort(text: string, minPort: 0 | 1 = 1): HostPort | undefined {
  checkArgument(string, "text", text);
  const { ipv6, name, digits } = HOST_PORT.exec(text)?.groups ?? {};
  const host = ipv6 ?? name;
  const port = Number(digits);
  return host !== undefined && port >= minPort && port <= 65_535 ? { host, port } : undefined;
}

/** Formats an address as `HOST:PORT`, putting brackets around IPv6 addresses. */
export function formatHostPort(address: HostPort): string {
  checkArgument(hostPortSchema, "address", address);
  const { host, port } = address;
  return `${formatHost(host)}:${port}`;
}

/** Formats a host for use in a URL, putting brackets around IPv6 addresses. */
export function formatHost(host: string): string {
  return host.includes(":") ? `[${host}]` : host;
}

/**
 * Returns true if `address` is only reachable from the local host. Accepts a bare host, `host:port`
 * or a URL.
 */
export function isLoopback(address: string): boolean {
  checkArgument(string, "address", address);
  const isUrl = address.includes("://") && URL.canParse(address);
  const host = isUrl ? new URL(address).hostname : parseHostPort(address, 0)?.host;
  return LOOPBACK.test(host ?? address);
}

/**
 * Returns true if `address` is a non-loopback `host:port` or URL. Bare names don't count as remote,
 * because they're only meaningful to an in-memory network or a message broker.
 */
export function isRemoteAddress(address: string | undefined): boolean {
  if (address === undefined) return false;
  checkArgument(string, "address", address);
  return address.includes(":") && !isLoopback(address);
}

/**
 * Returns true for wildcard hosts such as 0.0.0.0. A server can bind to a wildcard to listen on all
 * interfaces, but clients can't connect to it.
 */
export function isWildcard(host: string): boolean {
  return host === "0.0.0.0" || host === "::" || host === "*";
}

/** Returns true if `address` is one that a node has on a message broker, which contains an `@`. */
export function isBrokerAddress(address: string | undefined): boolean {
  return address?.includes("@") === true;
}
