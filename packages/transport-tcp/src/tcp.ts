// The short form for programs whose members have their addresses in one place, such as those of `startNode`.

import { QuorateError } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
import { parseAddress, type TcpAddress, type TcpTransportOptions } from "./options.ts";
import { type TcpTransport, tcpTransport } from "./tcp-transport.ts";

/** Options of `tcp`: those of `tcpTransport` besides addresses. */
export type TcpOptions = Omit<TcpTransportOptions, "listen" | "peers"> & {
  /** Where to listen, if not at the member's own address. */
  readonly listen?: TcpAddress;
};

/**
 * Returns a function that makes the transport of a member from its address, `host:port`. The addresses of the other members come
 * from the node.
 *
 * The function throws `QUORATE_OPTIONS_INVALID` for an address that cannot be used, and what `tcpTransport` throws.
 *
 * @example
 * await startNode({ members: { a: "10.0.0.1:7100", b: "10.0.0.2:7100", c: "10.0.0.3:7100" }, transport: tcp({ codec }), … });
 */
export function tcp(options: TcpOptions): (address: string) => TcpTransport {
  checkArgument(shape.object({ codec: shape.anyObject }), "options", options);
  return (address) => {
    const listen = options.listen ?? parseAddress(address);
    if (listen === undefined) {
      throw new QuorateError({
        code: "QUORATE_OPTIONS_INVALID",
        message: `the member's address must be host:port, not ${JSON.stringify(address)}`,
        hint: 'correct the address in `members`, for example "10.0.0.1:7100"',
        details: { address },
      });
    }
    return tcpTransport({ ...options, listen, peers: {} });
  };
}
