// Parses, checks and formats addresses, without network access.

import { formatHostPort, type HostPort, parseHostPort } from "@quorate/contracts/adapter-kit";

/** The address of an HTTP interface. */
export type HttpAddress = HostPort & {
  /** The node, or a proxy in front of it, serves HTTPS. */
  readonly isTls?: boolean;
  /** The prefix that a proxy removes, such as `/quorate`. Without a final slash. */
  readonly path?: string;
};

const httpAddressParts =
  /^(?:(?<scheme>https?):\/\/)?(?<rest>[^/]*)(?<path>(?:\/(?!\.+(?:\/|$))[\w.~%@:+-]+)*)\/?$/;

/**
 * Parses an HTTP address: `HOST:PORT`, `http://HOST:PORT` or `https://HOST:PORT`, each with an
 * optional path. Returns undefined if it is invalid.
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
  const address = purpose === "http" ? parseHttpAddress(text) : parseHostPort(text);
  if (address === undefined) return undefined;
  const format = purpose === "http" ? urlOf : formatHostPort;
  return { host: address.host, text: format(address) };
}
