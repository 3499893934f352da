// The two ways to create the transport, and the check of its options.

import { QuorateError, type Transport } from "@quorate/contracts";
import { check, isLoopback, parseHostPort, portable, schema } from "@quorate/contracts/adapter-kit";
import { SocketTransport, type SocketTransportOptions } from "./transport.ts";

export type { SocketTransportOptions };
export type SocketsOptions = Omit<SocketTransportOptions, "listen" | "peers">;

const hostPort = schema.object({ host: schema.text, port: schema.wholeNumber({ from: 1 }) });
const optionsSchema = schema.exactObject<SocketTransportOptions>({
  codec: schema.port("a codec", "encode", "decode"),
  listen: hostPort,
  peers: schema.optional(schema.recordOf(hostPort)),
  insecure: schema.optional(schema.flag),
});

/**
 * Returns the option `transport` for a node: a function that creates the transport from the node's
 * own address, `host:port`. That function throws `QUORATE_OPTIONS_INVALID`.
 */
export function sockets(options: SocketsOptions): (address: string) => Transport {
  const create = (address: string): Transport => {
    const listen = parseHostPort(address);
    if (listen === undefined) {
      throw invalid(`"${address}" is not host:port`, "Give this node an address in members.");
    }
    return socketTransport({ ...options, listen });
  };
  // A node with the option `worker` repeats this call in its thread.
  return portable(create, { meta: import.meta, file: "index", export: "sockets", options });
}

/** Creates the transport, and opens nothing before `start`. Throws `QUORATE_OPTIONS_INVALID`. */
export function socketTransport(options: SocketTransportOptions): Transport {
  check(optionsSchema, { name: "", value: options, hint: "See the README of PACKAGE_NAME." });
  if (!isLoopback(options.listen.host) && options.insecure !== true) {
    throw invalid(
      `any device that reaches ${options.listen.host} could read and change the data`,
      "Listen at 127.0.0.1, or set insecure: true in a network that you trust.",
    );
  }
  const origin = { meta: import.meta, file: "index", export: "socketTransport", options };
  return portable(new SocketTransport(options), origin);
}

function invalid(message: string, hint: string): QuorateError {
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint });
}
