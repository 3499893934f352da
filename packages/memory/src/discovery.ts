// In-memory discovery, based on a fake DNS table that tests can modify and the addresses that nodes
// are listening on.

import { type Discovery, QuorateError, type TransportIdentity } from "@quorate/contracts";

/**
 * The `host:port` addresses that a name resolves to.
 *
 * Use a function to give stale or partial results to particular nodes. It's called with the address
 * of the node doing the lookup, and can throw to make the lookup fail.
 */
export type MemoryDnsRecord = readonly string[] | ((askedBy: string) => readonly string[]);

/** One node's view of the network, limited to what discovery needs. */
type View = {
  readonly ownAddress: string;
  readonly dns: ReadonlyMap<string, MemoryDnsRecord>;
  /** Simulates network latency by waiting as long as a message delivery would take. */
  travel(): Promise<void>;
  /** Returns this node's identity, or undefined if its transport isn't running. */
  ownIdentity(): TransportIdentity | undefined;
  isListening(address: string): boolean;
  /**
   * Returns the identity of the node at `address`, or undefined if nothing is listening there or
   * the link is cut in either direction.
   */
  reach(address: string): TransportIdentity | undefined;
};

const ipAddressWithPort = /^(\d+\.\d+\.\d+\.\d+|\[[\da-f:]+\]):\d+$/i;

export function memoryDiscovery(view: View): Discovery {
  const { ownAddress, dns } = view;
  const travel = async (): Promise<TransportIdentity> => {
    await view.travel();
    const identity = view.ownIdentity();
    if (identity !== undefined) return identity;
    const message = `the transport at "${ownAddress}" is not running`;
    throw new QuorateError({ code: "QUORATE_CLOSED", message });
  };

  return {
    async resolve(name) {
      await travel();
      const record = dns.get(name);
      if (record === undefined) {
        return ipAddressWithPort.test(name) || view.isListening(name) ? [name] : [];
      }
      try {
        return [...(typeof record === "function" ? record(ownAddress) : record)];
      } catch (cause) {
        const message = `failed to look up "${name}"`;
        throw new QuorateError({ code: "QUORATE_LOOKUP_FAILED", message, cause });
      }
    },
    async identify(address) {
      const { clusterName, nodeId, incarnation } = await travel();
      const found = view.reach(address);
      if (found === undefined) throw noResponse(address);
      const hasSameStore = found.nodeId === nodeId && found.incarnation === incarnation;
      const isCopy = hasSameStore && address !== ownAddress;
      if (found.clusterName === clusterName) return { nodeId: found.nodeId, ownAddress, isCopy };
      throw new QuorateError({
        code: "QUORATE_CLUSTER_MISMATCH",
        message:
          `the node at "${address}" belongs to cluster "${found.clusterName}", not ` +
          `"${clusterName}"`,
      });
    },
  };
}

/** Creates the error that `identify` throws when an address is unreachable. */
export function noResponse(address: string): QuorateError {
  const message = `no node is responding at "${address}"`;
  return new QuorateError({ code: "QUORATE_PEER_UNREACHABLE", message });
}
