// Manages this process's file descriptors, terminal and exit status. `quorate lock` shares these
// with both its caller and the program it runs, so it has to leave them in the same state that
// flock(1) would.

import { closeSync, openSync } from "node:fs";
import { attempt } from "./descriptors.ts";

export type OwnProcess = {
  /** The file descriptors above 2 that were inherited from the caller. */
  readonly descriptors: readonly number[];
  /**
   * Closes our copies of the inherited descriptors. Otherwise a process reading from one of the
   * pipes wouldn't see EOF when the program closes its end.
   */
  closeDescriptors(): void;
  /** Returns true if this process has a controlling terminal. */
  hasTerminal(): boolean;
  /**
   * Arranges for this process to terminate with a signal, rather than an exit code, once the
   * command finishes.
   */
  endBy(signal: NodeJS.Signals): void;
};

/**
 * Re-raising these signals would make Node.js dump core, so we report them through the exit code
 * instead.
 */
const coreDumpSignals: readonly NodeJS.Signals[] = ["SIGQUIT", "SIGABRT", "SIGXCPU"];

export function ownProcess(descriptors: readonly number[]): OwnProcess & { beforeExit(): void } {
  // Node.js makes its output pipes non-blocking. Switch them back, because the program shares these
  // pipes and its writes could otherwise fail with EAGAIN.
  for (const stream of [process.stdout, process.stderr]) {
    // Node.js doesn't have a public API for this, so use the internal handle.
    const { _handle: handle } = stream as { _handle?: { setBlocking?(isOn: boolean): void } };
    handle?.setBlocking?.(true);
  }
  let fatal: NodeJS.Signals | undefined;
  return {
    descriptors,
    closeDescriptors: () => descriptors.forEach((fd) => attempt(() => closeSync(fd))),
    hasTerminal() {
      const terminal = attempt(() => openSync("/dev/tty", "r"));
      if (terminal !== undefined) closeSync(terminal);
      return terminal !== undefined;
    },
    endBy(signal) {
      fatal = signal;
    },
    beforeExit() {
      // Node.js resets the mode of any open terminal on exit, which would undo changes the program
      // made or disrupt a pager that's reading its output. Close the standard streams first to
      // prevent that.
      for (const fd of [0, 1, 2]) attempt(() => closeSync(fd));
      if (fatal !== undefined && !coreDumpSignals.includes(fatal)) process.kill(process.pid, fatal);
    },
  };
}
