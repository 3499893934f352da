// The parts of this process that `quorate lock` shares with its caller and its program.

import { closeSync, openSync } from "node:fs";
import { attempt } from "./descriptors.ts";

export type OwnProcess = {
  /** The descriptors above 2 that the caller has passed to this process. */
  readonly descriptors: readonly number[];
  /** Closes them. The reader of a pipe then sees its end when the program closes it. */
  closeDescriptors(): void;
  /** Returns true if this process has a controlling terminal. */
  hasTerminal(): boolean;
  /** Makes the process end by a signal after the command, and not with an exit code. */
  endBy(signal: NodeJS.Signals): void;
};

/** These would write a core dump of Node. Their exit code is sufficient. */
const dumping: readonly NodeJS.Signals[] = ["SIGQUIT", "SIGABRT", "SIGXCPU"];

export function ownProcess(descriptors: readonly number[]): OwnProcess & { beforeExit(): void } {
  // Node makes its pipes non-blocking. Other processes share them, and would fail with EAGAIN.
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
      // At its exit, Node resets the modes of open terminals. That would undo the work of the
      // program, or disturb a pager that reads its output.
      for (const fd of [0, 1, 2]) attempt(() => closeSync(fd));
      if (fatal !== undefined && !dumping.includes(fatal)) process.kill(process.pid, fatal);
    },
  };
}
