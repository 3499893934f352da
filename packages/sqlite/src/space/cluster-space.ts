// Tracks this node's free disk space and, on the leader, that of the other voters. The leader polls
// them in advance because admission.ts has to decide synchronously.
//
//   request    type
//   response   free bytes (8) · reserve (8)

import type { Clock } from "@quorate/contracts";
import { callTypes } from "../call-types.ts";
import type { DatabaseNode } from "../calls/leader-link.ts";
import { checkTransaction, type TransactionSize, type VoterSpaces } from "./admission.ts";
import { type Space, spaceIn } from "./disk.ts";

type Parts = {
  readonly directory: string;
  readonly clock: Clock;
  /** Returns the number of bytes that the next checkpoint will write. */
  readonly owedBytes: () => number;
  /** Returns true while the parts of a large transaction are being sent. */
  readonly isSpreading: () => boolean;
};

const REFRESH_EVERY_MS = 1000;
/**
 * Also refresh after this many bytes have been written, because a bulk load could use up the
 * reserve before the timer fires.
 */
const REFRESH_EVERY_BYTES = 4 * 2 ** 20;
const WHILE_SPREADING_MS = 50;
const TIMEOUT_MS = 2000;
const RESPONSE_BYTES = 16;

export class ClusterSpace {
  /** The free space on this node's disk when it was last measured. */
  freeBytes: number = Infinity;
  readonly #parts: Parts;
  readonly #reports = new Map<string, Space | undefined>();
  /** Peers that we're still waiting for a response from. */
  readonly #asked = new Set<string>();
  #node: DatabaseNode | undefined;
  #voters: readonly string[] = [];
  #bytesSinceRefresh = 0;
  #cancelTimer = (): void => {};

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  start(node: DatabaseNode): void {
    this.#node = node;
    node.signal.addEventListener("abort", () => this.#cancelTimer());
    this.refresh();
  }

  /** Throws `SQLITE_FULL` if the transaction doesn't fit, in which case the leader must undo it. */
  admit(transaction: TransactionSize): void {
    // Small writes that don't grow the file are always admitted, because early checkpoints keep
    // them within the reserve.
    if (!transaction.isLarge && !transaction.grows) return;
    this.#bytesSinceRefresh += transaction.sizeBytes;
    if (this.#bytesSinceRefresh >= REFRESH_EVERY_BYTES) this.#refreshAfter(0);
    checkTransaction(transaction, this.#spacesBefore(transaction));
    if (transaction.isLarge) this.#deduct(transaction);
  }

  /** Builds the response to a peer's request for this node's free space. */
  respond(): Uint8Array {
    const { freeBytes, reserveBytes } = this.#measure();
    const response = Buffer.alloc(RESPONSE_BYTES);
    response.writeDoubleLE(freeBytes, 0);
    response.writeDoubleLE(reserveBytes, 8);
    return response;
  }

  refresh(): void {
    const node = this.#node;
    if (node === undefined || node.signal.aborted) return;
    // Wait until the large transaction has been sent, because the peers' responses wouldn't account
    // for it yet.
    if (this.#parts.isSpreading()) {
      this.#refreshAfter(WHILE_SPREADING_MS);
      return;
    }
    this.#refreshAfter(REFRESH_EVERY_MS);
    this.#bytesSinceRefresh = 0;
    this.#measure();
    const { role, configuration } = node.raft.currentStatus();
    this.#voters = configuration.voters;
    // Check `leadingTerm` as well as the role. After a long statement, the status shows no leader
    // until the worker sends its next update.
    if (role !== "leader" && node.machine.layer.leadingTerm === undefined) {
      this.#reports.clear();
      return;
    }
    for (const voter of this.#voters) {
      if (voter !== node.id && !this.#asked.has(voter)) void this.#ask(node, voter);
    }
  }

  /**
   * Subtracts a transaction's log and WAL copies from each peer's reported free space, because the
   * next transaction may run before the peers report again.
   */
  #deduct({ sizeBytes }: TransactionSize): void {
    for (const [peer, space] of this.#reports) {
      this.#reports.set(peer, space && { ...space, freeBytes: space.freeBytes - 2 * sizeBytes });
    }
  }

  #refreshAfter(waitMs: number): void {
    const { clock } = this.#parts;
    this.#cancelTimer();
    this.#cancelTimer = clock.schedule(clock.now() + waitMs, () => this.refresh());
  }

  async #ask(node: DatabaseNode, peer: string): Promise<void> {
    this.#asked.add(peer);
    const space = await askForSpace(node, peer);
    this.#asked.delete(peer);
    // Keep the previous report unless the peer has also gone silent in Raft. A peer whose
    // application thread is busy can't answer us, but it still stores every entry.
    if (space !== undefined || isSilent(node, peer)) this.#reports.set(peer, space);
  }

  #measure(): Space {
    const { freeBytes, reserveBytes } = spaceIn(this.#parts.directory);
    this.freeBytes = freeBytes;
    return { freeBytes: freeBytes - this.#parts.owedBytes(), reserveBytes };
  }

  #spacesBefore({ sizeBytes }: TransactionSize): VoterSpaces {
    const spaces = new Map(this.#voters.map((voter) => [voter, this.#reports.get(voter)]));
    const { freeBytes, reserveBytes } = this.#measure();
    // Add back one copy, because the transaction is already in the leader's WAL.
    const own = { freeBytes: freeBytes + sizeBytes, reserveBytes };
    return spaces.set(this.#node?.id ?? "the leader", own);
  }
}

function isSilent({ raft }: DatabaseNode, peer: string): boolean {
  const { peers } = raft.currentStatus();
  return peers.some(({ id, silentMs }) => id === peer && silentMs >= TIMEOUT_MS / 2);
}

/**
 * Asks a peer for its free space. Resolves to undefined if the peer doesn't respond or doesn't have
 * a database.
 */
export async function askForSpace(node: DatabaseNode, peer: string): Promise<Space | undefined> {
  const request = Uint8Array.of(callTypes.databaseSpace);
  const asked = node.raft.peerCalls.call(peer, request, { timeoutMs: TIMEOUT_MS });
  const response = await asked.catch(() => undefined);
  if (response?.length !== RESPONSE_BYTES) return undefined;
  const bytes = Buffer.from(response);
  return { freeBytes: bytes.readDoubleLE(0), reserveBytes: bytes.readDoubleLE(8) };
}
