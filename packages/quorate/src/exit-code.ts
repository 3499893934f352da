// Makes the process exit with a non-zero code after a node fails. A failed node doesn't keep the
// event loop alive, so the process would otherwise exit with code 0, and a supervisor policy such
// as `Restart=on-failure` wouldn't restart it.

import type { StateNode } from "@quorate/node";
import type { State } from "@quorate/state";

/**
 * Sets the exit code to 1 if the event loop empties after `node` has failed. Closing the node
 * doesn't count as handling the failure, because `await using` and `finally` blocks close it
 * regardless.
 */
export function setExitCodeOnFailure<S extends State>(node: StateNode<S>): void {
  // If an earlier node failed, this one replaces it, so the process should no longer exit with an
  // error.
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
