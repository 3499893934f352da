// Turns the error of a command into a message and an exit code.
//
// The outcome of an error covers only the step that has failed, but a script retries the whole
// command. So the reported outcome is unknown if any step may have taken effect: see `Cli.change`.

import { codeOf, fullCodeOf, QuorateError } from "@quorate/contracts";
import { CommanderError } from "commander";
import { type Cli, UsageError } from "./cli.ts";
import { describeCode, exitCodes } from "./exit-codes.ts";

const EARLIER_STEP_WARNING =
  "An earlier step of this command may have taken effect. Check that before you retry it.";

/** Prints the error and its remedy, and resolves with the exit code. */
export async function reportFailure(cli: Cli, error: unknown): Promise<number> {
  // Commander also throws after it has printed the help or the version.
  if (error instanceof CommanderError && error.exitCode === 0) return exitCodes.ok;
  // Other branches of a `Promise.all` still run. Their writes would falsify the reported outcome.
  await cli.endChanges();
  const exitCode = printError(cli, error);
  if (hasEarlierChange(cli, error)) cli.io.stderr(`  ${EARLIER_STEP_WARNING}\n`);
  return exitCodeOfFailure(cli, exitCode);
}

/** Returns 4 if the failed command may have made a change, and `exitCode` otherwise. */
export function exitCodeOfFailure(cli: Cli, exitCode: number): number {
  // For the command `lock`, the exit code 4 means that its program has not started.
  if (cli.hasHeldLock) return exitCode;
  // An unknown outcome matters more to a script than the cause of the failure.
  return cli.possibleChanges > 0 ? exitCodes.outcomeUnknown : exitCode;
}

/** Returns the exit code that the error has if the command has changed nothing. */
function printError(cli: Cli, error: unknown): number {
  // Commander has printed its message already.
  if (error instanceof CommanderError) return exitCodes.usage;
  if (error instanceof UsageError) {
    printText(cli, error);
    return exitCodes.usage;
  }
  const code = codeOf(error);
  if (code === undefined || !(error instanceof Error)) {
    const trace = error instanceof Error ? error.stack : undefined;
    cli.io.stderr(`error: ${trace ?? String(error)}\n`);
    return exitCodes.failure;
  }
  // The errors of other libraries may have a `hint` and `details` too, but of any type.
  const details = isOurError(error) ? error : { message: error.message };
  const fullCode = fullCodeOf(error);
  const hint = hintOf(cli, fullCode, details);
  if (cli.isJson) printJson(cli, details, { code, hint });
  // The message of a system error begins with its code.
  const hasCode = error.message.startsWith(`${code}: `);
  printText(cli, { message: hasCode ? error.message : `${fullCode}: ${error.message}`, hint });
  if (isOurError(error) && error.docs !== undefined) cli.io.stderr(`  See ${error.docs}\n`);
  return describeCode(fullCode).exitCode;
}

/** Also accepts an error from another copy of `@quorate/contracts`, where `instanceof` fails. */
function isOurError(error: Error): error is QuorateError {
  return error instanceof QuorateError || error.name === "QuorateError";
}

/** An error of the operating system has a code, but none of the other fields of `QuorateError`. */
function hintOf(cli: Cli, code: string, { hint, details }: Partial<QuorateError>): string {
  if (code === "QUORATE_UNREACHABLE" && cli.wrongPortHint !== undefined) return cli.wrongPortHint;
  // A node's hint for a missing token names an HTTP header, which the user cannot set here.
  if (code === "QUORATE_UNAUTHENTICATED") return describeCode(code).hint;
  // The hint of the library cannot name the flags that select one of the choices.
  if (code.startsWith("QUORATE_NOT_RESTORABLE") && details?.["choices"] !== undefined) {
    return describeCode(code).hint;
  }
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
  cli.print({ error: json }, "");
}

function printText(cli: Cli, { message, hint }: { message: string; hint: string }): void {
  cli.io.stderr(`error: ${message}\n  ${hint.replaceAll("\n", "\n  ")}\n`);
}

/** Returns true if a change may have taken effect, apart from the change that has failed. */
function hasEarlierChange({ possibleChanges, errorOfChange }: Cli, error: unknown): boolean {
  // A command may wrap the error of its change, to replace the hint.
  const errors = [error, error instanceof Error ? error.cause : undefined];
  const hasChangeFailed = errorOfChange !== undefined && errors.includes(errorOfChange);
  return possibleChanges > (hasChangeFailed ? 1 : 0);
}
