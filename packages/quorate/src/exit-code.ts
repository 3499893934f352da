// A failed node keeps no process alive. If that process then ended with the exit code 0, a
// supervisor with a policy such as `Restart=on-failure` would never restart it.

import type { StateNode } from "@quorate/node";
import type { State } from "@quorate/state";

/**
 * Sets the exit code 1 if the process runs out of work after `node` has failed. Closing the node
 * does not handle the failure, because `await using` and `finally` close every node.
 */
export function setExitCodeOnFailure<S extends State>(node: StateNode<S>): void {
  // This node replaces a node that has failed, if there is one.
  process.off("beforeExit", setExitCode);
  const onEnd = (): void => {
    if (node.raft.currentStatus().state !== "failed") return;
    process.off("beforeExit", setExitCode).once("beforeExit", setExitCode);
  };
  if (node.signal.aborted) onEnd();
  node.signal.addEventListener("abort", onEnd);
}

function setExitCode(): void {
  process.exitCode ??= 1;
}
