// The descriptors, the terminal and the exit of this process. `quorate lock` shares them with its
// caller and its program, and must leave them as flock(1) would.

import { closeSync, openSync } from "node:fs";
import { attempt } from "./descriptors.ts";

export type OwnProcess = {
  /** The descriptors above 2 that the caller has passed to this process. */
  readonly descriptors: readonly number[];
  /**
   * Closes the inherited descriptors. Otherwise the reader of a pipe would not see the end of its
   * input when the program closes the pipe.
   */
  closeDescriptors(): void;
  /** Returns true if this process has a controlling terminal. */
  hasTerminal(): boolean;
  /** After the command, ends this process by a signal instead of an exit code. */
  endBy(signal: NodeJS.Signals): void;
};

/** Ending by one of these signals would write a core dump of Node, so the exit code is used. */
const coreDumpSignals: readonly NodeJS.Signals[] = ["SIGQUIT", "SIGABRT", "SIGXCPU"];

export function ownProcess(descriptors: readonly number[]): OwnProcess & { beforeExit(): void } {
  // Node makes its output pipes non-blocking. The program shares these pipes, and its writes would
  // fail with EAGAIN.
  for (const stream of [process.stdout, process.stderr]) {
    // Node has no public function for this.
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
      // At its exit, Node resets the modes of open terminals. That would undo changes by the
      // program, or disturb a pager that reads its output. Closing the streams prevents the reset.
      for (const fd of [0, 1, 2]) attempt(() => closeSync(fd));
      if (fatal !== undefined && !coreDumpSignals.includes(fatal)) process.kill(process.pid, fatal);
    },
  };
}
