// Channels over TCP and TLS, in Node, Deno and Bun. The platform's modules are loaded only when a
// connection is dialled, so that browsers can load this file.

import { type ArrangedCertificates, CertificateArranger } from "@quorate/connection";
import { QuorateError } from "@quorate/contracts";
import { channelOf, type Dial } from "../protocol/channel.ts";
import { describeFailure } from "./link.ts";

/** Certificates and key for `tls://` and `https://` endpoints, as PEM strings. */
export type TlsOptions = {
  /**
   * The root or intermediate authorities that may have signed the nodes' certificates. Default: the
   * authorities of the platform.
   */
  readonly ca?: string;
  /** The certificate of this client, if the nodes require one. */
  readonly cert?: string;
  readonly key?: string;
  /** The name in the servers' certificates, if it is not the host of the endpoint. */
  readonly servername?: string;
};

/**
 * Returns a `Dial` for the platform's sockets. Throws `QUORATE_TLS_FAILED/unusable` if a string in
 * `tls` cannot be read completely.
 */
export function socketDial(tls: TlsOptions = {}): Dial {
  const certificates = readCertificates(tls);
  return (endpoint, events) => {
    const url = new URL(endpoint);
    const host = url.hostname.replaceAll(/[[\]]/g, "");
    const port = Number(url.port);
    const isTls = url.protocol === "tls:";
    const node = platform();
    // TLS does not allow an IP address as the server name (RFC 6066, section 3).
    const servername = tls.servername ?? (/^[\d.]+$|:/.test(host) ? "" : host);
    const socket = isTls
      ? node
          .getBuiltinModule("node:tls")
          .connect({ host, port, minVersion: "TLSv1.3", servername, ...certificates() })
      : node.getBuiltinModule("node:net").connect({ host, port });
    socket.setNoDelay(true);
    let reason = "the connection was closed";
    socket.once(isTls ? "secureConnect" : "connect", () => events.onOpen());
    socket.on("data", (bytes: Uint8Array) => events.onData(bytes));
    socket.on("drain", () => events.onDrain());
    socket.on("error", (error) => {
      reason = describeFailure(error);
    });
    socket.once("close", () => events.onClose(reason));
    return channelOf(socket);
  };
}

/**
 * Returns a function that returns the options of `node:tls` for a new connection. The options
 * change when a certificate in `tls` expires or becomes valid. Throws
 * `QUORATE_TLS_FAILED/unusable`.
 */
export function readCertificates(tls: TlsOptions): () => ArrangedCertificates {
  const arranger = new CertificateArranger(tls);
  const trust = tls.ca === undefined ? {} : { allowPartialTrustChain: true };
  return () => ({ ...arranger.at(Date.now()), ...trust });
}

/** Returns Node's `process`, which loads modules without an import. Throws in browsers. */
export function platform(): NodeJS.Process {
  if (typeof globalThis.process?.getBuiltinModule === "function") return globalThis.process;
  const message =
    "Client options: this platform has no sockets for tcp:// and tls:// endpoints, " +
    "or for the option tls.";
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message,
    hint: "Use the HTTP addresses of the nodes.",
  });
}
