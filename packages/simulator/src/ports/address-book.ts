// Tracks a simulated transport's peers, and which of them it's currently connected to.

import type { NodeId, PeerDirectory } from "@quorate/contracts";

/** Holds the peers from the most recent `setPeers` call, along with their connection state. */
export class AddressBook {
  #peers: PeerDirectory | undefined;
  readonly #connected = new Set<NodeId>();

  /** Replaces the peer list, disconnecting any peer that was removed or whose address changed. */
  replace(peers: PeerDirectory): void {
    for (const peer of this.#connected) {
      const isUnchanged = peers.has(peer) && peers.get(peer) === this.#peers?.get(peer);
      if (!isUnchanged) this.#connected.delete(peer);
    }
    this.#peers = new Map(peers);
  }

  /**
   * Returns true if the transport may send to this server. All servers are allowed until `replace`
   * is first called.
   */
  allows(nodeId: NodeId): boolean {
    return this.#peers?.has(nodeId) ?? true;
  }

  disconnect(peer: NodeId): void {
    this.#connected.delete(peer);
  }

  /**
   * Connects to every reachable peer that isn't already connected, and returns the newly connected
   * peers.
   */
  connect(isReachable: (peer: NodeId) => boolean): readonly NodeId[] {
    const peers = [...(this.#peers?.keys() ?? [])];
    const added = peers.filter((peer) => !this.#connected.has(peer) && isReachable(peer));
    for (const peer of added) {
      this.#connected.add(peer);
    }
    return added;
  }
}
