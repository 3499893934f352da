// Where a node is, and which instances its option `peers` leads to.

import type { NodeId } from "@quorate/core";
import { addressOf } from "@quorate/core/configuration";
import { encodeOwnAddress } from "./addresses.ts";
import type { RaftNodeOptions } from "../api.ts";
import type { Loop } from "../raft/loop.ts";
import type { PeersOptions } from "./place.ts";
import type { Instances } from "./founders.ts";
import type { PeerBook } from "./peer-book.ts";
import { Survey } from "./survey.ts";

export type Place = Pick<
  RaftNodeOptions<never, unknown, unknown>,
  keyof PeersOptions | "nodeId" | "voters" | "peerAddress" | "ephemeral"
>;

type Parts = {
  readonly loop: Loop;
  readonly place: Place;
  readonly peers: PeerBook;
  /** Called when the survey has a result. */
  readonly onChange: () => void;
};

/** The place of one node. */
export class Whereabouts {
  /** Undefined without `peers`. */
  readonly survey: Survey | undefined;
  /** True without `peers` and named members. */
  readonly isAlone: boolean;
  readonly isEphemeral: boolean;
  readonly #place: Place;
  #ownAddress: string | undefined;

  constructor({ loop, place, peers, onChange }: Parts) {
    const { id, configuration } = loop.raft.options;
    const { discovery } = loop.transport;
    const { peers: names, address, advertise } = place;
    const onResult = (): void => {
      // An instance leaves DNS before it stops, and keeps its address until then.
      const own = address ?? this.survey?.ownAddress;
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
    this.survey = new Survey({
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
    return this.survey && { ...this.survey.findings, voters: this.#place.voters ?? 1 };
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
