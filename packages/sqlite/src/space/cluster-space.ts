// Tracks the free space of this node, and on the leader that of the other voters. admission.ts
// must decide at once, so the leader asks in advance.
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
  /** Returns the bytes that the next checkpoint will write. */
  readonly owedBytes: () => number;
  /** Returns true while the parts of a large transaction are being sent. */
  readonly isSpreading: () => boolean;
};

const REFRESH_EVERY_MS = 1000;
/** A bulk load could use up the reserve within that time. */
const REFRESH_EVERY_BYTES = 4 * 2 ** 20;
const WHILE_SPREADING_MS = 50;
const TIMEOUT_MS = 2000;
const RESPONSE_BYTES = 16;

export class ClusterSpace {
  /** The free bytes of this node's disk at the last measurement. */
  freeBytes: number = Infinity;
  readonly #parts: Parts;
  readonly #reports = new Map<string, Space | undefined>();
  /** The peers whose response is outstanding. */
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

  /** Throws `SQLITE_FULL` if the leader must take this transaction back. */
  admit(transaction: TransactionSize): void {
    // Early checkpoints keep such writes within the reserve.
    if (!transaction.isLarge && !transaction.grows) return;
    this.#bytesSinceRefresh += transaction.sizeBytes;
    if (this.#bytesSinceRefresh >= REFRESH_EVERY_BYTES) this.#refreshAfter(0);
    checkTransaction(transaction, this.#spacesBefore(transaction));
    if (transaction.isLarge) this.#deduct(transaction);
  }

  /** Returns this node's response. */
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
    // A response would not include the large transaction that is on its way.
    if (this.#parts.isSpreading()) {
      this.#refreshAfter(WHILE_SPREADING_MS);
      return;
    }
    this.#refreshAfter(REFRESH_EVERY_MS);
    this.#bytesSinceRefresh = 0;
    this.#measure();
    const { role, configuration } = node.raft.currentStatus();
    this.#voters = configuration.voters;
    // After a long statement, the status names no leader until the next report of the worker.
    if (role !== "leader" && node.machine.layer.leadingTerm === undefined) {
      this.#reports.clear();
      return;
    }
    for (const voter of this.#voters) {
      if (voter !== node.id && !this.#asked.has(voter)) void this.#ask(node, voter);
    }
  }

  /** The next transaction may run before the peers report the copies in their log and WAL. */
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
    // A peer whose application is busy still stores every entry, so its last response stays valid.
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
    // The leader's WAL has its copy already.
    const own = { freeBytes: freeBytes + sizeBytes, reserveBytes };
    return spaces.set(this.#node?.id ?? "the leader", own);
  }
}

function isSilent({ raft }: DatabaseNode, peer: string): boolean {
  const { peers } = raft.currentStatus();
  return peers.some(({ id, silentMs }) => id === peer && silentMs >= TIMEOUT_MS / 2);
}

/** Resolves with undefined if the peer does not respond, or has no database. */
export async function askForSpace(node: DatabaseNode, peer: string): Promise<Space | undefined> {
  const request = Uint8Array.of(callTypes.databaseSpace);
  const asked = node.raft.peerCalls.call(peer, request, { timeoutMs: TIMEOUT_MS });
  const response = await asked.catch(() => undefined);
  if (response?.length !== RESPONSE_BYTES) return undefined;
  const bytes = Buffer.from(response);
  return { freeBytes: bytes.readDoubleLE(0), reserveBytes: bytes.readDoubleLE(8) };
}
