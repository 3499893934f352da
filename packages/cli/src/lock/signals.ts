// Handles the signals of `quorate lock`. While the command waits, a signal ends it, but only after
// it has left the queue of the lock. While the program runs, signals are forwarded to the program.

import { constants } from "node:os";
import { setImmediate } from "node:timers/promises";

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
  readonly #interruption = new AbortController();
  readonly #received = new Set<Signal>();
  readonly #caught = new Set<Signal>();
  #forward: ((signal: Signal) => void) | undefined;
  /** The signal that has interrupted the wait, or has killed the program. */
  #ending: Signal | undefined;

  constructor() {
    this.#catch(endingSignals);
  }

  /** Aborted by a signal that arrives before the program starts. */
  get interrupted(): AbortSignal {
    return this.#interruption.signal;
  }

  /**
   * The signal by which this process must end. The signal that killed the program counts if this
   * process has received it too: a shell leaves a loop after Ctrl-C only if its command has died by
   * SIGINT.
   *
   * The value can change after the program has ended: Ctrl-C reaches both processes at once, and
   * Node may report the death of the program first.
   */
  get fatal(): Signal | undefined {
    const ending = this.#ending;
    return ending !== undefined && this.#received.has(ending) ? ending : undefined;
  }

  /** Throws if a signal has interrupted the command, even if Node has not reported it yet. */
  async throwIfInterrupted(): Promise<void> {
    // Node reports signals when its event loop polls. Between two immediates, it polls once.
    await setImmediate();
    await setImmediate();
    this.interrupted.throwIfAborted();
  }

  /** From now on, passes the ending signals and the `further` signals to `forward`. */
  forwardTo(forward: (signal: Signal) => void, further: readonly Signal[]): void {
    this.#forward = forward;
    this.#catch(further);
  }

  onProgramKilled(signal: Signal): void {
    this.#ending = signal;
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
    this.#ending ??= signal;
    this.#interruption.abort();
  };
}

/** Returns the signals that exist on this operating system. */
function existing(signals: readonly Signal[]): readonly Signal[] {
  return signals.filter((signal) => signal in constants.signals);
}
