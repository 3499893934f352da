// Parses, validates and formats addresses. Nothing here touches the network.

import { formatHostPort, type HostPort, parseHostPort } from "@quorate/contracts/adapter-kit";

/** The address of a node's HTTP API. */
export type HttpAddress = HostPort & {
  /** True if the node, or a proxy in front of it, serves HTTPS. */
  readonly isTls?: boolean;
  /** The path prefix that a proxy strips, such as `/quorate`, without a trailing slash. */
  readonly path?: string;
};

const httpAddressParts =
  /^(?:(?<scheme>https?):\/\/)?(?<rest>[^/]*)(?<path>(?:\/(?!\.+(?:\/|$))[\w.~%@:+-]+)*)\/?$/;

/**
 * Parses an address of the form `HOST:PORT`, `http://HOST:PORT` or `https://HOST:PORT`, optionally
 * followed by a path. Returns undefined if the address is invalid.
 */
export function parseHttpAddress(text: string): HttpAddress | undefined {
  const { scheme, rest = "", path = "" } = httpAddressParts.exec(text)?.groups ?? {};
  const defaultPort = scheme === "https" ? 443 : 80;
  let address: HttpAddress | undefined = parseHostPort(rest);
  if (scheme !== undefined) address ??= parseHostPort(`${rest}:${defaultPort}`);
  if (address === undefined) return undefined;
  if (scheme === "https") address = { ...address, isTls: true };
  return path === "" ? address : { ...address, path };
}

/**
 * Returns the base URL for an HTTP address, normalized so that addresses can be compared as
 * strings.
 */
export function urlOf(httpAddress: HttpAddress): string {
  const { isTls, path = "", ...address } = httpAddress;
  const scheme = isTls === true ? "https" : "http";
  return new URL(`${scheme}://${formatHostPort(address)}`).origin + path;
}

/**
 * Normalizes a member's address and returns it along with its host, or undefined if it's invalid.
 * `http` addresses are URLs, while `peer` and `client` addresses are `HOST:PORT`.
 */
export function normalAddress(
  purpose: "peer" | "http" | "client",
  text: string,
): { readonly host: string; readonly text: string } | undefined {
  const address = purpose === "http" ? parseHttpAddress(text) : parseHostPort(text);
  if (address === undefined) return undefined;
  const format = purpose === "http" ? urlOf : formatHostPort;
  return { host: address.host, text: format(address) };
}
