// The peers of one simulated transport, and which of its links to them are established.

import type { NodeId, PeerDirectory } from "@quorate/contracts";

/** The argument of the latest `setPeers`, and the state of the link to each peer. */
export class AddressBook {
  #peers: PeerDirectory | undefined;
  readonly #connected = new Set<NodeId>();

  /** Replaces the peers. The link to a peer that was removed or has moved ends. */
  replace(peers: PeerDirectory): void {
    for (const peer of this.#connected) {
      const isUnchanged = peers.has(peer) && peers.get(peer) === this.#peers?.get(peer);
      if (!isUnchanged) this.#connected.delete(peer);
    }
    this.#peers = new Map(peers);
  }

  /** Returns true if the transport may send to this server. Before the first `replace`, it may. */
  allows(nodeId: NodeId): boolean {
    return this.#peers?.has(nodeId) ?? true;
  }

  /** Ends the link to a peer. */
  disconnect(peer: NodeId): void {
    this.#connected.delete(peer);
  }

  /** Establishes the missing links to reachable peers, and returns these peers. */
  connect(isReachable: (peer: NodeId) => boolean): readonly NodeId[] {
    const peers = [...(this.#peers?.keys() ?? [])];
    const added = peers.filter((peer) => !this.#connected.has(peer) && isReachable(peer));
    for (const peer of added) {
      this.#connected.add(peer);
    }
    return added;
  }
}
