// Handles the signals of `quorate lock`. While the command waits, a signal ends it, but only after
// it has left the queue of the lock. While the program runs, signals are forwarded to the program.

import { constants } from "node:os";

type Signal = NodeJS.Signals;

/**
 * The signals that end a process by default. The list omits the signals that concern only this
 * process: faults such as SIGSEGV, and failed writes (SIGPIPE and SIGXFSZ).
 */
export const endingSignals: readonly Signal[] = existing([
  "SIGHUP",
  "SIGINT",
  "SIGQUIT",
  "SIGTERM",
  "SIGUSR1",
  "SIGUSR2",
  "SIGALRM",
  "SIGVTALRM",
  "SIGPROF",
  "SIGABRT",
  "SIGXCPU",
  "SIGIO",
  "SIGPWR",
  "SIGSTKFLT",
]);
/** The signals that stop a process by default. */
export const stoppingSignals: readonly Signal[] = existing(["SIGTSTP", "SIGTTIN", "SIGTTOU"]);
/** The signals that have no effect on a running process without a handler. */
export const harmlessSignals: readonly Signal[] = existing(["SIGWINCH", "SIGURG", "SIGCONT"]);

/**
 * Catches signals until it is disposed of. Catching SIGUSR1 also keeps Node from opening its
 * debugger.
 */
export class SignalCatcher {
  /** The signal by which this process must end. */
  fatal: Signal | undefined;
  readonly #interruption = new AbortController();
  readonly #received = new Set<Signal>();
  readonly #caught = new Set<Signal>();
  #forward: ((signal: Signal) => void) | undefined;

  constructor() {
    this.#catch(endingSignals);
  }

  /** Aborted by a signal that arrives before the program starts. */
  get interrupted(): AbortSignal {
    return this.#interruption.signal;
  }

  /** From now on, passes the ending signals and the `further` signals to `forward`. */
  forwardTo(forward: (signal: Signal) => void, further: readonly Signal[]): void {
    this.#forward = forward;
    this.#catch(further);
  }

  /**
   * Makes the signal that killed the program fatal, if this process has received it too. A shell
   * leaves a loop after Ctrl-C only if its command has died by SIGINT.
   */
  onProgramKilled(signal: Signal): void {
    if (this.#received.has(signal)) this.fatal = signal;
  }

  [Symbol.dispose](): void {
    for (const signal of this.#caught) process.off(signal, this.#onSignal);
  }

  #catch(signals: readonly Signal[]): void {
    for (const signal of signals) {
      this.#caught.add(signal);
      process.on(signal, this.#onSignal);
    }
  }

  readonly #onSignal = (signal: Signal): void => {
    this.#received.add(signal);
    if (this.#forward !== undefined) {
      this.#forward(signal);
      return;
    }
    this.fatal ??= signal;
    this.#interruption.abort();
  };
}

/** Returns the signals that exist on this operating system. */
function existing(signals: readonly Signal[]): readonly Signal[] {
  return signals.filter((signal) => signal in constants.signals);
}
