// TCP and TLS channels for Node.js, Deno and Bun. Built-in modules aren't loaded until a connection
// is dialled, so this file is safe to import in a browser.

import { type ArrangedCertificates, CertificateArranger } from "@quorate/connection";
import { QuorateError } from "@quorate/contracts";
import { channelOf, type Dial } from "../protocol/channel.ts";
import { describeFailure } from "./link.ts";

/** PEM-encoded certificates and private key for `tls://` and `https://` endpoints. */
export type TlsOptions = {
  /**
   * The root or intermediate CAs to trust when verifying the nodes' certificates. Defaults to the
   * platform's CAs.
   */
  readonly ca?: string;
  /** The client certificate, if the nodes require one. */
  readonly cert?: string;
  readonly key?: string;
  /** The name to expect in the nodes' certificates, if it differs from the endpoint's host name. */
  readonly servername?: string;
};

/**
 * Returns a `Dial` that uses the platform's sockets. Throws `QUORATE_TLS_FAILED/unusable` if any
 * PEM string in `tls` can't be fully parsed.
 */
export function socketDial(tls: TlsOptions = {}): Dial {
  const certificates = readCertificates(tls);
  return (endpoint, events) => {
    const url = new URL(endpoint);
    const host = url.hostname.replaceAll(/[[\]]/g, "");
    const port = Number(url.port);
    const isTls = url.protocol === "tls:";
    const node = platform();
    // SNI doesn't allow an IP address as the server name (RFC 6066, section 3).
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
 * Parses the certificates in `tls` and returns a function that builds the `node:tls` options for
 * each new connection. The options can't be computed just once, because they change when a
 * certificate expires or becomes valid. Throws `QUORATE_TLS_FAILED/unusable`.
 */
export function readCertificates(tls: TlsOptions): () => ArrangedCertificates {
  const arranger = new CertificateArranger(tls);
  const trust = tls.ca === undefined ? {} : { allowPartialTrustChain: true };
  return () => ({ ...arranger.at(Date.now()), ...trust });
}

/**
 * Returns the Node.js `process` object, which lets us load built-in modules without importing them.
 * Throws in browsers.
 */
export function platform(): NodeJS.Process {
  if (typeof globalThis.process?.getBuiltinModule === "function") return globalThis.process;
  const message =
    "Invalid client options: tcp:// and tls:// endpoints and the `tls` option require sockets, " +
    "which aren't available on this platform.";
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message,
    hint: "Use the nodes' HTTP addresses instead.",
  });
}
