// Determines the peers of the transport: the members of the configurations in use, with their addresses in the log. A lagging
// server's log may not contain the newest members, one of which may lead. Such members can be introduced by a trusted server
// until the log contains them. Thesis 4.1.

import type { PeerDirectory, TransportEvent } from "@quorate/contracts";
import type { Configuration, NodeId, Ready } from "@quorate/core";
import type { PeerAddress } from "./api.ts";
import type { Loop } from "./loop.ts";

const consequences = {
  prevented: "has no data, does not form a new cluster, and waits for a leader",
  tooLate: "leads a new cluster without the data of the existing one",
};

/** The peers of one node. */
export class PeerBook {
  readonly #loop: Loop;
  readonly #peerAddress: PeerAddress;
  #members: PeerDirectory = new Map();
  #introduced: PeerDirectory = new Map();
  #committedIndex = 0;
  readonly #disconnected = new Set<NodeId>();
  #isChanging = false;
  #settlesAt = Number.POSITIVE_INFINITY;

  constructor(loop: Loop, peerAddress: PeerAddress = (address) => address) {
    this.#loop = loop;
    this.#peerAddress = peerAddress;
  }

  /** Follows the configuration. Removed members stay peers for an election timeout, so that the last message reaches them. */
  perform({ events }: Ready, now: number): void {
    for (const { type } of events) {
      if (type === "configurationChanged") this.update();
      if (type !== "commitAdvanced" || !this.#isChanging) continue;
      this.#settlesAt = Math.min(
        this.#settlesAt,
        now + this.#loop.raft.options.timing.electionTimeoutMs[1],
      );
    }
    if (now >= this.#settlesAt) this.update();
  }

  /** Passes to the core what an event of the transport implies: a peer is gone, this node was removed, or its cluster exists. */
  onTransportEvent(event: TransportEvent): void {
    const { raft, publish, scheduleTurn } = this.#loop;
    publish(event);
    const isFailure = event.type === "peerUnreachable" || event.type === "peerDisconnected";
    if (isFailure && event.configurationIndex !== undefined)
      raft.reportRemoval(event.configurationIndex);
    if (isFailure && event.code === "QUORATE_PEER_UNREACHABLE" && raft.options.timing.adaptive) {
      this.#disconnected.add(event.peer);
      scheduleTurn();
    }
    if (
      event.type !== "peerRefused" ||
      event.code !== "QUORATE_PEER_UNKNOWN" ||
      (event.term ?? 0) === 0
    )
      return;
    // A server outside the initial members has been in a term: their disks were probably lost.
    const outcome = raft.reportExistingCluster(event.peer);
    if (outcome === undefined) return;
    publish({
      type: "nodeWarning",
      code: "QUORATE_CLUSTER_EXISTS",
      detail: `${event.peer} is a member of an existing cluster of the same name: ${raft.options.id} ${consequences[outcome]}`,
      hint: "if all initial members lost their disks, empty their data directories and restart them with joins: true and a configuration of the remaining members",
    });
  }

  /** Reports closed connections to the core. Called after the messages of a turn, which the peers sent before. */
  reportDisconnects(now: number): void {
    for (const peer of this.#disconnected) {
      this.#disconnected.delete(peer);
      this.#loop.raft.reportDisconnect(peer, now);
    }
  }

  /** The ids of all members, introduced ones included; this node may be among them. */
  get ids(): Iterable<NodeId> {
    return new Set([...this.#introduced.keys(), ...this.#members.keys()]);
  }

  /** Makes the members of the configurations in use the peers. Forgets introduced members. */
  update(): void {
    const configurations = this.#loop.raft.configurationsInUse;
    this.#isChanging = configurations.length > 1;
    this.#settlesAt = Number.POSITIVE_INFINITY;
    this.#members = new Map(
      configurations.flatMap(({ configuration }) => this.#membersOf(configuration)),
    );
    this.#introduced = new Map();
    this.#committedIndex = configurations[0]?.index ?? 0;
    this.#updatePeers();
  }

  /** Adds members that a trusted server has reported. */
  introduce(peers: PeerDirectory): void {
    this.#introduced = new Map([...this.#introduced, ...peers]);
    this.#updatePeers();
  }

  #membersOf({
    voters,
    learners,
    outgoing = [],
    records = [],
  }: Configuration): [NodeId, string | undefined][] {
    return [...voters, ...outgoing, ...learners].map((id) => {
      const address = records.find((record) => record.id === id)?.address;
      return [id, address === undefined ? undefined : this.#peerAddress(address)];
    });
  }

  #updatePeers(): void {
    this.#loop.transport.setPeers(
      new Map([...this.#introduced, ...this.#members]),
      this.#committedIndex,
    );
  }
}
