// What `quorate lock` needs to control its program. own-group.ts implements it for a process
// without a terminal, and terminal-group.ts for a process with a terminal.

/** Delivers signals to a program and its children, and kills them if this process is killed. */
export type Guard = {
  /** True if the program must start in a session and a process group of its own. */
  readonly detached: boolean;
  /** The signals to forward in addition to `endingSignals`. */
  readonly furtherSignals: readonly NodeJS.Signals[];
  /** Begins to guard the program, once it has started. */
  watch(pid: number): void;
  /** Passes on a signal that this process has received. */
  forward(signal: NodeJS.Signals): void;
  /** Sends a signal to the program and its children. */
  signalAll(signal: "SIGTERM" | "SIGKILL"): void;
  /** Kills the remaining children of the program, which must not continue without the lock. */
  close(): Promise<{ readonly wasSuspendedTooLong: boolean }>;
};
