// Where a node is, and which instances its option `peers` leads to.

import type { NodeId } from "@quorate/core";
import { addressOf } from "@quorate/core/internal";
import { encodeOwnAddress } from "./addresses.ts";
import type { RaftNodeOptions } from "../../raft/options.ts";
import type { Loop } from "../../raft/loop.ts";
import type { PeersOptions } from "./peer-options.ts";
import type { Instances } from "../forming/founders.ts";
import type { PeerRegistry } from "./peer-registry.ts";
import { PeerDiscovery } from "./peer-discovery.ts";

export type DeploymentOptions = Pick<
  RaftNodeOptions<never, unknown, unknown>,
  keyof PeersOptions | "nodeId" | "voters" | "peerAddress" | "ephemeral"
>;

type Dependencies = {
  readonly loop: Loop;
  readonly place: DeploymentOptions;
  readonly peers: PeerRegistry;
  /** Called when the peerDiscovery has a result. */
  readonly onChange: () => void;
};

/** The place of one node. */
export class Deployment {
  /** Undefined without `peers`. */
  readonly peerDiscovery: PeerDiscovery | undefined;
  /** True without `peers` and named members. */
  readonly isAlone: boolean;
  readonly isEphemeral: boolean;
  readonly #place: DeploymentOptions;
  #ownAddress: string | undefined;

  constructor({ loop, place, peers, onChange }: Dependencies) {
    const { id, configuration } = loop.raft.options;
    const { discovery } = loop.transport;
    const { peers: names, address, advertise } = place;
    const onResult = (): void => {
      // An instance leaves DNS before it stops, and keeps its address until then.
      const own = address ?? this.peerDiscovery?.ownAddress;
      if (own !== undefined) this.#ownAddress = encodeOwnAddress(own, advertise);
      onChange();
    };
    this.#place = place;
    this.isEphemeral = place.ephemeral === true;
    this.isAlone = place.nodeId === undefined && names === undefined;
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

  /** In the form that the log stores. With `peers`, undefined until an address has answered. */
  get ownAddress(): string | undefined {
    return this.#ownAddress;
  }

  /** Undefined without `peers`. */
  get instances(): Instances | undefined {
    return this.peerDiscovery && { ...this.peerDiscovery.result, voters: this.#place.voters ?? 1 };
  }

  /**
   * The nodes whose disks must all be lost before this node forms a second cluster: those at the
   * addresses of its list. Undefined for DNS, which follows the cluster, and for a list that is too
   * short to form any cluster.
   */
  get listedInstances(): readonly NodeId[] | undefined {
    const { instances } = this;
    if (instances === undefined || instances.isDns) return undefined;
    const { peers = [] } = this.#place;
    return peers.length >= instances.voters ? instances.ids : undefined;
  }
}
