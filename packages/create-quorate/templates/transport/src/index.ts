// The transport's public API: two factory functions and the validation of their options.

import { QuorateError, type Transport } from "@quorate/contracts";
import { check, isLoopback, parseHostPort, portable, schema } from "@quorate/contracts/adapter-kit";
import { SocketTransport, type SocketTransportOptions } from "./transport.ts";

export type { SocketTransportOptions };
export type SocketsOptions = Omit<SocketTransportOptions, "listen" | "peers">;

const hostPort = schema.object({ host: schema.text, port: schema.wholeNumber({ from: 1 }) });
const optionsSchema = schema.exactObject<SocketTransportOptions>({
  codec: schema.codec,
  listen: hostPort,
  peers: schema.optional(schema.recordOf(hostPort)),
  insecure: schema.optional(schema.flag),
});

/**
 * Returns a value for a node's `transport` option. It's a function that creates the transport from
 * the node's own `host:port` address, and throws `QUORATE_OPTIONS_INVALID` if the address or
 * options are invalid.
 */
export function sockets(options: SocketsOptions): (address: string) => Transport {
  const hint = "Pass the options, as in `transport: sockets({ codec: msgpackCodec() })`.";
  check(schema.anyObject, { name: "", value: options, hint });
  const create = (address: string): Transport => {
    const listen = parseHostPort(address);
    if (listen === undefined) {
      throw invalid(
        `address "${address}" isn't in host:port format`,
        "Set this node's address in the `members` option.",
      );
    }
    return socketTransport({ ...options, listen });
  };
  // `portable` records this call, so that a node using the `worker` option can repeat it in its
  // worker thread.
  return portable(create, { meta: import.meta, file: "index", export: "sockets", options });
}

/**
 * Creates the transport, but doesn't open any sockets until `start` is called. Throws
 * `QUORATE_OPTIONS_INVALID` if the options are invalid.
 */
export function socketTransport(options: SocketTransportOptions): Transport {
  const hint = "Pass the options that the PACKAGE_NAME README lists, such as `codec` and `listen`.";
  check(optionsSchema, { name: "", value: options, hint });
  if (!isLoopback(options.listen.host) && options.insecure !== true) {
    throw invalid(
      `anyone who can reach "${options.listen.host}" would be able to read and modify the data`,
      "Listen on 127.0.0.1, or set `insecure: true` if you trust the network.",
    );
  }
  const origin = { meta: import.meta, file: "index", export: "socketTransport", options };
  return portable(new SocketTransport(options), origin);
}

function invalid(message: string, hint: string): QuorateError {
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint });
}
