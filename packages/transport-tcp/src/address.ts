// Parses the addresses of servers, and decides which of them may be used without encryption.

import { isIP, type LookupFunction } from "node:net";
import { type Address, describeAddress } from "@quorate/connection/internal";
import { QuorateError } from "@quorate/contracts";
import { codes } from "./handshake.ts";

/**
 * The host and port at which a server listens or is dialled. In `listen`, port 0 selects a free
 * port, which `TcpTransport.address` then contains.
 */
export type TcpAddress = Address;

/** The options of `net.connect` that select the other end. */
export type DialTarget = TcpAddress & { readonly lookup: LookupFunction };

const addressPattern = /^(?:\[(?<bracketed>[^\]\s]+)\]|(?<plain>[^:\s[\]]+)):(?<port>\d{1,5})$/;

/** Parses `HOST:PORT`, or `[HOST]:PORT` for IPv6. Returns undefined for an invalid address. */
export function parseAddress(text: string): TcpAddress | undefined {
  const parts = addressPattern.exec(text)?.groups;
  const host = parts?.["bracketed"] ?? parts?.["plain"];
  const port = Number(parts?.["port"]);
  return host !== undefined && port >= 1 && port <= 65_535 ? { host, port } : undefined;
}

/** Throws `QUORATE_TLS_REQUIRED` unless the address is loopback, or plain TCP is allowed. */
export function checkPlainText(address: TcpAddress, isAllowedAnywhere: boolean): void {
  const { host } = address;
  const isLoopback =
    host === "localhost" || host === "::1" || (isIP(host) === 4 && host.startsWith("127."));
  if (isAllowedAnywhere || isLoopback) return;
  throw new QuorateError({
    code: codes.tlsRequired,
    message: `plain TCP would send everything unprotected through ${describeAddress(address)}`,
    hint:
      "Set `secret` (openssl rand -base64 32) or `tls`. Set `insecure: true` only if any device " +
      "in that network may read and change your data.",
  });
}
