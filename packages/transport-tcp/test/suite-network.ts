// The network on which the conformance suite runs this transport.

import type { TransportNetwork } from "@quorate/conformance";
import { tcp, type TcpOptions } from "../src/index.ts";

export function networkOf(optionsOf: (nodeId: string) => Partial<TcpOptions>): TransportNetwork {
  const backoff = { minMs: 1, maxMs: 20 };
  return {
    transport: (nodeId, { address, codec }) =>
      tcp({ codec, backoff, ...optionsOf(nodeId) })(address),
  };
}
