// Options for the transport suite, and helpers that work out which tests don't apply to a given
// transport.

import type { Codec, Transport } from "@quorate/contracts";

/** The settings that the suite supplies when it creates a transport. */
export type TransportPlace = {
  /** The address to listen on, in the form `127.0.0.1:PORT`. The suite chooses the port. */
  readonly address: string;
  /** The codec that the transport must use. One test gives each node a different codec. */
  readonly codec: Codec;
};

/** Creates the transports for a single test. */
export type TransportNetwork = {
  /**
   * Creates a transport without starting it. Don't configure any peers, because the suite passes
   * their addresses to `setPeers` just as a node would.
   *
   * This may be called more than once for the same node ID, even while the previous transport is
   * still running.
   */
  transport(nodeId: string, place: TransportPlace): Transport;
  /** Called after each test, once all of its transports have been closed. */
  close?(): Promise<void>;
};

/**
 * Options for `transportConformance`. A TCP transport only needs `name` and `newNetwork`. Each
 * `hasNo…` option omits some tests, and its value is the reason that's printed next to them in the
 * summary.
 */
export type TransportConformance = {
  /** The name shown in test titles. */
  readonly name: string;
  /**
   * Creates a network for a single test. The suite uses node IDs n1 to n3, plus n9 for a node that
   * never starts. The cluster names are c-1 and c-2.
   */
  newNetwork(): TransportNetwork | Promise<TransportNetwork>;
  /**
   * The amount of entry data, in bytes, that's guaranteed to fit in a single message. Defaults to
   * `maxMessageBytes` minus 4 KiB, capped at 8 MiB.
   */
  readonly largestDataBytes?: number;
  /** Explains why the transport has no message size limit. Omits the size limit tests. */
  readonly hasNoSizeLimit?: string;
  /**
   * Explains why the transport doesn't keep connections to its peers. Omits the connection event
   * tests.
   */
  readonly hasNoPeerLinks?: string;
  /**
   * Explains why the transport routes by node ID instead of by address. Omits the address and TCP
   * tests.
   */
  readonly hasNoAddresses?: string;
  /**
   * Explains why the transport's addresses aren't TCP ports. Omits the tests that break
   * connections.
   */
  readonly hasNoTcp?: string;
  /**
   * Explains why the transport never serializes messages. Omits the codec, invalid data and socket
   * tests.
   */
  readonly hasNoWire?: string;
  /**
   * Set this if the transport implements `discovery`, to enable the address-based discovery tests.
   */
  readonly hasDiscovery?: boolean;
  /**
   * Set this if the transport sets `usesBroker`, to enable the broker-based discovery tests.
   * Implies `hasNoAddresses`.
   */
  readonly usesBroker?: boolean;
  /**
   * Sends arbitrary bytes to a running node. By default, the suite opens a TCP connection to the
   * node's address, so this is required if the transport receives data any other way.
   */
  readonly sendNoise?: (
    node: { readonly nodeId: string; readonly address: string },
    bytes: Uint8Array,
  ) => Promise<void>;
  /**
   * Returns the number of handles that transports have open. For TCP transports, the default counts
   * all of the process's sockets and timers.
   */
  readonly openHandles?: () => number;
};

/** Returns the reason why the transport doesn't use addresses, or undefined if it does. */
export function whyNoAddresses(setup: TransportConformance): string | undefined {
  const ofBroker =
    setup.usesBroker === true ? "broker-based transports don't use peer addresses" : undefined;
  return setup.hasNoAddresses ?? ofBroker;
}

/** Returns the reason why the transport doesn't listen on a TCP port, or undefined if it does. */
export function whyNoTcp(setup: TransportConformance): string | undefined {
  return setup.hasNoTcp ?? setup.hasNoWire ?? whyNoAddresses(setup);
}
