// Decides when an active application has hung and its process must be killed. The node runs on its
// own threads and keeps answering heartbeats, so no standby would take over otherwise. Each active
// thread is watched by its own supervisor, whether that's the node's host or a guest.
//
// 1. A thread is stalled while it runs neither its event loop nor any SQL.
// 2. A stall becomes a hang when it reaches the limit. Startup gets longer, because loading a large
//    application is synchronous.
// 3. A worker thread can only hang if it's a server. Other workers are expected to block.
// 4. A process that isn't a server is spared while another application depends on its node, because
//    it's probably a one-off command that happened to start first.
// 5. Nothing is killed while a debugger is attached.

import type { Clock } from "@quorate/contracts";
import type { Pulse } from "./pulse.ts";

export type HangWatchParts = {
  readonly clock: Clock;
  readonly limitMs: number;
  readonly isMainThread: boolean;
  readonly readPulse: () => Pulse;
  /** Returns true if this process hosts the node for an application in another process. */
  readonly hostsOtherApplication: () => boolean;
  readonly isDebuggerAttached: () => Promise<boolean>;
  readonly warn: (line: string) => void;
  /** Logs `line` and kills the process. It's called at most once. */
  readonly kill: (line: string) => void;
};

const CHECK_EVERY_MS = 250;
const STARTUP_FACTOR = 10;

export class HangWatch {
  readonly #parts: HangWatchParts;
  #lastBeats: number | undefined;
  #stalledMs = 0;
  #hasWarned = false;
  #isStopped = false;

  constructor(parts: HangWatchParts) {
    this.#parts = parts;
    this.#scheduleCheck();
  }

  /**
   * Call this when the process starts exiting, because waiting for the node to stop would otherwise
   * look like a hang.
   */
  stop(): void {
    this.#isStopped = true;
  }

  #scheduleCheck(): void {
    const { clock } = this.#parts;
    clock.schedule(clock.now() + CHECK_EVERY_MS, () => void this.#check());
  }

  async #check(): Promise<void> {
    if (this.#isStopped) return;
    const pulse = this.#parts.readPulse();
    // Count checks rather than elapsed time. If the whole process was paused, by SIGSTOP or a
    // suspended VM, the application hasn't had a chance to run either.
    this.#stalledMs = this.#isStalled(pulse) ? this.#stalledMs + CHECK_EVERY_MS : 0;
    this.#lastBeats = pulse.beats;
    if (this.#hasHung(pulse)) await this.#onHang(pulse);
    this.#scheduleCheck();
  }

  /** Rule 1. */
  #isStalled({ beats, isInSql }: Pulse): boolean {
    return beats === this.#lastBeats && !isInSql;
  }

  /** Rules 2 and 3. */
  #hasHung({ isStarting, isServer }: Pulse): boolean {
    const { limitMs, isMainThread } = this.#parts;
    if (!isMainThread && !isServer) return false;
    return this.#stalledMs >= (isStarting ? limitMs * STARTUP_FACTOR : limitMs);
  }

  /** Rules 4 and 5. */
  async #onHang(pulse: Pulse): Promise<void> {
    const { hostsOtherApplication, isDebuggerAttached, readPulse, warn, kill } = this.#parts;
    if (!pulse.isServer && hostsOtherApplication()) {
      if (!this.#hasWarned) warn(describeSpared(this.#stalledMs));
      this.#hasWarned = true;
      return;
    }
    if (await isDebuggerAttached()) {
      this.#stalledMs = 0;
      return;
    }
    // The application may have recovered or started exiting while we looked for a debugger.
    if (this.#isStopped || !this.#isStalled(readPulse())) return;
    this.stop();
    kill(describeKill(this.#stalledMs, pulse));
  }
}

function describeKill(stalledMs: number, { isStarting }: Pulse): string {
  const phase = isStarting ? ` during startup, which gets ${STARTUP_FACTOR} times the limit` : "";
  return (
    "quorate: killing this process so that it can be replaced, because its event loop has been " +
    `blocked outside SQL for ${stalledMs} ms${phase}. Hint: look for an endless loop or a slow ` +
    "synchronous call. If the delay is expected, raise QUORATE_STANDBY_HANG_MS"
  );
}

function describeSpared(stalledMs: number): string {
  return (
    `quorate: this process's event loop has been blocked outside SQL for ${stalledMs} ms, which ` +
    "is more than QUORATE_STANDBY_HANG_MS allows. It won't be killed while another process is " +
    "using its node"
  );
}
