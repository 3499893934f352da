// Limits the memory of the inputs that a node keeps for watches and waiting queries.
//
// Limiting their number is not sufficient. A request of 250 kB can decode to 16 MiB of heap, so a
// single reader could exhaust the memory of the process.

import { QuorateError } from "@quorate/contracts";
import type { Call } from "@quorate/state";
import { heapBytesOf } from "@quorate/state/internal";

/** Smaller inputs do not count, so a client with large inputs cannot block the usual reads. */
const SMALL_BYTES = 2048;
const MAX_BYTES = 16 * 1024 * 1024;

/** The usage of each node. All ports of a node share one limit. */
const usages = new WeakMap<object, { sizeBytes: number }>();

/**
 * Counts the input of a call against the limit of `raft`, and returns the idempotent function that
 * releases it. Throws `QUORATE_BUSY` or `QUORATE_INPUT_INVALID/notPlainData`.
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

/** Runs a query, and counts its input until it has ended. Throws like `countInput`. */
export function countedQuery<Options, Result>(
  raft: { query(call: Call, options: Options): Promise<Result> },
  call: Call,
  options: Options,
): Promise<Result> {
  const release = countInput(raft, call);
  const querying = raft.query(call, options);
  return release === countNothing ? querying : querying.finally(release);
}

function countNothing(): void {}

function tooManyInputs(): QuorateError {
  return new QuorateError({
    code: "QUORATE_BUSY",
    message: `the inputs of watches and waiting queries fill ${MAX_BYTES} bytes`,
    hint: "use smaller inputs, end some watches, or ask another node",
  });
}
