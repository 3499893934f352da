// Applies a batch of committed commands, for nodes, wrappers and simulators. A state machine that breaks its contract is
// stopped here, with an error that names the commands.

import { isQuorateError, messageOf, QuorateError } from "./errors.ts";
import { checkArgument, is, port } from "./shape.ts";
import type { CommittedCommand, StateMachine } from "./state-machine.ts";

const machineShape = port("a state machine", "apply");
const batchShape = is("an array", Array.isArray);

/** Maximum number of commands of a batch that an error quotes. */
const MAX_QUOTED = 3;
/** Maximum number of bytes that are quoted of each command. */
const MAX_QUOTED_BYTES = 60;

const HINT =
  "every server applies this command, so every server of the cluster stops here, also after a restart: deploy a state machine to all servers that returns a result for this command, for example an error value";

/**
 * Applies the batch and returns its results, one for each command.
 *
 * @throws QuorateError Rethrows a `QuorateError` of the state machine. Throws `QUORATE_APPLY_FAILED` if it throws another
 * error, returns a promise, or returns too few or too many results. `details` has `firstIndex` and `lastIndex` of the batch;
 * `cause` is the exception of the state machine.
 */
export function applyBatch<Result>(
  machine: Pick<StateMachine<never, unknown, Result>, "apply">,
  batch: readonly CommittedCommand[],
): readonly Result[] {
  checkArgument(machineShape, "machine", machine);
  checkArgument(batchShape, "batch", batch);
  // Check the results at run time: state machines are also written in plain JavaScript.
  let results: unknown;
  try {
    results = machine.apply(batch);
  } catch (cause) {
    // The error has its own code and remedy. The error of a nested applyBatch also names the commands more precisely.
    if (isQuorateError(cause)) throw cause;
    throw applyFailed(batch, { problem: `threw: ${messageOf(cause)}`, cause });
  }
  if (results instanceof Promise) {
    // Handle the rejection: otherwise it would end the process before the error is reported.
    results.catch(() => undefined);
    const hint =
      "apply must be synchronous: return the results themselves, and do IO outside of the state machine";
    throw applyFailed(batch, { problem: "returned a promise", hint });
  }
  if (!Array.isArray(results) || results.length !== batch.length) {
    const returned = Array.isArray(results) ? `${results.length} results` : typeof results;
    const hint =
      "apply must return an array with one result for each command of the batch, undefined included";
    throw applyFailed(batch, {
      problem: `returned ${returned} for ${batch.length} commands`,
      hint,
    });
  }
  return results;
}

function applyFailed(
  batch: readonly CommittedCommand[],
  {
    problem,
    hint = HINT,
    cause,
  }: { readonly problem: string; readonly hint?: string; readonly cause?: unknown },
): QuorateError {
  const quoted = batch.slice(0, MAX_QUOTED).map(({ index, data }) => `${index} (${quote(data)})`);
  const more = batch.length > MAX_QUOTED ? ` and the ${batch.length - MAX_QUOTED} after them` : "";
  return new QuorateError({
    code: "QUORATE_APPLY_FAILED",
    message: `apply of the state machine ${problem}; the batch was ${batch.length === 1 ? "the command" : "the commands"} at index ${quoted.join(", ")}${more}`,
    hint,
    details: { firstIndex: batch[0]?.index, lastIndex: batch.at(-1)?.index },
    cause,
  });
}

/** Returns the first bytes of a command: as text if they are text, otherwise in hexadecimal. */
function quote(data: Uint8Array): string {
  const beginning = data.subarray(0, MAX_QUOTED_BYTES);
  const text = new TextDecoder().decode(beginning);
  // Cutting may split the last character, which is then decoded as U+FFFD. Other occurrences mean that the command is not
  // text.
  const isText = /^[^\p{Cc}\uFFFD]*\uFFFD?$/u.test(text);
  const shown = isText
    ? JSON.stringify(text.replace(/\uFFFD$/, ""))
    : `0x${hex(beginning.subarray(0, MAX_QUOTED_BYTES / 2))}`;
  const isWhole = isText
    ? data.byteLength <= MAX_QUOTED_BYTES
    : data.byteLength <= MAX_QUOTED_BYTES / 2;
  return isWhole ? shown : `${shown}… of ${data.byteLength} bytes`;
}

export function hex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}
