// Tracks peer addresses. They initially come from the `peers` option and are later updated by
// `setPeers`.

import { type PeerDirectory, QuorateError } from "@quorate/contracts";
import { formatHostPort, parseHostPort, printable } from "@quorate/contracts/adapter-kit";
import { type TcpAddress } from "./address.ts";
import { codes } from "./handshake.ts";
import type { TcpPeers } from "./options.ts";

export class Directory {
  readonly #option: TcpPeers;
  readonly #initialPeers: readonly string[];
  #peers: PeerDirectory | undefined;

  constructor(option: TcpPeers) {
    this.#option = option;
    this.#initialPeers = typeof option === "function" ? [] : Object.keys(option);
  }

  /** Replaces the set of peers. Peers listed without an address fall back to the `peers` option. */
  replace(peers: PeerDirectory): void {
    this.#peers = new Map(peers);
  }

  /**
   * The peers that the transport always stays connected to. Any other node is dialled on demand
   * when there's a message for it.
   */
  get listedPeers(): readonly string[] {
    return this.#peers === undefined ? this.#initialPeers : [...this.#peers.keys()];
  }

  /**
   * Returns a peer's address as a string that can be compared, or undefined if the address isn't
   * known. Unlike `lookUp`, this never throws.
   */
  addressOf(nodeId: string): string | undefined {
    try {
      const address = this.lookUp(nodeId);
      return address === undefined ? undefined : formatHostPort(address);
    } catch {
      return this.#peers?.get(nodeId);
    }
  }

  /** Returns true if `nodeId` is a peer. All nodes are allowed until `setPeers` is first called. */
  isAllowed(nodeId: string): boolean {
    return this.#peers?.has(nodeId) ?? true;
  }

  /**
   * Returns a peer's address, or undefined if the peer is unknown or doesn't have an address.
   *
   * @throws QuorateError `QUORATE_PEER_UNREACHABLE` if the configured address is invalid.
   */
  lookUp(nodeId: string): TcpAddress | undefined {
    const given = this.isAllowed(nodeId) ? this.#find(nodeId) : undefined;
    if (typeof given !== "string") return given;
    const address = parseHostPort(given);
    if (address !== undefined) return address;
    throw new QuorateError({
      code: codes.unreachable,
      message: `invalid address "${printable(given)}"`,
      hint: "Write member addresses as HOST:PORT, or [HOST]:PORT for IPv6.",
    });
  }

  #find(nodeId: string): string | TcpAddress | undefined {
    const option = this.#option;
    const given = this.#peers?.get(nodeId);
    if (given !== undefined) return given;
    if (typeof option === "function") return option(nodeId);
    return Object.hasOwn(option, nodeId) ? option[nodeId] : undefined;
  }
}
