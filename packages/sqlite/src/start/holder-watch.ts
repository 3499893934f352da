// Releases the write lock when the process that owns the open transaction has died. Otherwise all
// writes would be blocked until the transaction's idle timeout expired. Calls that are still
// waiting for the lock are dropped by the call layer.
//
// A process that's merely blocking its main thread keeps the lock until the timeout, because a
// transaction callback may legitimately do heavy computation between statements. It doesn't look
// dead because its worker thread still answers heartbeats.

import type { Clock } from "@quorate/contracts";
import type { DatabaseNode } from "../calls/leader-link.ts";
import { ownerOfTicket } from "../engine/requests.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import type { Holder } from "../engine/write-lock.ts";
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
    engine.abortTransaction(holder, "its node was disconnected from the leader");
  }

  close(): void {
    this.#cancelTimer?.();
  }

  #check(): void {
    const { node, engine } = this.#parts;
    const holder = engine.lockHolder;
    this.#cancelTimer = undefined;
    if (holder === undefined) return;
    this.start();
    const { nodeId } = ownerOfTicket(holder.id);
    // An unresponsive node may still come back, so leave its transaction alone as long as it isn't
    // blocking other writes.
    if (nodeId === node.id || node.machine.layer.blockedCalls === 0) return;
    const { role, peers } = node.raft.currentStatus();
    if (role !== "leader") return;
    const peer = peers.find(({ id }) => id === nodeId);
    if (peer === undefined) {
      engine.abortTransaction(holder, "its node was removed from the cluster");
    } else if (peer.lastContactMs >= NO_CONTACT_MS && peer.silentMs >= OVERDUE_MS) {
      engine.abortTransaction(
        holder,
        "its node stopped responding while other writes were waiting",
      );
    } else {
      void this.#abortIfRestarted(holder);
    }
  }

  async #abortIfRestarted(holder: Holder): Promise<void> {
    const { node, engine } = this.#parts;
    const isGone = await hasRestarted(node, ownerOfTicket(holder.id), NO_CONTACT_MS);
    if (isGone) engine.abortTransaction(holder, "its node restarted");
  }
}
