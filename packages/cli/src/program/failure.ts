// Turns a command's error into a message and an exit code.
//
// An error's outcome only describes the step that failed, but a script will retry the whole
// command. We therefore report an unknown outcome if any step might have taken effect (see
// `Cli.change`).

import { codeOf, fullCodeOf, type QuorateError } from "@quorate/contracts";
import {
  hideKeys,
  isAnyQuorateError,
  oneLine,
  stackOf,
  withServiceHint,
} from "@quorate/contracts/internal";
import { CommanderError } from "commander";
import { type Cli, UsageError } from "./cli.ts";
import { describeCode, exitCodes } from "./exit-codes.ts";

const ARCHIVE_KEY_HINT =
  "This command reads the keys from `--archive-key-file`, QUORATE_ARCHIVE_KEY_FILE or " +
  "QUORATE_ARCHIVE_KEY.";
const EARLIER_STEP_WARNING =
  "An earlier step of this command may have taken effect. Check whether it did before retrying.";

/** Prints the error and its hint, then resolves with the exit code. */
export async function reportFailure(cli: Cli, error: unknown): Promise<number> {
  // Commander also throws after printing the help or version, which isn't a failure.
  if (error instanceof CommanderError && error.exitCode === 0) return exitCodes.ok;
  // Other branches of a `Promise.all` may still be running. Let their writes settle first, or we
  // could report the wrong outcome.
  await cli.endChanges();
  const exitCode = printError(cli, error);
  if (hasEarlierChange(cli, error)) cli.io.stderr(`  ${EARLIER_STEP_WARNING}\n`);
  return exitCodeOfFailure(cli, exitCode);
}

/**
 * Returns 4 (unknown outcome) if the failed command might have changed something, or `exitCode`
 * otherwise.
 */
export function exitCodeOfFailure(cli: Cli, exitCode: number): number {
  // For the `lock` command, exit code 4 promises that the program never started, so don't use it
  // once the lock has been acquired.
  if (cli.hasHeldLock) return exitCode;
  // A script needs to know that the outcome is unknown more than it needs to know why the command
  // failed.
  return cli.possibleChanges > 0 ? exitCodes.outcomeUnknown : exitCode;
}

/** Prints the error and returns the exit code to use if the command didn't change anything. */
function printError(cli: Cli, error: unknown): number {
  // Commander has already printed its own message.
  if (error instanceof CommanderError) return exitCodes.usage;
  if (error instanceof UsageError) {
    printText(cli, error);
    return exitCodes.usage;
  }
  const code = codeOf(error);
  if (code === undefined || !(error instanceof Error)) {
    const trace = error instanceof Error ? stackOf(error) : oneLine(String(error));
    cli.io.stderr(`error: ${trace}\n`);
    return exitCodes.failure;
  }
  // Errors from other libraries may also have `hint` and `details` properties, but we can't trust
  // their types.
  const details = isAnyQuorateError(error) ? withServiceHint(error) : { message: error.message };
  const fullCode = fullCodeOf(error);
  const hint = hintOf(cli, fullCode, details);
  if (cli.isJson) printJson(cli, details, { code, hint });
  // System error messages already start with their code, so avoid printing it twice.
  const hasCode = error.message.startsWith(`${code}: `);
  const message = hasCode ? error.message : `${fullCode}: ${error.message}`;
  printText(cli, { message, hint }, hasList(details));
  if (isAnyQuorateError(error) && error.docs !== undefined) cli.io.stderr(`  See ${error.docs}\n`);
  return describeCode(fullCode).exitCode;
}

/**
 * Chooses the hint to print. The error is partial because system errors have a code but none of the
 * other `QuorateError` fields.
 */
function hintOf(cli: Cli, code: string, { hint, details }: Partial<QuorateError>): string {
  if (code === "QUORATE_UNREACHABLE" && cli.wrongPortHint !== undefined) return cli.wrongPortHint;
  // The node's hint for a missing token refers to an HTTP header, which CLI users can't set
  // directly.
  if (code === "QUORATE_UNAUTHENTICATED") return describeCode(code).hint;
  // Use our own hint, because the library doesn't know which CLI flags select one of the choices.
  if (code.startsWith("QUORATE_NOT_RESTORABLE") && details?.["choices"] !== undefined) {
    return describeCode(code).hint;
  }
  // The library's hint for a missing archive key only knows about its own option.
  if (details?.["keyId"] !== undefined) return `${hint}\n${ARCHIVE_KEY_HINT}`;
  return hint || describeCode(code).hint;
}

function printJson(
  cli: Cli,
  error: Partial<QuorateError>,
  { code, hint }: { code: string; hint: string },
): void {
  const { message, details = {} } = error;
  const isAfterChange = hasEarlierChange(cli, error);
  const json = {
    code,
    message,
    hint: isAfterChange ? `${hint}\n${EARLIER_STEP_WARNING}` : hint,
    outcome: cli.possibleChanges > 0 ? "unknown" : "none",
    retryable: error.retryable === true && !isAfterChange,
    details,
  };
  // System errors quote their path, which may be a key that was passed as the wrong argument.
  const text = JSON.stringify({ error: json }, (_, value) =>
    typeof value === "string" ? hideKeys(value) : value,
  );
  cli.io.stdout(`${text}\n`);
}

function printText(
  cli: Cli,
  { message, hint }: { message: string; hint: string },
  isList = false,
): void {
  const text = `error: ${message}`;
  const hintLines = hint.split("\n").map((line) => `  ${line}`);
  cli.tell(...(isList ? text.split(/\n(?= {2})/) : [text]), ...hintLines);
}

/**
 * Returns true if the message ends with an indented list. In any other message, a newline comes
 * from the text that it quotes.
 */
function hasList({ details = {} }: Partial<QuorateError>): boolean {
  const { problems, choices } = details;
  return choices !== undefined || (Array.isArray(problems) && problems.length > 1);
}

function hasEarlierChange({ possibleChanges, errorOfChange }: Cli, error: unknown): boolean {
  // Check the cause too, because a command may wrap the original error in order to replace its
  // hint.
  const errors = [error, error instanceof Error ? error.cause : undefined];
  const hasChangeFailed = errorOfChange !== undefined && errors.includes(errorOfChange);
  return possibleChanges > (hasChangeFailed ? 1 : 0);
}
