// The addresses of nodes, and which of them may be used without encryption.

import type { LookupFunction } from "node:net";
import { QuorateError } from "@quorate/contracts";
import { formatHostPort, isLoopback } from "@quorate/contracts/adapter-kit";
import { codes } from "./handshake.ts";

/**
 * The host and port at which a node listens or is dialled. In `listen`, port 0 selects a free
 * port, which `TcpTransport.address` then contains.
 */
export type TcpAddress = { readonly host: string; readonly port: number };

/** The options of `net.connect` that select the other end. */
export type DialTarget = TcpAddress & { readonly lookup: LookupFunction };

/** Throws `QUORATE_TLS_FAILED/required` unless the address is loopback, or plain TCP is allowed. */
export function checkPlainText(address: TcpAddress, isAllowedAnywhere: boolean): void {
  if (isAllowedAnywhere || isLoopback(address.host)) return;
  throw new QuorateError({
    code: codes.tls,
    reason: "required",
    message: `plain TCP would send everything unprotected through ${formatHostPort(address)}`,
    hint:
      "Set `secret` (openssl rand -base64 32) or `tls`. Set `insecure: true` only if any device " +
      "in that network may read and change your data.",
  });
}
