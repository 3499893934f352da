#!/usr/bin/env node
// The `linearizability` CLI. It reads a history file, prints the verdict, and sets the exit code to
// match.

import { isUtf8 } from "node:buffer";
import {
  closeSync,
  fsyncSync,
  openSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, isAbsolute } from "node:path";
import { parseArgs } from "node:util";
import { type CheckResult, checkHistory } from "./check.ts";
import { describeCounterexample } from "./describe.ts";
import { HistoryError } from "./history.ts";
import { drawCounterexample } from "./html.ts";
import type { Model } from "./model.ts";
import { counter } from "./models/counter.ts";
import { lock } from "./models/lock.ts";
import { register } from "./models/register.ts";
import { stringMap } from "./models/string-map.ts";
import { parseHistory } from "./parse.ts";

const usage = `\
Usage: linearizability check --model register|counter|string-map|lock|expiring-lock FILE

Checks whether a history is linearizable. FILE must be in Jepsen's format, with one JSON event
per line. Use - to read from standard input.

  -m, --model NAME     register, counter, string-map, lock or expiring-lock
      --independent    treat each value as a [key, value] pair (Jepsen's independent format)
      --html OUT       write a diagram of the counterexample, if any, to OUT
      --max-seconds S  give up after S seconds (default 60)
  -o, --output FORM    text (default), or json to print the last line as a JSON object
  -h, --help           show this help

Exit codes: 0 linearizable, 1 not linearizable, 2 undecided within --max-seconds, 3 bad input.
`;

const exitCodes = { linearizable: 0, "not-linearizable": 1, undecided: 2, badInput: 3 };
const mostLinks = 40;

const checkers = new Map([
  ["register", checkerOf(register())],
  ["counter", checkerOf(counter())],
  ["string-map", checkerOf(stringMap())],
  ["lock", checkerOf(lock())],
  ["expiring-lock", checkerOf(lock({ expires: true }))],
]);

/** Thrown for invalid command-line arguments. The usage text is printed after the message. */
class UsageError extends Error {}

// A crash would exit with 1, which means "not linearizable". This package has no dependencies, so it
// can't share the other commands' check.
if (Number.parseInt(process.versions.node) < 26) {
  process.stderr.write(
    `linearizability requires Node.js 26 or later, but this is Node.js ${process.versions.node}\n` +
      "Use the latest release of Node.js 26, or a later version.\n",
  );
  process.exit(exitCodes.badInput);
}

// Ignore write errors so that a closed pipe (from `| head`, for example) doesn't change the exit
// code.
process.stdout.on("error", () => {});

try {
  process.exitCode = run();
} catch (error) {
  if (!(error instanceof Error)) throw error;
  const isUsage =
    error instanceof UsageError ||
    ("code" in error && String(error.code).startsWith("ERR_PARSE_ARGS_"));
  if (!isUsage && !(error instanceof HistoryError) && !("syscall" in error)) throw error;
  process.stderr.write(`linearizability: ${error.message}\n${isUsage ? `\n${usage}` : ""}`);
  process.exitCode = exitCodes.badInput;
}

function readArguments() {
  const parsed = parseArgs({
    allowPositionals: true,
    tokens: true,
    options: {
      model: { type: "string", short: "m" },
      independent: { type: "boolean", default: false },
      html: { type: "string" },
      "max-seconds": { type: "string", default: "60" },
      output: { type: "string", short: "o", default: "text" },
      help: { type: "boolean", short: "h" },
    },
  });
  // `parseArgs` would silently keep a repeated option's last value.
  const seen = new Set<string>();
  for (const token of parsed.tokens) {
    if (token.kind !== "option" || token.value === undefined) continue;
    if (seen.has(token.name)) throw new UsageError(`\`--${token.name}\` can only be given once`);
    seen.add(token.name);
  }
  return parsed;
}

/** Runs the command and returns its exit code. */
function run(): number {
  const { values, positionals } = readArguments();
  if (values.help === true) {
    process.stdout.write(usage);
    return 0;
  }
  const [command, file, ...others] = positionals;
  if (command !== "check") {
    throw new UsageError(
      command === undefined ? "missing command" : `unknown command "${command}"`,
    );
  }
  if (file === undefined) throw new UsageError("missing FILE argument");
  if (others.length > 0) {
    throw new UsageError(`expected a single FILE, but also got "${others.join('", "')}"`);
  }
  const { model, independent, html, output, "max-seconds": seconds } = values;
  const check = checkers.get(model ?? "");
  if (check === undefined) {
    throw new UsageError(
      model === undefined ? "missing `--model` option" : `unknown model "${model}"`,
    );
  }
  const maxSeconds = Number(seconds);
  if (seconds.trim() === "" || !Number.isFinite(maxSeconds) || maxSeconds < 0) {
    throw new UsageError(`\`--max-seconds\` must be a non-negative number, but got "${seconds}"`);
  }
  if (output !== "text" && output !== "json") {
    throw new UsageError(`unknown output format "${output}"`);
  }

  const result = check(readText(file), independent, maxSeconds * 1000);
  const { verdict, operations, keys, ms } = result;
  if (result.verdict === "not-linearizable") {
    process.stdout.write(`${describeCounterexample(result.counterexample)}\n\n`);
    if (html !== undefined) {
      writeOutputFile(html, drawCounterexample(result.counterexample));
      process.stderr.write(`Wrote the counterexample diagram to "${html}".\n`);
    }
  }
  if (result.verdict === "undecided") {
    const limit = result.limit === "time" ? `${maxSeconds} s` : `the ${result.limit} limit`;
    process.stderr.write(
      `Could not decide ${result.undecidedKeys} of ${keys} keys within ${limit}. ` +
        "This is not a pass.\n",
    );
  }
  const keyCount = keys === 1 ? "1 key" : `${keys} keys`;
  const summary =
    output === "json"
      ? JSON.stringify({ verdict, operations, keys, ms })
      : `${verdict}: ${operations} operations on ${keyCount}, ${ms} ms`;
  process.stdout.write(`${summary}\n`);
  return exitCodes[verdict];
}

function checkerOf<State>(
  model: Model<State>,
): (text: string, independent: boolean, maxMs: number) => CheckResult {
  return (text, independent, maxMs) =>
    checkHistory(parseHistory(text, model, { independent }), model, { maxMs });
}

/** Reads a file as UTF-8, or reads standard input if `file` is `-`. */
function readText(file: string): string {
  const bytes = readFileSync(file === "-" ? 0 : file);
  if (isUtf8(bytes)) return bytes.toString();
  // Find the invalid line so that we can report it. Decoding as Latin-1 preserves every byte, and
  // each line can be validated separately because the newline byte never appears inside a
  // multi-byte UTF-8 character.
  const lines = bytes.toString("latin1").split("\n");
  const invalidAt = lines.findIndex((line) => !isUtf8(Buffer.from(line, "latin1")));
  throw new HistoryError(invalidAt + 1, "invalid UTF-8");
}

/**
 * Replaces a file atomically, so that a crash or a full disk leaves the old contents intact rather
 * than a half-written page. If the path is a symlink, its target is replaced. Devices and pipes are
 * written to directly.
 */
function writeOutputFile(path: string, text: string): void {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found !== undefined && !found.isFile()) {
    writeFileSync(path, text);
    return;
  }
  const target = followLinks(path);
  const partial = `${target}.${process.pid}.partial`;
  try {
    const mode = found === undefined ? 0o666 : found.mode & 0o777;
    writeFileSync(partial, text, { flush: true, mode });
    renameSync(partial, target);
  } finally {
    rmSync(partial, { force: true });
  }
  syncDirectory(dirname(target));
}

/** Fsyncs a directory so that its new files survive a power failure, if the system allows that. */
function syncDirectory(path: string): void {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, "r");
    fsyncSync(descriptor);
  } catch (error) {
    if (!["EACCES", "EINVAL", "EPERM", "EROFS"].includes(Object(error).code)) throw error;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

function followLinks(path: string): string {
  let target = path;
  for (let links = 0; links < mostLinks; links += 1) {
    try {
      const next = readlinkSync(target);
      target = isAbsolute(next) ? next : `${dirname(target)}/${next}`;
    } catch {
      // The path either isn't a symlink or doesn't exist yet. Any other error will surface when we
      // write the file.
      break;
    }
  }
  return target;
}
