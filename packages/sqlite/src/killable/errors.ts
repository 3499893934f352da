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
    message: `a read cannot run in a process that can be killed, because ${reason}`,
    hint:
      "let the node start processes and create files, and call only function, aggregate, exec " +
      "and loadExtension in setup",
  });
}

export function timedOut(timeoutMs: number, restarts: number): QuorateError {
  const cause =
    restarts === 0 ? "" : `; checkpoints or repairs have restarted it ${restarts} times`;
  return new QuorateError({
    code: "QUORATE_READ_TIMEOUT",
    message: `the read was stopped, because it has run for more than ${timeoutMs} ms${cause}`,
    hint: "look for an endless recursion or a missing index, or raise timeoutMs",
    retryable: restarts > 0,
    details: { timeoutMs },
  });
}

export function allBusy(processCount: number, timeoutMs: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_BUSY",
    message: `other reads have occupied all ${processCount} read processes for ${timeoutMs} ms`,
    hint: "retry the read, and give slow reads a lower timeoutMs",
  });
}

/**
 * Builds the error for a read whose process exited. `output` is the tail of the process's stderr.
 */
export function processEnded(status: string, output: string): QuorateError {
  const line = output.split("\n").find((each) => each.startsWith(EXCEEDED_PREFIX));
  if (line !== undefined) {
    return rejected(
      `the query was stopped, because it needs more than ${line.slice(EXCEEDED_PREFIX.length)}`,
      "read fewer rows, use an index, or run the query on a backup",
    );
  }
  return new QuorateError({
    code: "QUORATE_BUSY",
    message: `the process of the read has ended with ${status}`,
    hint: "check that this node has free memory and may start processes, and retry the read",
    cause: output === "" ? undefined : new Error(output),
  });
}
