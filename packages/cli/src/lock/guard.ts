// The interface that `quorate lock` uses to control the program it runs. It's implemented by
// terminal-group.ts when there's a controlling terminal, and by own-group.ts when there isn't.

/**
 * Delivers signals to a program and its children, and makes sure they're killed if this process
 * dies.
 */
export type Guard = {
  /** True if the program must be started in its own session and process group. */
  readonly detached: boolean;
  /** Signals to forward in addition to `terminatingSignals`. */
  readonly furtherSignals: readonly NodeJS.Signals[];
  /** Starts guarding the program. Call this once the program has been spawned. */
  watch(pid: number): void;
  /** Forwards a signal that this process received to the program. */
  forward(signal: NodeJS.Signals): void;
  /** Sends a signal to the program and all its children. */
  signalAll(signal: "SIGTERM" | "SIGKILL"): void;
  /**
   * Kills any children the program left behind, so that they can't keep running without the lock.
   */
  close(): Promise<{ readonly wasSuspendedTooLong: boolean }>;
};
