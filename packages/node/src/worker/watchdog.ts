// Keeps the leadership away from a member whose application hangs. The worker's heartbeats continue
// during a hang, so no other member would replace a leader that runs no calls.

import type { Clock, Transport } from "@quorate/contracts";
import type { NodeWarning } from "../api.ts";
import type { RaftNode } from "../raft/raft-node.ts";
import { respondingVoters } from "../raft/status.ts";
import { runningStatement, type SharedLongWork } from "./long-work.ts";

type WatchdogParts = {
  readonly raft: Pick<
    RaftNode<never, unknown, unknown>,
    "activeMs" | "currentStatus" | "transferLeadership"
  >;
  readonly clock: Clock;
  readonly hangMs: number;
  readonly longWork: SharedLongWork | undefined;
  readonly pingEveryMs: number;
  readonly sendPing: () => void;
  readonly onWarning: (warning: NodeWarning) => void;
};

/** The time since the unanswered ping, in `activeMs`. A pause of the whole process is no hang. */
type Silence = {
  /** The time of the latest tick, and the statement that was running then. */
  readonly atMs: number;
  readonly statement: number | undefined;
  /** The time in statements that lasted from one tick to the next. */
  readonly statementsMs: number;
  /** All other time. An endless loop of short statements counts here. */
  readonly otherMs: number;
};

export class Watchdog {
  isHanging = false;
  readonly #parts: WatchdogParts;
  #silence: Silence | undefined;
  #transfers = 0;
  #cancelTimer = (): void => {};

  constructor(parts: WatchdogParts) {
    this.#parts = parts;
    this.#tick();
  }

  onPong(): void {
    this.#silence = undefined;
    this.isHanging = false;
  }

  stop(): void {
    this.#cancelTimer();
  }

  #tick(): void {
    const { raft, clock, longWork, pingEveryMs, sendPing, onWarning } = this.#parts;
    this.#cancelTimer = clock.schedule(clock.now() + pingEveryMs, () => this.#tick());
    const now = { atMs: raft.activeMs(), statement: longWork && runningStatement(longWork) };
    if (this.#silence === undefined) {
      this.#silence = { ...now, statementsMs: 0, otherMs: 0 };
      sendPing();
      return;
    }
    this.#silence = extended(this.#silence, now);
    const warning = this.#warningAfter(this.#silence);
    if (warning === undefined) return;
    if (!this.isHanging) onWarning(warning);
    this.isHanging = true;
    this.#transferLeadership();
  }

  /** Returns undefined while the silence is within both limits. */
  #warningAfter({ statementsMs, otherMs }: Silence): NodeWarning | undefined {
    const { raft, hangMs, longWork } = this.#parts;
    if (otherMs >= hangMs) return hangWarning(raft.currentStatus().id, hangMs);
    if (longWork === undefined || statementsMs < longWork.hangMs) return undefined;
    return statementWarning(raft.currentStatus().id, longWork.hangMs);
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
    get isRemote() {
      return transport.isRemote;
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

function extended(silence: Silence, now: Pick<Silence, "atMs" | "statement">): Silence {
  const { statementsMs, otherMs } = silence;
  const passedMs = now.atMs - silence.atMs;
  const isSameStatement = now.statement !== undefined && now.statement === silence.statement;
  return isSameStatement
    ? { ...now, statementsMs: statementsMs + passedMs, otherMs }
    : { ...now, statementsMs, otherMs: otherMs + passedMs };
}

function statementWarning(id: string, hangMs: number): NodeWarning {
  return {
    type: "nodeWarning",
    code: "QUORATE_LOOP_SLOW",
    detail: `statements blocked the thread of ${id} for ${hangMs} ms, so ${id} must not lead`,
    hint: "split the statement or add an index, or raise the option statementHangMs",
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
