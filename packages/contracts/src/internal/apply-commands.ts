// Passes committed commands to the application's state machine and validates the results. If the
// state machine violates its contract, the error identifies the commands involved.

import { isQuorateError, messageOf, QuorateError } from "../errors.ts";
import type { CommittedCommand, StateMachine } from "../state-machine.ts";
import { inEmptyContext } from "./empty-context.ts";

/** The maximum number of commands to quote in an error message. */
const MAX_QUOTED = 3;
/** The maximum number of bytes to quote from each command in an error message. */
const MAX_QUOTED_BYTES = 60;

const HINT =
  "if this command comes from a newer release, run that release on this node. To roll back, " +
  "stop proposing it, then await `ready()` and `takeSnapshot()` on every node. Don't skip it or " +
  "return an error, because that would lose the write. If no release can apply it, every node " +
  "will stop here, even after a restart; fix the state machine so that it returns a result for " +
  "this command, and deploy it to all nodes";

/**
 * Errors that `apply` could get from calling a node. Their default hints suggest retrying, which
 * would be misleading when the node is about to stop.
 */
const CALL_ERRORS = new Set([
  "QUORATE_ABORTED",
  "QUORATE_BUSY",
  "QUORATE_CHANGE_REJECTED",
  "QUORATE_MEMBER_BEHIND",
  "QUORATE_NO_LEADER",
  "QUORATE_NOT_LEADER",
  "QUORATE_PROPOSAL_DROPPED",
  "QUORATE_PROPOSAL_TIMEOUT",
  "QUORATE_READ_TIMEOUT",
  "QUORATE_STALE_TOO_OLD",
  "QUORATE_TRANSFER_ABORTED",
  "QUORATE_TRANSFER_REJECTED",
]);

const CALL_HINT =
  "`apply()` must not await a call to a node, because that call may be waiting for `apply()` " +
  "and can have a different result on each node. Make the call after `propose()` resolves " +
  "instead, and deploy the fix to all nodes";

/**
 * Applies the commands and returns one result per command. Only returns a promise if the state
 * machine does, in which case errors are reported as rejections.
 *
 * @throws QuorateError `QUORATE_APPLY_FAILED` if the state machine throws or returns the wrong
 *   number of results. `details` contains the commands' `firstIndex` and `lastIndex`. A
 *   `QuorateError` thrown by the state machine is rethrown as is, unless it came from a call to a
 *   node.
 */
export function applyCommands<Result>(
  machine: Pick<StateMachine<never, unknown, Result>, "apply">,
  commands: readonly CommittedCommand[],
): readonly Result[] | Promise<readonly Result[]> {
  const results = callApply(machine, commands);
  if (!isThenable(results)) return checkResults(results, commands);
  return Promise.resolve(results).then(
    (settled) => checkResults(settled, commands),
    (cause: unknown) => Promise.reject(applyThrew(cause, commands)),
  );
}

function callApply<Results>(
  machine: { apply(commands: readonly CommittedCommand[]): Results },
  commands: readonly CommittedCommand[],
): Results {
  try {
    return inEmptyContext(() => machine.apply(commands));
  } catch (cause) {
    throw applyThrew(cause, commands);
  }
}

/**
 * Checks for `then` because `instanceof Promise` would miss promises from other realms and
 * libraries.
 */
function isThenable<Value>(value: Value | Promise<Value>): value is Promise<Value> {
  return typeof value === "object" && value !== null && "then" in value;
}

/**
 * Chooses the error to report when `apply` throws. A `QuorateError` is normally passed through,
 * because it either has its own code and hint or comes from a nested call that identifies the
 * failing command more precisely.
 */
function applyThrew(cause: unknown, commands: readonly CommittedCommand[]): unknown {
  if (isQuorateError(cause) && CALL_ERRORS.has(cause.code)) {
    const problem = `threw ${cause.code} from a call that it awaited (${cause.message})`;
    return applyFailed(commands, { problem, hint: CALL_HINT, cause });
  }
  if (isQuorateError(cause)) return cause;
  return applyFailed(commands, { problem: `threw: ${messageOf(cause)}`, cause });
}

/**
 * Validates the results at run time, because the state machine may be written in plain JavaScript.
 */
function checkResults<Result>(
  results: readonly Result[],
  commands: readonly CommittedCommand[],
): readonly Result[] {
  if (!Array.isArray(results) || results.length !== commands.length) {
    const returned = Array.isArray(results) ? `${results.length} results` : typeof results;
    const hint =
      "`apply()` must return an array with one result per command, even if that result is " +
      "undefined";
    throw applyFailed(commands, {
      problem: `returned ${returned} for ${commands.length} commands`,
      hint,
    });
  }
  return results;
}

function applyFailed(
  commands: readonly CommittedCommand[],
  {
    problem,
    hint = HINT,
    cause,
  }: { readonly problem: string; readonly hint?: string; readonly cause?: unknown },
): QuorateError {
  const quoted = commands
    .slice(0, MAX_QUOTED)
    .map(({ index, data }) => `${index} (${quote(data)})`);
  const more = commands.length > MAX_QUOTED ? ` and ${commands.length - MAX_QUOTED} more` : "";
  const noun = commands.length === 1 ? "the command" : "the commands";
  return new QuorateError({
    code: "QUORATE_APPLY_FAILED",
    message:
      `the state machine's \`apply()\` ${problem}; it was given ${noun} at index ` +
      `${quoted.join(", ")}${more}`,
    hint,
    details: { firstIndex: commands[0]?.index, lastIndex: commands.at(-1)?.index },
    cause,
  });
}

/**
 * Formats the start of a command for an error message, as a string if it's UTF-8 text and as hex
 * otherwise.
 */
function quote(data: Uint8Array): string {
  const beginning = data.subarray(0, MAX_QUOTED_BYTES);
  const text = new TextDecoder().decode(beginning);
  // Truncation can split the last character, which then decodes as U+FFFD, so allow that at the
  // end. Anywhere else, U+FFFD means that the command isn't valid UTF-8.
  const isText = /^[^\p{Cc}\uFFFD]*\uFFFD?$/u.test(text);
  const shown = isText
    ? JSON.stringify(text.replace(/\uFFFD$/, ""))
    : `0x${beginning.subarray(0, MAX_QUOTED_BYTES / 2).toHex()}`;
  const isWhole = isText
    ? data.byteLength <= MAX_QUOTED_BYTES
    : data.byteLength <= MAX_QUOTED_BYTES / 2;
  return isWhole ? shown : `${shown}…, ${data.byteLength} bytes in total`;
}
