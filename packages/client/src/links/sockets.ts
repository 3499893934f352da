// Channels over TCP and TLS in Node, Deno and Bun. Nothing is imported from the platform until a connection is dialled, so
// that this package loads in browsers, which have no sockets.

import { type ArrangedBundles, CertificateBundles } from "@quorate/connection/internal";
import { QuorateError } from "@quorate/contracts";
import { channelOf, type Dial } from "../protocol/channel.ts";
import { describeFailure } from "./link.ts";

/** Certificates and key for `tls://` and `https://` endpoints, as PEM texts. */
export type TlsOptions = {
  /** The authorities, intermediate ones included, that may have signed the servers' certificates. Default: the platform's. */
  readonly ca?: string;
  /** This client's certificate, where the servers ask for one. */
  readonly cert?: string;
  readonly key?: string;
  /** The name in the servers' certificates, if it is not the host of the endpoint. */
  readonly servername?: string;
};

/** Dials with the sockets of the platform. Throws `QUORATE_TLS_UNUSABLE` if a text in `tls` cannot be read completely. */
export function socketDial(tls: TlsOptions = {}): Dial {
  const certificates = readCertificates(tls);
  return (endpoint, events) => {
    const url = new URL(endpoint);
    const host = url.hostname.replaceAll(/[[\]]/g, "");
    const port = Number(url.port);
    const isTls = url.protocol === "tls:";
    const node = platform();
    // An IP address is no server name.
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
    socket.on("error", (error) => (reason = describeFailure(error)));
    socket.once("close", () => events.onClose(reason));
    return channelOf(socket);
  };
}

/**
 * Returns a function that gives the options of `node:tls` for a new connection. They change when a
 * certificate of a bundle expires or becomes valid. Throws `QUORATE_TLS_UNUSABLE`.
 */
export function readCertificates(tls: TlsOptions): () => ArrangedBundles {
  const bundles = new CertificateBundles(tls);
  const trust = tls.ca !== undefined && { allowPartialTrustChain: true };
  return () => ({ ...bundles.at(Date.now()), ...trust });
}

/** Node's process, with which its modules are found without an import; browsers have none. */
export function platform(): NodeJS.Process {
  if (typeof globalThis.process?.getBuiltinModule === "function") return globalThis.process;
  const message =
    "Client options: this platform has no sockets for tcp:// and tls:// endpoints, or for the option tls.";
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message,
    hint: "Use the HTTP addresses of the nodes.",
  });
}
