// Signal handling for `quorate lock`. If a signal arrives while we're waiting for the lock, we
// leave the lock's queue and then exit. Once the program is running, signals are forwarded to it
// instead.

import { constants } from "node:os";
import { setImmediate } from "node:timers/promises";

type Signal = NodeJS.Signals;

/**
 * Signals that terminate a process by default. This leaves out the ones that only concern this
 * process, namely faults such as SIGSEGV and write failures (SIGPIPE and SIGXFSZ).
 */
export const terminatingSignals: readonly Signal[] = existing([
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
/** Signals that suspend a process by default. */
export const stoppingSignals: readonly Signal[] = existing(["SIGTSTP", "SIGTTIN", "SIGTTOU"]);
/** Signals that don't affect a running process unless it installs a handler. */
export const harmlessSignals: readonly Signal[] = existing(["SIGWINCH", "SIGURG", "SIGCONT"]);

/**
 * Catches signals until it's disposed. As a side effect, catching SIGUSR1 stops Node.js from
 * starting its debugger.
 */
export class SignalCatcher {
  readonly #interruption = new AbortController();
  readonly #received = new Set<Signal>();
  readonly #caught = new Set<Signal>();
  #forward: ((signal: Signal) => void) | undefined;
  /** The signal that interrupted the wait for the lock or killed the program. */
  #ending: Signal | undefined;

  constructor() {
    this.#catch(terminatingSignals);
  }

  /** Aborts if a signal arrives before the program has started. */
  get interrupted(): AbortSignal {
    return this.#interruption.signal;
  }

  /**
   * The signal that this process should terminate with, if any. If a signal killed the program and
   * we received it too, we need to die the same way, because a shell only breaks out of a loop on
   * Ctrl-C if its command was killed by SIGINT.
   *
   * This can change after the program exits, since Ctrl-C reaches both processes at once and
   * Node.js may report the program's exit first.
   */
  get fatal(): Signal | undefined {
    const ending = this.#ending;
    return ending !== undefined && this.#received.has(ending) ? ending : undefined;
  }

  /**
   * Throws if a signal has interrupted the command, including one that Node.js hasn't delivered
   * yet.
   */
  async throwIfInterrupted(): Promise<void> {
    // Node.js delivers signals during the event loop's poll phase. Waiting for two immediates
    // guarantees that one poll has run.
    await setImmediate();
    await setImmediate();
    this.interrupted.throwIfAborted();
  }

  /** Starts passing `terminatingSignals` and the `further` signals to `forward`. */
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

/** Filters out signals that don't exist on this operating system. */
function existing(signals: readonly Signal[]): readonly Signal[] {
  return signals.filter((signal) => signal in constants.signals);
}
