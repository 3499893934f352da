// A failed node keeps no process alive. If that process then ended with the exit code 0, a
// supervisor with a policy such as `Restart=on-failure` would never restart it.

import type { StateNode } from "@quorate/node";
import type { State } from "@quorate/state";

/** Sets the exit code 1 if the process runs out of work while `node` is failed and not closed. */
export function setExitCodeOnFailure<S extends State>(node: StateNode<S>): void {
  const hasFailed = (): boolean => node.raft.currentStatus().state === "failed";
  const setExitCode = (): void => {
    if (hasFailed()) process.exitCode ??= 1;
  };
  const onEnd = (): void => {
    if (hasFailed()) process.once("beforeExit", setExitCode);
  };
  if (node.signal.aborted) onEnd();
  node.signal.addEventListener("abort", onEnd);
  // A program that closes the node has handled the failure, and may start another node.
  node.afterClose(async () => void process.off("beforeExit", setExitCode));
}
