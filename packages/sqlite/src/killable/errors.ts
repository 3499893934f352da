// Errors for reads that run in a child process.

import { QuorateError } from "@quorate/contracts";
import { rejected } from "../sql/errors.ts";
import { EXCEEDED_PREFIX } from "./protocol.ts";

/**
 * This error is never returned to a caller. It's reported as an incident, and the read falls back
 * to running on the node's thread.
 */
export function noProcess(reason: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_WORKER_FAILED",
    reason: "notStarted",
    message: `can't run the read in a killable child process, because ${reason}`,
    hint:
      "allow the node to spawn processes and create files, and only call `function`, " +
      "`aggregate`, `exec` and `loadExtension` in `setup`",
  });
}

export function timedOut(timeoutMs: number, restarts: number): QuorateError {
  const times = restarts === 1 ? "once" : `${restarts} times`;
  const cause = restarts === 0 ? "" : `; checkpoints or repairs restarted it ${times}`;
  return new QuorateError({
    code: "QUORATE_READ_TIMEOUT",
    message: `the read was stopped because it ran for more than ${timeoutMs} ms${cause}`,
    hint: "check for infinite recursion or a missing index, or increase `timeoutMs`",
    retryable: restarts > 0,
    details: { timeoutMs },
  });
}

export function allBusy(processCount: number, timeoutMs: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_BUSY",
    message: `all ${processCount} read processes were busy with other reads for ${timeoutMs} ms`,
    hint: "retry the read, and set a lower `timeoutMs` on slow reads",
  });
}

/**
 * Builds the error for a read whose process exited. `output` is the tail of the process's stderr.
 */
export function processEnded(status: string, output: string): QuorateError {
  const line = output.split("\n").find((each) => each.startsWith(EXCEEDED_PREFIX));
  if (line !== undefined) {
    return rejected(
      `the query was stopped because it needed more than ${line.slice(EXCEEDED_PREFIX.length)}`,
      "read fewer rows, use an index, or run the query on a backup",
    );
  }
  return new QuorateError({
    code: "QUORATE_BUSY",
    message: `the read process exited with ${status}`,
    hint:
      "check that this node has enough free memory and is allowed to spawn processes, then " +
      "retry the read",
    cause: output === "" ? undefined : new Error(output),
  });
}
