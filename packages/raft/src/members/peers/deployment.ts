// Describes how this node is deployed: with the `members` option, with `peers`, or alone. This
// determines its own address and whether it discovers other nodes.
//
// A broker takes the place of `peers`. It can't tell us which nodes are missing, so all the rules
// treat it like a DNS name that may return partial results.

import { isRemoteAddress } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import type { Loop } from "../../loop/loop.ts";
import type { RaftNodeOptions } from "../../start/options.ts";
import type { DiscoveredNodes } from "../bootstrap/initial-voters.ts";
import { addressOf, encodeOwnAddress } from "./addresses.ts";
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
  /** Called whenever discovery produces a new result. */
  readonly onChange: () => void;
};

/** A placeholder, since a broker resolves any name to the cluster's nodes. */
const BROKER = "the broker";

export class Deployment {
  /** Only set when using `peers` or a broker. */
  readonly peerDiscovery: PeerDiscovery | undefined;
  /** True if neither `peers` nor named members are configured. */
  readonly isAlone: boolean;
  readonly #options: DeploymentOptions;
  readonly #loop: Loop;
  readonly #usesBroker: boolean;
  readonly #listsRemotePeer: boolean;
  /** True if a member that has no peer address serves HTTP on a non-loopback address. */
  readonly #listsRemoteHttp: boolean;
  #ownAddress: string | undefined;

  constructor({ loop, options, peers, onChange }: Dependencies) {
    const { id, configuration } = loop.raft.options;
    const { discovery } = loop.transport;
    const { advertise } = options;
    const placement = placementOf(options);
    const usesBroker = placement.type === "broker";
    // A broker doesn't need addresses, so ignore them. They're allowed to stay in the options to
    // make it easy to switch back to TCP.
    const names = usesBroker ? BROKER : options.peers;
    const address = usesBroker ? undefined : options.address;
    const onResult = (): void => {
      // Keep the last known address, because a node disappears from DNS some time before it stops.
      const own = address ?? this.peerDiscovery?.ownAddress;
      if (own !== undefined) this.#ownAddress = encodeOwnAddress(own, advertise);
      onChange();
    };
    const named = placement.type === "members" ? [...placement.members.values()] : [];
    const listed = placement.type === "members" ? named.map(({ peer }) => peer) : [names].flat();
    this.#listsRemotePeer = [...listed, address].some(isRemoteAddress);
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
   * This node's addresses, in the format stored in the log. With `peers`, this is undefined until
   * discovery has found them.
   */
  get ownAddress(): string | undefined {
    return this.#ownAddress;
  }

  /**
   * True only if there's evidence that every node runs on this host, where a volume can't go missing
   * by accident. A broker that hasn't said where it leads isn't evidence.
   */
  get isOnOneHost(): boolean {
    const { isRemote, discovery } = this.#loop.transport;
    const isDns = !this.#usesBroker && this.peerDiscovery?.result.isDns === true;
    if (isDns || this.#listsRemotePeer || isRemote === true) return false;
    if (isRemote === false) return !this.#listsRemoteHttp;
    // Without a broker, undefined means that the transport doesn't use the network.
    return discovery?.usesBroker !== true;
  }

  /** The nodes discovered through `peers` or a broker, or undefined if neither is in use. */
  get discovered(): DiscoveredNodes | undefined {
    if (this.peerDiscovery === undefined) return undefined;
    return {
      ...this.peerDiscovery.result,
      usesBroker: this.#usesBroker,
      voters: this.#options.voters ?? 1,
    };
  }

  /**
   * The nodes found at the addresses in a static `peers` list. These are the nodes that would
   * bootstrap a second cluster if they all lost their disks.
   *
   * Undefined for DNS, which tracks the cluster as it changes, and for a list that's too short to
   * bootstrap a cluster.
   */
  get listedNodes(): readonly NodeId[] | undefined {
    const { discovered } = this;
    if (discovered === undefined || discovered.isDns) return undefined;
    const { peers = [] } = this.#options;
    return peers.length >= discovered.voters ? discovered.ids : undefined;
  }
}
