// Discovery in memory: a DNS table that tests can change, and the nodes that listen at addresses.

import { type Discovery, QuorateError, type TransportIdentity } from "@quorate/contracts";

/**
 * The addresses (`host:port`) of a name.
 *
 * A function receives the address of the node that looks up the name, so it can give stale or
 * partial results to some nodes. If the function throws, the lookup fails.
 */
export type MemoryDnsRecord = readonly string[] | ((askedBy: string) => readonly string[]);

/** The parts of the network that the discovery of one node uses. */
type View = {
  readonly ownAddress: string;
  readonly dns: ReadonlyMap<string, MemoryDnsRecord>;
  /** Resolves after the delay of one delivery. */
  travel(): Promise<void>;
  /** Undefined before `start` and after `close`. */
  ownIdentity(): TransportIdentity | undefined;
  isListening(address: string): boolean;
  /** Undefined if no node listens at the address, or a link to or from it is cut. */
  reach(address: string): TransportIdentity | undefined;
};

const ipAddressWithPort = /^(\d+\.\d+\.\d+\.\d+|\[[\da-f:]+\]):\d+$/i;

export function memoryDiscovery(view: View): Discovery {
  const { ownAddress, dns } = view;
  const travel = async (): Promise<TransportIdentity> => {
    await view.travel();
    const identity = view.ownIdentity();
    if (identity !== undefined) return identity;
    const message = `the transport at ${ownAddress} is not running`;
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
        const message = `the lookup of ${name} has failed`;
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
        message: `the node at ${address} is in cluster ${found.clusterName}, not ${clusterName}`,
      });
    },
  };
}

/** Creates the error of `identify` for an address that cannot be reached. */
export function noResponse(address: string): QuorateError {
  const message = `no node responds at ${address}`;
  return new QuorateError({ code: "QUORATE_PEER_UNREACHABLE", message });
}
