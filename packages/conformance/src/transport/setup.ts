// The setup of the transport suite, and which cases its reasons leave out.

import type { Codec, Transport } from "@quorate/contracts";

/** The values with which the suite creates one transport. */
export type TransportPlace = {
  /** Where the transport must listen: `127.0.0.1:PORT`. The suite chooses the port. */
  readonly address: string;
  /** The codec that the transport must use. It differs between nodes in one case. */
  readonly codec: Codec;
};

/** Creates the transports of one test. */
export type TransportNetwork = {
  /**
   * Creates a transport without starting it. Give it no peers: the suite passes their addresses
   * to `setPeers`, as a node does.
   *
   * May be called again for the same node id, even while the previous transport runs.
   */
  transport(nodeId: string, place: TransportPlace): Transport;
  /** Called after each test, when all its transports are closed. */
  close?(): Promise<void>;
};

/**
 * The setup of `transportConformance`. A transport over TCP needs only `name` and `newNetwork`.
 * Each `hasNo…` is a reason in words, with which the suite lists the cases that it leaves out.
 */
export type TransportConformance = {
  /** Shown in the titles of the tests. */
  readonly name: string;
  /**
   * Creates a network for one test. The suite uses the node ids n1 to n3, and n9, which never
   * starts. The clusters are c-1 and c-2.
   */
  newNetwork(): TransportNetwork | Promise<TransportNetwork>;
  /**
   * The size of entry data that always fits into one message, in bytes. Default: `maxMessageBytes`
   * minus 4 KiB, at most 8 MiB.
   */
  readonly largestDataBytes?: number;
  /** Why the size of messages is unlimited. Leaves out the cases of limits. */
  readonly hasNoSizeLimit?: string;
  /** Why there are no connections to peers. Leaves out the cases of their events. */
  readonly hasNoPeerLinks?: string;
  /** Why peers are reached by node id alone. Leaves out the cases of addresses and of TCP. */
  readonly hasNoAddresses?: string;
  /** Why the addresses are not TCP ports. Leaves out the cases that break connections. */
  readonly hasNoTcp?: string;
  /** Why messages never become bytes. Leaves out the cases of codecs, noise and sockets. */
  readonly hasNoWire?: string;
  /** True for a transport with `discovery`. It adds the cases of discovery by address. */
  readonly hasDiscovery?: boolean;
  /**
   * True for a transport with `usesBroker`. It adds the cases of discovery through a broker, and
   * implies `hasNoAddresses`.
   */
  readonly usesBroker?: boolean;
  /**
   * Sends arbitrary bytes to a started node. Default: through a TCP connection to its address.
   * Required for a transport that receives bytes in another way.
   */
  readonly sendNoise?: (
    node: { readonly nodeId: string; readonly address: string },
    bytes: Uint8Array,
  ) => Promise<void>;
  /** Counts the open handles of transports. Default with TCP: all sockets and timers. */
  readonly openHandles?: () => number;
};

/** Returns why the transport has no addresses, or undefined if it has them. */
export function whyNoAddresses(setup: TransportConformance): string | undefined {
  const ofBroker = setup.usesBroker === true ? "a broker needs no addresses of peers" : undefined;
  return setup.hasNoAddresses ?? ofBroker;
}

/** Returns why the transport listens on no TCP port, or undefined if it does. */
export function whyNoTcp(setup: TransportConformance): string | undefined {
  return setup.hasNoTcp ?? setup.hasNoWire ?? whyNoAddresses(setup);
}
