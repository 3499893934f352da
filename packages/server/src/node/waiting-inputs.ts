// Limits the memory used by the inputs of watches and pending queries.
//
// Limiting the number of requests isn't enough, because a 250 kB request can decode to 16 MiB of
// heap. A single reader could then make the process run out of memory.

import { QuorateError } from "@quorate/contracts";
import type { Call } from "@quorate/state";
import { heapBytesOf } from "@quorate/state/internal";

/**
 * Inputs up to this size are exempt from the limit, so that a client sending large inputs can't
 * block ordinary reads.
 */
const SMALL_BYTES = 2048;
const MAX_BYTES = 16 * 1024 * 1024;

/** Memory usage is tracked per node, so all of a node's ports share the same limit. */
const usages = new WeakMap<object, { sizeBytes: number }>();

/**
 * Charges a call's input against the memory limit for `raft`, and returns an idempotent function
 * that releases it. Throws `QUORATE_BUSY` or `QUORATE_INPUT_INVALID/notPlainData`.
 */
export function countInput(raft: object, { path, input }: Call): () => void {
  let sizeBytes = path.length + heapBytesOf(input);
  if (sizeBytes <= SMALL_BYTES) return countNothing;
  const usage = usages.get(raft) ?? { sizeBytes: 0 };
  if (usage.sizeBytes >= MAX_BYTES) throw tooManyInputs();
  usages.set(raft, usage);
  usage.sizeBytes += sizeBytes;
  return () => {
    usage.sizeBytes -= sizeBytes;
    sizeBytes = 0;
  };
}

/**
 * Runs a query, charging its input against the memory limit until it finishes. Throws the same
 * errors as `countInput`.
 */
export function countedQuery<Result>(
  raft: object,
  call: Call,
  run: () => Promise<Result>,
): Promise<Result> {
  const release = countInput(raft, call);
  const querying = run();
  return release === countNothing ? querying : querying.finally(release);
}

function countNothing(): void {}

function tooManyInputs(): QuorateError {
  return new QuorateError({
    code: "QUORATE_BUSY",
    message:
      `the inputs of watches and pending queries have reached the memory limit of ${MAX_BYTES} ` +
      "bytes",
    hint: "use smaller inputs, close some watches, or try another node",
  });
}
