// Passes committed commands to a user's state machine, and checks what the machine
// returns. If the machine breaks its contract, the error names the commands.

import { isQuorateError, messageOf, QuorateError } from "../errors.ts";
import type { CommittedCommand, StateMachine } from "../state-machine.ts";
import { hex } from "../adapter-kit/bytes.ts";
import { inEmptyContext } from "./empty-context.ts";

/** The maximum number of commands that an error quotes. */
const MAX_QUOTED = 3;
/** The maximum number of bytes that an error quotes from each command. */
const MAX_QUOTED_BYTES = 60;

const HINT =
  "every node applies this command, so every node of the cluster stops here, " +
  "even after a restart: deploy a state machine to all nodes that returns a result " +
  "for this command, for example an error value";

/** The errors of a node's calls. They advise a retry, which does not help a node that stops. */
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
  "apply must not await a call of a node: that call may wait for apply, and ends differently on " +
  "each node. Make the call after propose has resolved, and deploy that change to all nodes";

/**
 * Applies the commands and returns one result for each command. Returns a promise only if the
 * machine does, and that promise rejects with the same errors.
 *
 * @throws QuorateError `QUORATE_APPLY_FAILED` if the machine throws, or returns the wrong number of
 *   results. `details` has the `firstIndex` and `lastIndex` of the commands. A `QuorateError` of
 *   the machine is rethrown unchanged, unless it comes from a call of a node.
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

/** Recognises promises of other realms and libraries too, for which `instanceof` is false. */
function isThenable<Value>(value: Value | Promise<Value>): value is Promise<Value> {
  return typeof value === "object" && value !== null && "then" in value;
}

/**
 * Returns the error to throw after `apply` has thrown. A `QuorateError` is usually kept: it has its
 * own code and remedy, or it comes from a nested call that names the failed command more exactly.
 */
function applyThrew(cause: unknown, commands: readonly CommittedCommand[]): unknown {
  if (isQuorateError(cause) && CALL_ERRORS.has(cause.code)) {
    const problem = `threw ${cause.code} of a call that it awaited (${cause.message})`;
    return applyFailed(commands, { problem, hint: CALL_HINT, cause });
  }
  if (isQuorateError(cause)) return cause;
  return applyFailed(commands, { problem: `threw: ${messageOf(cause)}`, cause });
}

/** Checks the results at run time, because a state machine may be plain JavaScript. */
function checkResults<Result>(
  results: readonly Result[],
  commands: readonly CommittedCommand[],
): readonly Result[] {
  if (!Array.isArray(results) || results.length !== commands.length) {
    const returned = Array.isArray(results) ? `${results.length} results` : typeof results;
    const hint = "apply must return an array with one result for each command, undefined included";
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
  const more =
    commands.length > MAX_QUOTED ? ` and the ${commands.length - MAX_QUOTED} after them` : "";
  const noun = commands.length === 1 ? "the command" : "the commands";
  return new QuorateError({
    code: "QUORATE_APPLY_FAILED",
    message:
      `apply of the state machine ${problem}; ` +
      `it received ${noun} at index ${quoted.join(", ")}${more}`,
    hint,
    details: { firstIndex: commands[0]?.index, lastIndex: commands.at(-1)?.index },
    cause,
  });
}

/**
 * Returns the first bytes of a command: as a string if they are UTF-8, otherwise in hexadecimal.
 */
function quote(data: Uint8Array): string {
  const beginning = data.subarray(0, MAX_QUOTED_BYTES);
  const text = new TextDecoder().decode(beginning);
  // Truncation may split the last character, which is then decoded as U+FFFD. That character in any
  // other position means that the command is not UTF-8.
  const isText = /^[^\p{Cc}\uFFFD]*\uFFFD?$/u.test(text);
  const shown = isText
    ? JSON.stringify(text.replace(/\uFFFD$/, ""))
    : `0x${hex(beginning.subarray(0, MAX_QUOTED_BYTES / 2))}`;
  const isWhole = isText
    ? data.byteLength <= MAX_QUOTED_BYTES
    : data.byteLength <= MAX_QUOTED_BYTES / 2;
  return isWhole ? shown : `${shown}… of ${data.byteLength} bytes`;
}
