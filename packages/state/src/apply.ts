// Applies one entry of the log to the contents of a state. Everything here depends on nothing but the log.

import { codeOf, type CommittedCommand, QuorateError } from "@quorate/contracts";
import { runBatch } from "./batch.ts";
import { type BoundFunction, type Contents, versionUnknown } from "./contents.ts";
import { DataCopier } from "./data.ts";
import { hashOf, type HashParts } from "./data-hash.ts";
import type { Context } from "./definition.ts";
import { type Call, decodeEntry, type Entry } from "./entry.ts";
import { isRefusal } from "./refusal.ts";
import { answered, type CallResult, refused } from "./result.ts";
import type { Watches } from "./watches.ts";

/** A command that threw an error, which is a defect of the command. */
export type CommandFailure = {
  readonly path: string;
  readonly index: number;
  readonly error: unknown;
};

/** Receives what happens while entries are applied. None of it may influence the result. */
export type ApplyObserver = {
  readonly onCommandFailed: (failure: CommandFailure) => void;
  readonly watches: Watches;
};

type CallEntry = Extract<Entry, { type: "call" | "batch" }>;
/** Where a command runs. `copier` copies its answer. */
type Scope = {
  readonly contents: Contents;
  readonly observer: ApplyObserver;
  readonly copier: DataCopier;
};

/** The answers of a batch are encoded at once. */
const batchCopier = new DataCopier({ freezes: false });
const unhashed: HashParts = [0, 0];
/** The errors of V8, JavaScriptCore and SpiderMonkey when the stack or the memory has ended. */
const exhaustion =
  /^(maximum call stack|too much recursion|array buffer allocation failed|out of memory|invalid string length)/i;

/** Applies an entry and returns its result. Throws what must stop the server. */
export function applyEntry(
  contents: Contents,
  { index, term, data }: CommittedCommand,
  observer: ApplyObserver,
): CallResult {
  const { answers, now, hashes, journal } = contents;
  const entry = decode(data);
  hashes.beforeEntry(index, journal.hash, entry && commandOf(entry));
  contents.index = index;
  if (term !== contents.term) contents.termMs = 0;
  contents.term = term;
  switch (entry?.type) {
    case "call":
    case "batch":
      return applyCall(contents, entry, observer);
    case "openSession":
      if (answers.open(index, now)) return answered(contents, index);
      return refused(contents, "QUORATE_BUSY", { maxSessions: answers.limits.maxSessions });
    case "keepSession": {
      const isOpen = answers.use(entry.session, entry.acknowledgedBelow, now) !== undefined;
      return isOpen
        ? answered(contents)
        : refused(contents, "QUORATE_SESSION_UNKNOWN", { session: entry.session });
    }
    case "closeSession":
      if (answers.close(entry.session)) return answered(contents);
      return refused(contents, "QUORATE_SESSION_UNKNOWN", { session: entry.session });
    case "conditions":
      // A leader that has just restarted sees no rules until it has applied its log. If its rules
      // counted, it would put its versions in force although other members lack them.
      if (entry.rules !== undefined && !(entry.areFirstRules && contents.rules !== undefined)) {
        contents.enforce(entry.rules);
      }
      // Time never runs backwards, whatever clock the next leader has.
      contents.now = Math.max(now, entry.now);
      contents.termMs = Math.max(contents.termMs, entry.termMs);
      answers.expire(contents.now);
      observer.watches.timePassed();
      return answered(contents);
    case "restore":
      contents.runRestoreHooks(entry.restoredAt);
      observer.watches.written(journal.lastWrite);
      return answered(contents);
    case undefined:
      return refused(contents, "QUORATE_BYTES_MALFORMED");
  }
}

/** Returns undefined for bytes that are no entry: every server comes to the same conclusion. */
function decode(data: Uint8Array): Entry | undefined {
  try {
    const entry = decodeEntry(data);
    if (entry === undefined) throw versionUnknown("a kind of entry");
    return entry;
  } catch (error) {
    if (codeOf(error) === "QUORATE_BYTES_MALFORMED") return undefined;
    throw error;
  }
}

/** Returns the path of the entry's command. For an entry with none, or with different ones, it returns the kind. */
function commandOf(entry: Entry): string {
  if (entry.type !== "batch") return entry.type === "call" ? entry.path : entry.type;
  const path = entry.calls[0]?.path ?? entry.type;
  return entry.calls.every((call) => call.path === path) ? path : entry.type;
}

function applyCall(contents: Contents, entry: CallEntry, observer: ApplyObserver): CallResult {
  const { answers, journal, index, term, now } = contents;
  const { name } = entry;
  if (name === undefined) return runAll(contents, entry, observer);
  const call = { name, index, term, now, request: "key" in name ? requestOf(entry) : unhashed };
  const known = answers.recall(call);
  if (known !== undefined) return known;
  const result = runAll(contents, entry, observer);
  // Of a single call, the latest copy is the answer, or the facts of the refusal.
  const bytes =
    result.type === "answered" && result.answer instanceof Uint8Array ? result.answer : undefined;
  answers.keep(call, { result, sizeBytes: bytes?.length ?? journal.copier.sizeBytes });
  return result;
}

function requestOf(entry: CallEntry): HashParts {
  if (entry.type === "call") return hashOf([entry.path, entry.input ?? null]);
  return hashOf(entry.calls.map(({ path, input }) => [path, input ?? null]));
}

function runAll(contents: Contents, entry: CallEntry, observer: ApplyObserver): CallResult {
  if (entry.type === "call")
    return run(entry, { contents, observer, copier: contents.journal.copier });
  const scope = { contents, observer, copier: batchCopier };
  const results = runBatch(entry.calls, contents, (call) => run(call, scope));
  return answered(contents, results);
}

/** Runs a command. It has all of its effects or, if it refuses the call or throws, none. */
function run({ path, input }: Call, { contents, observer, copier }: Scope): CallResult {
  const { commands, journal, index } = contents;
  const command = commands.get(path);
  if (command === undefined) throw versionUnknown(`the command ${path}`);
  let result: CallResult;
  journal.begin();
  try {
    const returned = invoke(command, input, contents.contextOf(command.definition));
    if (isRefusal(returned))
      result = refused(contents, returned.code, copier.copyOptional(returned.facts));
    else result = answered(contents, copier.copyOptional(returned));
  } catch (error) {
    if (isExhausted(error)) throw exhausted(path, error);
    observer.onCommandFailed({ path, index, error });
    result = refused(contents, "QUORATE_COMMAND_FAILED", copier.copyOptional(undefined));
  }
  if (result.type === "refused") {
    journal.undo();
    return result;
  }
  journal.commit();
  journal.hash.addValue(result.answer);
  observer.watches.written(journal.lastWrite);
  return result;
}

/** Returns what the command returns, or the refusal that it throws. */
function invoke(
  { run: command, tables }: BoundFunction,
  input: unknown,
  context: Context,
): unknown {
  try {
    return command(tables, input, context);
  } catch (error) {
    if (isRefusal(error)) return error;
    throw error;
  }
}

/** Stack and memory end earlier on one server than on another, so the command may succeed elsewhere. */
function isExhausted(error: unknown): boolean {
  return (
    error instanceof Error &&
    /^(Range|Internal)Error$/.test(error.name) &&
    exhaustion.test(error.message)
  );
}

function exhausted(path: string, cause: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_EXHAUSTED",
    message: `the command ${path} has exhausted the stack or the memory: ${String(cause)}`,
    hint: "restart the server with more memory; if this repeats, limit the recursion and the data of the command",
    cause,
  });
}
