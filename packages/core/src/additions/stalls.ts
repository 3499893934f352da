// Detects a server that has stopped applying or storing entries. This extension isn't part of the
// Raft thesis.
//
// Heartbeats don't depend on the disk or the state machine, so a stalled server looks healthy to
// its peers. We time the entries rather than the calls that they wait for, so that one measurement
// covers a stuck `apply`, a growing backlog, a slow snapshot or restore, and a stuck log read.

import type { ServerView } from "./server-view.ts";

/** A follower tells its leader about any lag of at least this many milliseconds. */
const REPORTED_LAG_MS = 1000;
/** The wait at which a server counts as stalled. By then, calls with the default timeout fail. */
export const STALL_MS = 5000;
/** A longer gap between turns probably means that the whole process was paused. */
const MAX_STEP_MS = 500;

/** What a stalled server is waiting for, and how long it has waited in milliseconds. */
export type Stall = { readonly cause: "disk" | "stateMachine"; readonly ms: number };

/** Measures how long this server's entries wait, leaving out any pauses of the whole process. */
export class StallTimer {
  /** The committed entry that's being timed, if the server hasn't caught up. */
  #index: number | undefined;
  #entryMs = 0;
  /** How long the previous timed entry waited, if the server hasn't caught up since. */
  #previousEntryMs = 0;
  #writeMs = 0;
  #updatedAt = 0;

  /** How long committed entries wait to be applied, or undefined if it's too short to matter. */
  get applyLagMs(): number | undefined {
    const ms = Math.max(this.#previousEntryMs, this.#entryMs);
    return ms < REPORTED_LAG_MS ? undefined : Math.round(ms);
  }

  /** Returns how long the current write has taken so far, or undefined if it isn't slow. */
  pendingWriteMs({ options }: ServerView): number | undefined {
    return this.#writeMs < options.timing.heartbeatMs ? undefined : Math.round(this.#writeMs);
  }

  get stall(): Stall | undefined {
    const ms = Math.round(Math.max(this.#writeMs, this.applyLagMs ?? 0));
    if (ms < STALL_MS) return undefined;
    // A stuck write also holds up the state machine, and may have started slightly later.
    return { cause: 2 * this.#writeMs > ms ? "disk" : "stateMachine", ms };
  }

  /** Called once per `ready()`. */
  update(server: ServerView): void {
    const { now, commitIndex, lastApplied, durability } = server;
    const maxStepMs = Math.max(MAX_STEP_MS, server.options.timing.heartbeatMs);
    const stepMs = Math.min(now - this.#updatedAt, maxStepMs);
    this.#updatedAt = now;
    this.#writeMs = Math.min(this.#writeMs + stepMs, now - (durability.waitingSince ?? now));

    if (this.#index !== undefined) this.#entryMs += stepMs;
    if (lastApplied < (this.#index ?? 0)) return;
    const isBehind = lastApplied < commitIndex;
    this.#previousEntryMs = isBehind ? this.#entryMs : 0;
    this.#index = isBehind ? commitIndex : undefined;
    this.#entryMs = 0;
  }
}
