// The graceful part of `close()`, which lets you restart nodes one at a time without failing any
// calls. By the time it starts, the node is already rejecting new calls. It then:
//
// 1. If it's the leader, appends the proposals it has accepted and then transfers leadership.
// 2. Waits for its own pending calls to finish.
// 3. Waits until no follower is forwarding proposals to it (see last-call.ts).
// 4. Leaves the cluster, if the `voters` option is set.
//
// Any step can get stuck when other nodes are down, so they all share one deadline.

import type { Chore } from "../../loop/housekeeping.ts";
import type { Loop } from "../../loop/loop.ts";
import type { Leaving } from "../../members/announcements/announcement.ts";
import { whenFrozen } from "./frozen-clock.ts";
import type { LastCall } from "./last-call.ts";

type Host = {
  readonly lastCall: LastCall;
  readonly leave: (step: Leaving) => Promise<void>;
  /** Returns true if any of this node's own proposals are waiting to be appended to its log. */
  readonly hasQueuedProposals: () => boolean;
  readonly hasPendingCalls: () => boolean;
  readonly lastLedTerm: () => number | undefined;
  /** Called once, when the handover has finished or run out of time. */
  readonly onEnd: () => void;
};

export class Handover implements Chore {
  readonly #loop: Loop;
  readonly #host: Host;
  readonly #cancelTimers: (() => void)[] = [];
  #stage: "notStarted" | "running" | "ended" = "notStarted";
  /** The condition that the current step is waiting for, if it has to be polled on every turn. */
  #wait: { readonly isBusy: () => boolean; readonly resolve: () => void } | undefined;

  constructor(loop: Loop, host: Host) {
    this.#loop = loop;
    this.#host = host;
  }

  /**
   * Starts the handover and gives it `timeoutMs` to finish. If this is called more than once, the
   * earliest deadline wins.
   */
  run(timeoutMs: number): void {
    if (timeoutMs === 0) this.#end();
    if (this.#stage === "ended") return;
    const { clock } = this.#loop;
    const end = () => this.#end();
    if (timeoutMs < Infinity) this.#cancelTimers.push(clock.schedule(clock.now() + timeoutMs, end));
    if (this.#stage === "running") return;
    this.#stage = "running";
    this.#cancelTimers.push(whenFrozen(clock, end));
    void this.#runSteps().finally(end);
  }

  afterReady(): void {
    if (this.#wait?.isBusy() === false) this.#wait.resolve();
  }

  isIdle(): boolean {
    return this.#stage !== "running";
  }

  /** Cuts short a handover that's in progress, because the node or its transport has failed. */
  abandon(): void {
    if (this.#stage === "running") this.#end();
  }

  async #runSteps(): Promise<void> {
    const { leave, lastCall, hasQueuedProposals, hasPendingCalls } = this.#host;
    // A leader rejects proposals during a transfer, including any that are still in its queue.
    if (hasQueuedProposals()) await this.#waitWhile(hasQueuedProposals);
    await leave("drain");
    await this.#waitWhile(hasPendingCalls);
    if (this.#stage === "ended") return;
    if (this.#wasPreviousLeader) await lastCall.announce();
    await leave("cluster");
  }

  #waitWhile(isBusy: () => boolean): Promise<void> {
    return new Promise((resolve) => {
      this.#wait = { isBusy, resolve };
      this.afterReady();
    });
  }

  /**
   * True if this node was the leader in the previous term, or has just stepped down in this one.
   */
  get #wasPreviousLeader(): boolean {
    const { isLeader, term } = this.#loop.raft;
    const lastLedTerm = this.#host.lastLedTerm() ?? -Infinity;
    return !isLeader && lastLedTerm >= term - 1;
  }

  #end(): void {
    if (this.#stage === "ended") return;
    this.#stage = "ended";
    for (const cancel of this.#cancelTimers) cancel();
    this.#host.onEnd();
  }
}
