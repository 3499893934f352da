// Parses and formats `host:port`, and tells the addresses of this machine from all others.

import { checkArgument, number, object, string } from "./schema.ts";

/** A host name or IP address, and a port. An IPv6 address has no brackets. */
export type HostPort = { readonly host: string; readonly port: number };

const hostPortSchema = object<HostPort>({ host: string, port: number });

const HOST_PORT =
  /^(?:\[(?<ipv6>[\da-f:.]+(?:%[\w.-]+)?)\]|(?<name>[^\s:/,@[\]]+)):(?<digits>\d{1,5})$/i;
const LOOPBACK = /^(?:localhost|::1|\[::1\]|127(?:\.(?:25[0-5]|2[0-4]\d|1?\d?\d)){3})$/i;

/**
 * Parses `HOST:PORT` or `[IPV6]:PORT`, and returns undefined for any other string. `minPort` is 0
 * where the system may choose the port.
 */
export function parseHostPort(text: string, minPort: 0 | 1 = 1): HostPort | undefined {
  checkArgument(string, "text", text);
  const { ipv6, name, digits } = HOST_PORT.exec(text)?.groups ?? {};
  const host = ipv6 ?? name;
  const port = Number(digits);
  return host !== undefined && port >= minPort && port <= 65_535 ? { host, port } : undefined;
}

/** Returns `HOST:PORT`, with brackets around an IPv6 address. */
export function formatHostPort(address: HostPort): string {
  checkArgument(hostPortSchema, "address", address);
  const { host, port } = address;
  return `${formatHost(host)}:${port}`;
}

/** Returns a host as a URL contains it, with brackets around an IPv6 address. */
export function formatHost(host: string): string {
  return host.includes(":") ? `[${host}]` : host;
}

/** True if only this machine can reach a host, a `host:port` or a URL. */
export function isLoopback(address: string): boolean {
  checkArgument(string, "address", address);
  const isUrl = address.includes("://") && URL.canParse(address);
  const host = isUrl ? new URL(address).hostname : parseHostPort(address, 0)?.host;
  return LOOPBACK.test(host ?? address);
}

/**
 * True for a `host:port` or a URL beyond loopback. False for a plain name, which only a network in
 * memory or a broker can deliver to.
 */
export function isRemoteAddress(address: string | undefined): boolean {
  if (address === undefined) return false;
  checkArgument(string, "address", address);
  return address.includes(":") && !isLoopback(address);
}

/**
 * Returns true for hosts that stand for all interfaces, such as 0.0.0.0. A server can listen on
 * them, but a client cannot connect to them.
 */
export function isWildcard(host: string): boolean {
  return host === "0.0.0.0" || host === "::" || host === "*";
}
