// Takes the write lock from a transaction whose process is gone. Otherwise all writes would wait
// for the idle limit of that transaction. The call layer drops the calls that wait for the lock.
//
// A process that only blocks its thread keeps the lock until that limit, because a callback may
// compute between its statements. Its worker still responds to heartbeats.

import type { Clock } from "@quorate/contracts";
import { callTypes } from "../call-types.ts";
import type { DatabaseNode } from "../calls/leader-link.ts";
import { ownerOfTicket } from "../engine/requests.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import type { Holder } from "../engine/write-lock.ts";

type Parts = { readonly node: DatabaseNode; readonly engine: SqlEngine; readonly clock: Clock };

const CHECK_EVERY_MS = 100;
/** A node is gone if its last response is this old, and a heartbeat is overdue. */
const NO_CONTACT_MS = 1000;
/** The age of the last response alone proves nothing: an idle leader requests few responses. */
const OVERDUE_MS = 400;

export class HolderWatch {
  readonly #parts: Parts;
  #cancelTimer: (() => void) | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Checks the holders until the lock is free. */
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
    // A silent node may return, so its transaction continues while it delays no other write.
    if (nodeId === node.id || node.machine.layer.blockedCalls === 0) return;
    const { role, peers } = node.raft.currentStatus();
    if (role !== "leader") return;
    const peer = peers.find(({ id }) => id === nodeId);
    if (peer === undefined) {
      engine.abortTransaction(holder, "its node was removed from the cluster");
    } else if (peer.lastContactMs >= NO_CONTACT_MS && peer.silentMs >= OVERDUE_MS) {
      engine.abortTransaction(holder, "its node did not respond while other writes waited");
    } else {
      void this.#abortIfRestarted(holder);
    }
  }

  /** After a quick restart, another process responds to the heartbeats. */
  async #abortIfRestarted(holder: Holder): Promise<void> {
    const { node, engine } = this.#parts;
    const { nodeId, runId } = ownerOfTicket(holder.id);
    const request = Uint8Array.of(callTypes.databaseRunId);
    const asking = node.raft.peerCalls.call(nodeId, request, { timeoutMs: NO_CONTACT_MS });
    const response = await asking.catch(() => undefined);
    if (response === undefined || new TextDecoder().decode(response) === runId) return;
    engine.abortTransaction(holder, "its node has restarted");
  }
}
