// The addresses of the peers. They come from the options at first, and later from `setPeers`.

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

  /** Replaces the peers. If a peer has no address here, the option `peers` supplies it. */
  replace(peers: PeerDirectory): void {
    this.#peers = new Map(peers);
  }

  /**
   * The peers that are always kept connected. Other nodes are dialled when a message is sent to
   * them.
   */
  get listedPeers(): readonly string[] {
    return this.#peers === undefined ? this.#initialPeers : [...this.#peers.keys()];
  }

  /**
   * Returns the address of a peer as a string for comparisons, or undefined if it has none. Never
   * throws.
   */
  addressOf(nodeId: string): string | undefined {
    try {
      const address = this.lookUp(nodeId);
      return address === undefined ? undefined : formatHostPort(address);
    } catch {
      return this.#peers?.get(nodeId);
    }
  }

  /** Returns whether `nodeId` is a peer. Before the first `setPeers`, every node is. */
  isAllowed(nodeId: string): boolean {
    return this.#peers?.has(nodeId) ?? true;
  }

  /**
   * Returns the address of a peer, or undefined for an unknown peer and for one without an address.
   *
   * @throws QuorateError `QUORATE_PEER_UNREACHABLE` if the address in the configuration is invalid.
   */
  lookUp(nodeId: string): TcpAddress | undefined {
    const given = this.isAllowed(nodeId) ? this.#find(nodeId) : undefined;
    if (typeof given !== "string") return given;
    const address = parseHostPort(given);
    if (address !== undefined) return address;
    throw new QuorateError({
      code: codes.unreachable,
      message: `"${printable(given)}" is not an address`,
      hint: "Addresses of members are written HOST:PORT, and [HOST]:PORT for IPv6.",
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
