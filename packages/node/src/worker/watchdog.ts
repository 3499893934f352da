// Keeps the leadership away from a member whose application hangs. The worker's heartbeats continue
// during a hang, so no other member would replace a leader that runs no calls.

import type { Clock, Transport } from "@quorate/contracts";
import type { NodeWarning } from "../api.ts";
import type { RaftNode } from "../raft/raft-node.ts";
import { respondingVoters } from "../raft/status.ts";

type WatchdogParts = {
  readonly raft: Pick<
    RaftNode<never, unknown, unknown>,
    "activeMs" | "currentStatus" | "transferLeadership"
  >;
  readonly clock: Clock;
  readonly hangMs: number;
  readonly pingEveryMs: number;
  readonly sendPing: () => void;
  readonly onWarning: (warning: NodeWarning) => void;
};

export class Watchdog {
  isHanging = false;
  readonly #parts: WatchdogParts;
  /**
   * When the unanswered ping was sent, in `activeMs`. A pause of the whole process is not a hang.
   */
  #pingAtMs: number | undefined;
  #transfers = 0;
  #cancelTimer = (): void => {};

  constructor(parts: WatchdogParts) {
    this.#parts = parts;
    this.#tick();
  }

  onPong(): void {
    this.#pingAtMs = undefined;
    this.isHanging = false;
  }

  stop(): void {
    this.#cancelTimer();
  }

  #tick(): void {
    const { raft, clock, hangMs, pingEveryMs, sendPing, onWarning } = this.#parts;
    this.#cancelTimer = clock.schedule(clock.now() + pingEveryMs, () => this.#tick());
    if (this.#pingAtMs === undefined) {
      this.#pingAtMs = raft.activeMs();
      sendPing();
      return;
    }
    if (raft.activeMs() - this.#pingAtMs < hangMs) return;
    if (!this.isHanging) onWarning(hangWarning(raft.currentStatus().id, hangMs));
    this.isHanging = true;
    this.#transferLeadership();
  }

  #transferLeadership(): void {
    const { raft } = this.#parts;
    const status = raft.currentStatus();
    if (status.role !== "leader" || status.transferringTo !== undefined) return;
    // The most up-to-date voter may hang too, so each attempt has another target.
    const voters = respondingVoters(status, 0);
    const to = voters[this.#transfers % voters.length];
    if (to === undefined) return;
    this.#transfers += 1;
    // After a failure, the next tick tries again.
    raft.transferLeadership(to).catch(() => {});
  }
}

/**
 * Returns a transport that drops `timeoutNow` while the application hangs. Otherwise two such
 * members would pass leadership back and forth. Their own elections continue: a hanging member may
 * be the only one with the whole log, and it transfers leadership as soon as it has won.
 */
export function refusingTransfers(transport: Transport, isHanging: () => boolean): Transport {
  return {
    get maxMessageBytes() {
      return transport.maxMessageBytes;
    },
    discovery: transport.discovery,
    start: (receiver) =>
      transport.start({
        ...receiver,
        onMessage(message, sender) {
          if (message.type !== "timeoutNow" || !isHanging()) receiver.onMessage(message, sender);
        },
      }),
    setPeers: (peers) => transport.setPeers(peers),
    send: (message) => transport.send(message),
    close: () => transport.close(),
  };
}

function hangWarning(id: string, hangMs: number): NodeWarning {
  return {
    type: "nodeWarning",
    code: "QUORATE_LOOP_SLOW",
    detail: `the application of ${id} blocked its thread for ${hangMs} ms, so ${id} must not lead`,
    hint: "split the work that blocks the event loop, or raise the option worker.hangMs",
  };
}
