// Takes the write lock away from a transaction that's holding up other work, either because it's
// idle or because its process has died. Calls that are still waiting for the lock are dropped by
// the call layer.
//
// A transaction that isn't in anyone's way can stay idle indefinitely, just as it can with a plain
// SQLite file. Checkpoints, snapshots, leadership transfers and shutdown never wait for one.
//
// A process that's merely blocking its main thread counts as idle rather than dead, because its
// worker thread still answers heartbeats.

import type { Clock } from "@quorate/contracts";
import type { DatabaseNode } from "../calls/leader-link.ts";
import { ownerOfTicket } from "../engine/requests.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import type { Holder } from "../engine/write-lock.ts";
import { lostByOwnFault, transactionLost } from "../sql/errors.ts";
import { hasRestarted } from "./restart-check.ts";

type Parts = { readonly node: DatabaseNode; readonly engine: SqlEngine; readonly clock: Clock };

const CHECK_EVERY_MS = 100;
/**
 * A node is presumed dead if it hasn't responded for this long and a heartbeat response is overdue.
 */
const NO_CONTACT_MS = 1000;
/**
 * How late a response must be to count as overdue. The time since the last response isn't enough on
 * its own, because an idle leader rarely asks for one.
 */
const OVERDUE_MS = 400;

export class HolderWatch {
  readonly #parts: Parts;
  #cancelTimer: (() => void) | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Starts polling the lock holder, and keeps doing so until the lock is free. */
  start(): void {
    const { clock } = this.#parts;
    this.#cancelTimer ??= clock.schedule(clock.now() + CHECK_EVERY_MS, () => this.#check());
  }

  onDisconnected(peer: string): void {
    const { engine } = this.#parts;
    const holder = engine.lockHolder;
    if (holder === undefined || ownerOfTicket(holder.id).nodeId !== peer) return;
    this.#abort(holder, "its node was disconnected from the leader");
  }

  close(): void {
    this.#cancelTimer?.();
  }

  #check(): void {
    const { engine } = this.#parts;
    const holder = engine.lockHolder;
    this.#cancelTimer = undefined;
    if (holder === undefined) return;
    this.start();
    // Count checks rather than elapsed time. Otherwise the holder would look idle after its own
    // slow statement, or after a pause that left its next request unread.
    holder.idleMs += CHECK_EVERY_MS;
    if (!this.#isAnythingWaiting()) return;
    if (holder.idleMs <= holder.idleLimitMs) {
      this.#abortIfGone(holder);
      return;
    }
    const reason = `it was idle for ${holder.idleLimitMs} ms and was blocking other writes`;
    engine.abortTransaction(holder, () => lostByOwnFault(reason));
  }

  /**
   * Returns true if anything is waiting for the transaction to end. `blockedCalls` covers every
   * request that needs the write lock, such as a migration or a standby's fence request. A full
   * disk also counts, because the WAL can't shrink during a transaction.
   */
  #isAnythingWaiting(): boolean {
    const { machine, raft } = this.#parts.node;
    return machine.layer.blockedCalls > 0 || raft.currentStatus().isDiskLow;
  }

  #abortIfGone(holder: Holder): void {
    const { node } = this.#parts;
    const { nodeId } = ownerOfTicket(holder.id);
    const { role, peers } = node.raft.currentStatus();
    if (nodeId === node.id || role !== "leader") return;
    const peer = peers.find(({ id }) => id === nodeId);
    if (peer === undefined) {
      this.#abort(holder, "its node was removed from the cluster");
    } else if (peer.lastContactMs >= NO_CONTACT_MS && peer.silentMs >= OVERDUE_MS) {
      this.#abort(holder, "its node stopped responding while other writes were waiting");
    } else {
      void this.#abortIfRestarted(holder);
    }
  }

  async #abortIfRestarted(holder: Holder): Promise<void> {
    const isGone = await hasRestarted(this.#parts.node, ownerOfTicket(holder.id), NO_CONTACT_MS);
    if (isGone) this.#abort(holder, "its node restarted");
  }

  #abort(holder: Holder, reason: string): void {
    this.#parts.engine.abortTransaction(holder, () => transactionLost(reason));
  }
}
