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
    message: `refusing to use unencrypted TCP on the non-loopback address ${formatHostPort(address)}`,
    hint:
      "Set `secret` (generate one with `openssl rand -base64 32`) or `tls`. Only set " +
      "`insecure: true` if you trust every device on the network to read and modify your data.",
  });
}
