// How this node is deployed: with the option `members`, with `peers`, or alone. That decides its
// own address, and whether it discovers other nodes.
//
// A broker takes the place of `peers`. It cannot report which nodes are missing, so all rules treat
// it like a DNS name with partial responses.

import { isRemoteAddress } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import type { Loop } from "../../loop/loop.ts";
import type { RaftNodeOptions } from "../../start/options.ts";
import type { DiscoveredNodes } from "../bootstrap/initial-voters.ts";
import { addressOf, decodeAddress, encodeOwnAddress } from "./addresses.ts";
import { PeerDiscovery } from "./peer-discovery.ts";
import type { PeersOptions } from "./peer-options.ts";
import type { PeerRegistry } from "./peer-registry.ts";
import { placementOf } from "./placement.ts";

export type DeploymentOptions = Pick<
  RaftNodeOptions<never, unknown, unknown>,
  keyof PeersOptions | "id" | "members" | "transport" | "voters"
>;

type Dependencies = {
  readonly loop: Loop;
  readonly options: DeploymentOptions;
  readonly peers: PeerRegistry;
  /** Called when the discovery has a new result. */
  readonly onChange: () => void;
};

/** A broker resolves every name to the nodes of the cluster. */
const BROKER = "the broker";

export class Deployment {
  /** Undefined without `peers` or a broker. */
  readonly peerDiscovery: PeerDiscovery | undefined;
  /** True if the options have neither `peers` nor named members. */
  readonly isAlone: boolean;
  readonly #options: DeploymentOptions;
  readonly #loop: Loop;
  readonly #usesBroker: boolean;
  readonly #listsRemotePeer: boolean;
  /** True if a member without an address for peers serves HTTP beyond loopback. */
  readonly #listsRemoteHttp: boolean;
  #ownAddress: string | undefined;

  constructor({ loop, options, peers, onChange }: Dependencies) {
    const { id, configuration } = loop.raft.options;
    const { discovery } = loop.transport;
    const { advertise } = options;
    const placement = placementOf(options);
    const usesBroker = placement.type === "broker";
    // A broker needs no addresses. They may stay in the options, for a return to TCP.
    const names = usesBroker ? BROKER : options.peers;
    const address = usesBroker ? undefined : options.address;
    const onResult = (): void => {
      // Keep the last known address. A node disappears from DNS some time before it stops.
      const own = address ?? this.peerDiscovery?.ownAddress;
      if (own !== undefined) this.#ownAddress = encodeOwnAddress(own, advertise);
      onChange();
    };
    const named = (configuration.records ?? []).map(
      (record) => decodeAddress(record.address ?? "") ?? {},
    );
    this.#listsRemotePeer = [names, ...named.map(({ peer }) => peer)].flat().some(isRemoteAddress);
    this.#listsRemoteHttp = named.some(({ peer, http }) => !peer && isRemoteAddress(http));
    this.#usesBroker = usesBroker;
    this.#loop = loop;
    this.#options = options;
    this.isAlone = placement.type === "alone";
    this.#ownAddress = this.isAlone
      ? encodeOwnAddress(undefined, advertise)
      : addressOf(configuration, id);
    if (names === undefined || discovery === undefined) return;
    this.peerDiscovery = new PeerDiscovery({
      id,
      names,
      discovery,
      clock: loop.clock,
      peers,
      onChange: onResult,
    });
    if (address !== undefined) this.#ownAddress = encodeOwnAddress(address, advertise);
  }

  /**
   * This node's addresses, in the form that the log stores. With `peers`, undefined until the
   * discovery has found them.
   */
  get ownAddress(): string | undefined {
    return this.#ownAddress;
  }

  /** False only if all nodes run on this machine, where no volume can be missing by accident. */
  get isBeyondLoopback(): boolean {
    const { isRemote } = this.#loop.transport;
    const isDns = !this.#usesBroker && this.peerDiscovery?.result.isDns === true;
    if (isDns || this.#listsRemotePeer || isRemote === true) return true;
    // `isRemote` is false for a broker on this machine, which may relay to other machines. It is
    // undefined for a network in memory, which cannot.
    return isRemote === false && this.#listsRemoteHttp;
  }

  /** The nodes found through `peers` or a broker; undefined without either. */
  get discovered(): DiscoveredNodes | undefined {
    if (this.peerDiscovery === undefined) return undefined;
    return {
      ...this.peerDiscovery.result,
      usesBroker: this.#usesBroker,
      voters: this.#options.voters ?? 1,
    };
  }

  /**
   * The nodes at the addresses of a list in `peers`. If they all lost their disks, they would
   * bootstrap a second cluster.
   *
   * Undefined for DNS, which follows the cluster as it changes, and for a list that is too short to
   * bootstrap any cluster.
   */
  get listedNodes(): readonly NodeId[] | undefined {
    const { discovered } = this;
    if (discovered === undefined || discovered.isDns) return undefined;
    const { peers = [] } = this.#options;
    return peers.length >= discovered.voters ? discovered.ids : undefined;
  }
}
