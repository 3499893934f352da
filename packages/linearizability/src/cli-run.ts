// The command `linearizability` as a function of its arguments, separate from the process.

import { isUtf8 } from "node:buffer";
import { readFileSync } from "node:fs";
import { type CheckResult, checkHistory } from "./check.ts";
import { type Arguments, readArguments, usage, UsageError } from "./cli-arguments.ts";
import { writeOutputFile } from "./cli-output-file.ts";
import { describeCounterexample } from "./describe.ts";
import { HistoryError } from "./history.ts";
import { drawCounterexample } from "./html.ts";
import type { Model } from "./model.ts";
import { counter } from "./models/counter.ts";
import { lock } from "./models/lock.ts";
import { register } from "./models/register.ts";
import { stringMap } from "./models/string-map.ts";
import { parseHistory } from "./parse.ts";

/** Where the command writes. */
export type CliOutput = { readonly stdout: (text: string) => void; readonly stderr: (text: string) => void };

const exitCodes = { linearizable: 0, "not-linearizable": 1, undecided: 2 } as const;
const badInput = 3;

/** Runs the command with its arguments and returns its exit code. */
export function runCli(args: readonly string[], output: CliOutput): number {
  try {
    const read = readArguments(args);
    if (read === "help") {
      output.stdout(usage);
      return 0;
    }
    const result = checkFile(read);
    report(result, read, output);
    return exitCodes[result.verdict];
  } catch (error) {
    const text = explainFailure(error);
    if (text === undefined) throw error;
    output.stderr(`linearizability: ${text}\n`);
    return badInput;
  }
}

function checkFile(read: Arguments): CheckResult {
  switch (read.model) {
    case "register":
      return check(register(), read);
    case "counter":
      return check(counter(), read);
    case "lock":
      return check(lock(), read);
    case "expiring-lock":
      return check(lock({ expires: true }), read);
    case "string-map":
      return check(stringMap(), read);
  }
}

function check<State>(model: Model<State>, { file, independent, maxSeconds }: Arguments): CheckResult {
  const history = parseHistory(readText(file), model, { independent });
  return checkHistory(history, model, { maxMs: maxSeconds * 1000 });
}

/** File descriptor 0 is standard input. */
function readText(file: string): string {
  const bytes = readFileSync(file === "-" ? 0 : file);
  if (isUtf8(bytes)) return bytes.toString();
  // No byte of a longer character is a newline, so lines can be checked one by one. Latin-1 keeps every byte.
  const lines = bytes.toString("latin1").split("\n");
  throw new HistoryError(1 + lines.findIndex((line) => !isUtf8(Buffer.from(line, "latin1"))), "not UTF-8");
}

function report(result: CheckResult, { html, output: form, maxSeconds }: Arguments, output: CliOutput): void {
  const { verdict, operations, keys, ms } = result;
  const counts = `${operations} operations on ${keys} ${keys === 1 ? "key" : "keys"}, ${ms} ms`;
  if (result.verdict === "not-linearizable") {
    output.stdout(`${describeCounterexample(result.counterexample)}\n\n`);
    if (html !== undefined) {
      writeOutputFile(html, drawCounterexample(result.counterexample));
      output.stderr(`The picture is in ${html}.\n`);
    }
  }
  if (result.verdict === "undecided") {
    const limit = result.limit === "time" ? `${maxSeconds} s` : `the limit of ${result.limit}`;
    output.stderr(`Not decided within ${limit}: ${result.undecidedKeys} of ${keys} keys. This is not a pass.\n`);
  }
  output.stdout(form === "json" ? `${JSON.stringify({ verdict, operations, keys, ms })}\n` : `${verdict}: ${counts}\n`);
}

function explainFailure(error: unknown): string | undefined {
  if (error instanceof UsageError) return `${error.message}\n\n${usage.trimEnd()}`;
  if (error instanceof HistoryError) return error.message;
  const isSystemError = error instanceof Error && "syscall" in error;
  return isSystemError ? error.message : undefined;
}
