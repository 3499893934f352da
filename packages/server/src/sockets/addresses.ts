// Parses, checks and formats addresses, without network access.

import { describeAddress as formatHostPort } from "@quorate/connection/internal";

export { formatHostPort };

/** A host name or IP address, and a port. */
export type HostPort = { readonly host: string; readonly port: number };

/** The address of an HTTP interface. */
export type HttpAddress = HostPort & {
  /** The node, or a proxy in front of it, serves HTTPS. */
  readonly isTls?: boolean;
  /** The prefix that a proxy removes, such as `/quorate`. Without a final slash. */
  readonly path?: string;
};

const httpAddressParts =
  /^(?:(?<scheme>https?):\/\/)?(?<rest>[^/]*)(?<path>(?:\/(?!\.+(?:\/|$))[\w.~%@:+-]+)*)\/?$/;
const hostPort = /^(?:\[([0-9a-fA-F:.%]+)\]|([^\s:[\]/@]+)):(\d{1,5})$/;

/**
 * Parses `HOST:PORT` or `[IPV6]:PORT`, and returns undefined for any other string. `minPort` is 0
 * where the system may choose the port.
 */
export function parseHostPort(text: string, minPort: 0 | 1): HostPort | undefined {
  const match = hostPort.exec(text);
  const host = match?.[1] ?? match?.[2];
  const port = Number(match?.[3]);
  return host === undefined || port < minPort || port > 65_535 ? undefined : { host, port };
}

/**
 * Parses an HTTP address: `HOST:PORT`, `http://HOST:PORT` or `https://HOST:PORT`, each with an
 * optional path. Returns undefined if it is invalid.
 */
export function parseHttpAddress(text: string): HttpAddress | undefined {
  const { scheme, rest = "", path = "" } = httpAddressParts.exec(text)?.groups ?? {};
  const defaultPort = scheme === "https" ? 443 : 80;
  let address: HttpAddress | undefined = parseHostPort(rest, 1);
  if (scheme !== undefined) address ??= parseHostPort(`${rest}:${defaultPort}`, 1);
  if (address === undefined) return undefined;
  if (scheme === "https") address = { ...address, isTls: true };
  return path === "" ? address : { ...address, path };
}

/**
 * Returns the base URL of an HTTP interface, in the normal form in which addresses are compared.
 */
export function urlOf(httpAddress: HttpAddress): string {
  const { isTls, path = "", ...address } = httpAddress;
  const scheme = isTls === true ? "https" : "http";
  return new URL(`${scheme}://${formatHostPort(address)}`).origin + path;
}

/**
 * Returns the host and the normal form of an address of a member, or undefined if it is invalid.
 * The address `http` is a URL, and the other two are `HOST:PORT`.
 */
export function normalAddress(
  purpose: "peer" | "http" | "client",
  text: string,
): { readonly host: string; readonly text: string } | undefined {
  const address = purpose === "http" ? parseHttpAddress(text) : parseHostPort(text, 1);
  if (address === undefined) return undefined;
  const format = purpose === "http" ? urlOf : formatHostPort;
  return { host: address.host, text: format(address) };
}

/** Returns true for hosts that only the same machine can reach. */
export function isLoopback(host: string): boolean {
  return host === "localhost" || host === "::1" || /^127(?:\.\d{1,3}){3}$/.test(host);
}

/**
 * Returns true for hosts that stand for all interfaces, such as 0.0.0.0. A server can listen on
 * them, but a client cannot connect to them.
 */
export function isWildcard(host: string): boolean {
  return host === "0.0.0.0" || host === "::" || host === "*";
}
