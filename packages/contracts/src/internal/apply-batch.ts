// Applies a batch of committed commands, for nodes, wrappers and simulators. A state machine that breaks its contract is
// stopped here, with an error that names the commands.

import type { DurableStateMachine } from "../durable-state-machine.ts";
import { isQuorateError, messageOf, QuorateError } from "../errors.ts";
import { checkArgument, is, port } from "./shape.ts";
import type { CommittedCommand, StateMachine } from "../state-machine.ts";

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
  const results = callApply(machine, batch);
  if (results instanceof Promise) {
    // Handle the rejection: otherwise it would end the process before the error is reported.
    results.catch(() => undefined);
    const hint =
      "apply must be synchronous: return the results themselves, and do IO outside of the state machine";
    throw applyFailed(batch, { problem: "returned a promise", hint });
  }
  return checkResults(results, batch);
}

/**
 * Like {@link applyBatch}, for a machine that may apply asynchronously. Returns a promise only if
 * the machine does, and that promise rejects with the same errors.
 */
export function startBatch<Result>(
  machine: Pick<DurableStateMachine<never, unknown, Result>, "apply">,
  batch: readonly CommittedCommand[],
): readonly Result[] | Promise<readonly Result[]> {
  const results = callApply(machine, batch);
  if (!isThenable(results)) return checkResults(results, batch);
  return Promise.resolve(results).then(
    (settled) => checkResults(settled, batch),
    (cause: unknown) => Promise.reject(applyThrew(cause, batch)),
  );
}

function callApply<Results>(
  machine: { apply(batch: readonly CommittedCommand[]): Results },
  batch: readonly CommittedCommand[],
): Results {
  checkArgument(machineShape, "machine", machine);
  checkArgument(batchShape, "batch", batch);
  try {
    return machine.apply(batch);
  } catch (cause) {
    throw applyThrew(cause, batch);
  }
}

/** Promises of another realm or library are no instances of `Promise`. */
function isThenable<Value>(value: Value | Promise<Value>): value is Promise<Value> {
  return typeof value === "object" && value !== null && "then" in value;
}

/**
 * A `QuorateError` has its own code and remedy, or comes from a nested call with fewer commands.
 */
function applyThrew(cause: unknown, batch: readonly CommittedCommand[]): unknown {
  if (isQuorateError(cause)) return cause;
  return applyFailed(batch, { problem: `threw: ${messageOf(cause)}`, cause });
}

/** Checks the results at run time: state machines are also written in plain JavaScript. */
function checkResults<Result>(
  results: readonly Result[],
  batch: readonly CommittedCommand[],
): readonly Result[] {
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
