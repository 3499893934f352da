// Defines node addresses and the rule for which ones may be used without encryption.

import type { LookupFunction } from "node:net";
import { QuorateError } from "@quorate/contracts";
import { formatHostPort, isLoopback } from "@quorate/contracts/adapter-kit";
import { codes } from "./handshake.ts";

/**
 * The host and port that a node listens on or is dialled at. If you use port 0 in `listen`, the
 * operating system picks a free port, which you can read from `TcpTransport.address`.
 */
export type TcpAddress = { readonly host: string; readonly port: number };

/** The `net.connect` options that determine which address to connect to. */
export type DialTarget = TcpAddress & { readonly lookup: LookupFunction };

/**
 * Throws `QUORATE_TLS_FAILED/required` unless the address is a loopback address or unencrypted
 * connections have been explicitly allowed.
 */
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
