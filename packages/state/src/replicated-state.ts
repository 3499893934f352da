// A state as the state machine that a Raft node drives: applies the calls of the log, answers queries, takes snapshots.

import { type CommittedCommand, QuorateError, type StateMachine } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
import { type ApplyObserver, applyEntry, type CommandFailure } from "./apply.ts";
import { checkInput, hasSchema } from "./checked.ts";
import { checkState, Contents } from "./contents.ts";
import { plainData } from "./data.ts";
import { DataHash, type EntryHash, haveSameHash, type StateHash } from "./data-hash.ts";
import type { Context, State } from "./definition.ts";
import {
  type Call,
  decodeCalls,
  decodeEntry,
  encodeCall,
  encodeConditions,
  type LoggedCall,
} from "./entry.ts";
import type { ReadObserver } from "./journal.ts";
import type { CallResult } from "./result.ts";
import { type Rules, rulesOf, type StateLimits } from "./rules.ts";
import { readSnapshot, takeSnapshot } from "./snapshot.ts";
import { type Watcher, Watches } from "./watches.ts";

/** How a state is run. */
export type ReplicatedStateOptions = {
  /** Limits. Those of the leader apply to all servers. */
  readonly limits?: Partial<StateLimits>;
  /**
   * Called with the error that a command threw. Its caller gets only the code `QUORATE_COMMAND_FAILED`, because the texts of
   * errors differ between engines. Must not throw.
   */
  readonly onCommandFailed?: (failure: CommandFailure) => void;
};

/** How much a state holds. */
export type StateSize = {
  /** Of all tables. */
  readonly keys: number;
  /** The size of all keys and values, which `maxStateBytes` limits. */
  readonly bytes: number;
  readonly sessions: number;
  readonly idempotencyKeys: number;
  /** The size of the answers kept for repetitions, which `maxAnswerBytes` limits. */
  readonly answerBytes: number;
};

/** A query that reads nothing: it only confirms how recent the state of a server is. */
export const emptyQuery: Call = { path: "" };

/** How far the log's time may be behind the leader's clock when a call enters the log. */
export const TIME_STEP_MS = 100;

/**
 * A replicated state as a `StateMachine`. Propose `due` and what `admit` returns, and read results with `answerOf`.
 *
 * @example
 * const machine = new ReplicatedState({ counters });
 * const node = await RaftNode.start({ stateMachine: machine, … });
 * const { result } = await node.propose(machine.admit(encodeCall({ path: "counters.add", input: { name: "hits", by: 1 } })));
 * answerOf(result); // 1
 */
export class ReplicatedState implements StateMachine<Call, unknown, CallResult> {
  readonly #state: State;
  readonly #ownRules: Rules;
  readonly #watches: Watches = new Watches(
    (call, observer) => this.#query(call, observer),
    () => this.#contents.index,
  );
  readonly #observer: ApplyObserver;
  readonly #hasSchema: (path: string) => boolean;
  #contents: Contents;
  #proposedTime = 0;
  #proposedTermMs = 0;

  /** Throws `QUORATE_STATE_INVALID` for names that clash, and `QUORATE_OPTIONS_INVALID` for limits that cannot work. */
  constructor(state: State, options: ReplicatedStateOptions = {}) {
    checkArgument(
      shape.object({ onCommandFailed: shape.optional(shape.callback) }),
      "options",
      options,
    );
    const { limits, onCommandFailed = () => {} } = options;
    checkState(state);
    this.#state = state;
    this.#ownRules = rulesOf(state, limits);
    this.#observer = { onCommandFailed, watches: this.#watches };
    this.#contents = new Contents(state);
    const withSchema = new Map(
      [...this.#contents.commands].filter(([, { run }]) => hasSchema(run)),
    );
    this.#hasSchema = (path) => withSchema.has(path);
  }

  /**
   * Applies entries in order.
   *
   * Throws `QUORATE_VERSION_UNKNOWN` at an entry that needs a later version of the program, and `QUORATE_EXHAUSTED` if the stack
   * or the memory is exhausted. The node must stop there: other servers may apply the entry.
   */
  apply(batch: readonly CommittedCommand[]): readonly CallResult[] {
    return batch.map((entry) => applyEntry(this.#contents, entry, this.#observer));
  }

  /** Answers a query. Throws `QUORATE_QUERY_UNKNOWN`, `QUORATE_DATA_INVALID`, or the query's own error. */
  query(call: Call): unknown {
    return this.#query(call, undefined);
  }

  /** Answers a query now and whenever its answer changes. Returns the function that ends the watch. */
  watch(call: Call, watcher: Watcher): () => void {
    return this.#watches.add(call, watcher);
  }

  /** Returns the state of this moment in pieces of some 16 KiB, to be made while commands go on. */
  snapshot(): Iterable<Uint8Array> {
    return takeSnapshot(this.#contents);
  }

  /** Replaces the state. Throws `QUORATE_SNAPSHOT_CORRUPT` or `QUORATE_VERSION_UNKNOWN`, and then leaves it as it was. */
  restore(snapshot: Uint8Array): void {
    this.#contents = readSnapshot(snapshot, this.#state);
    this.#watches.replaced();
  }

  /**
   * Checks a call before it enters the log, on the leader: that it is well-formed, that its command is in force, and that its
   * input fits the command's schema. Returns the bytes to propose: the same ones, unless the schema changed the input.
   *
   * Throws `QUORATE_BYTES_MALFORMED`, `QUORATE_COMMAND_UNKNOWN`, `QUORATE_COMMAND_NOT_IN_FORCE` or `QUORATE_INPUT_INVALID`.
   */
  admit(data: Uint8Array): Uint8Array {
    // Only schemas look at inputs here.
    const entry = decodeEntry(data, this.#hasSchema);
    if (entry === undefined || entry.type === "conditions" || entry.type === "restore")
      throw notACall();
    if (entry.type === "call") {
      const call = this.#checked(entry);
      return call === entry ? data : encodeCall(call, entry.name);
    }
    if (entry.type !== "batch") return data;
    const calls = entry.calls.map((call) => this.#checked(call));
    if (calls.every((call, at) => call === entry.calls[at])) return data;
    // The new bytes also need the inputs that were skipped.
    const sent = calls.every(({ path }) => this.#hasSchema(path)) ? calls : decodeCalls(data);
    const completed = calls.map((call, at) =>
      this.#hasSchema(call.path) ? call : (sent[at] ?? call),
    );
    return encodeCall(completed, entry.name);
  }

  /** Returns the same call, unless the schema of its command changes the input. */
  #checked(call: LoggedCall): LoggedCall {
    const { path, input } = call;
    const command = this.#contents.commands.get(path);
    if (command === undefined) throw unknownFunction("command", path, this.#contents.commands);
    if (!this.#contents.isInForce(path)) throw notInForce(path);
    const checkedInput = checkInput(path, command.run, input);
    return checkedInput === input || haveSameHash(checkedInput, input)
      ? call
      : { path, input: checkedInput };
  }

  /**
   * Returns the entry that a leader proposes in front of the next call, or undefined if none is due. It carries the time, at most
   * every 100 ms, and the rules if they changed: the leader's limits and, in a new cluster, the versions of all definitions.
   *
   * @param now Milliseconds since 1970.
   * @param isUpgraded True if all members run this version of the program: its versions and new commands are put in force.
   * @param termMs How long this server has led, in ms of a monotonic clock.
   */
  due(now: number, isUpgraded = false, termMs = 0): Uint8Array | undefined {
    const inForce = this.#contents.rules;
    const time = Math.floor(now);
    const isRecent = time < Math.max(this.#contents.now, this.#proposedTime) + TIME_STEP_MS;
    if (isRecent && termMs < this.#proposedTermMs + TIME_STEP_MS && inForce !== undefined)
      return undefined;
    this.#proposedTermMs = Math.floor(termMs);
    this.#proposedTime = time;
    const { limits, definitions } = this.#ownRules;
    const wanted = {
      limits,
      definitions: isUpgraded || inForce === undefined ? definitions : inForce.definitions,
    };
    const isNew = inForce === undefined || !haveSameHash(wanted, inForce);
    return encodeConditions(
      { now: time, termMs: this.#proposedTermMs },
      isNew ? wanted : undefined,
      inForce === undefined,
    );
  }

  /** Makes the time due again. Call it when the entry of `due` was rejected, and when the role of the server changes. */
  forgetProposedTime(): void {
    this.#proposedTime = 0;
    this.#proposedTermMs = 0;
  }

  /** The limits of this server, which apply while it leads. */
  get limits(): StateLimits {
    return this.#ownRules.limits;
  }

  /** The limits that apply now: those that a leader last stored in the log. */
  get limitsInForce(): StateLimits {
    return (this.#contents.rules ?? this.#ownRules).limits;
  }

  /** Returns the limit that makes this server refuse writes while it leads, if any. `now` counts milliseconds since 1970. */
  reachedLimit(now: number): "maxStateBytes" | "maxAnswerBytes" | undefined {
    const { journal, answers } = this.#contents;
    // The next call would put this server's own limits in force.
    const { maxStateBytes, maxAnswerBytes } = this.limits;
    const freeBytes = maxStateBytes - journal.sizeBytes;
    // One oversized write does not make a half-empty state full.
    const hasRefused = freeBytes === journal.freeBytesAtRefusal && freeBytes < journal.sizeBytes;
    if (freeBytes <= 0 || hasRefused) return "maxStateBytes";
    // Kept answers expire with the next call, so their size is outdated in an idle cluster.
    return answers.size.answerBytes >= maxAnswerBytes && now - this.#contents.now < 1000
      ? "maxAnswerBytes"
      : undefined;
  }

  /** Identifies the versions and commands of this program: 16 hexadecimal digits that are equal on servers with the same ones. */
  get program(): string {
    const hash = new DataHash();
    hash.addValue(this.#ownRules.definitions);
    return hash.toString();
  }

  /** True if this program has versions or commands that are not in force. */
  get isUpgradeDue(): boolean {
    const { rules } = this.#contents;
    return rules !== undefined && !haveSameHash(this.#ownRules.definitions, rules.definitions);
  }

  /** 16 hexadecimal digits that are equal on servers which applied the same entries with the same effects. */
  stateHash(): string {
    return this.#contents.journal.hash.toString();
  }

  /**
   * The latest hashes at every 1,024th index, at most 64, oldest first. Servers whose hashes at one index differ have different
   * states. A restored snapshot replaces them by its own.
   */
  get hashes(): readonly StateHash[] {
    return this.#contents.hashes.kept;
  }

  /**
   * Returns the hashes before the 1,024 entries up to `index` and before the next one, which is always the last in the list. The last
   * entry whose hash is equal on two servers is the one whose effects differed. Only the latest 65,536 entries are known, and
   * none of a restored snapshot.
   */
  entryHashes(index: number): readonly EntryHash[] {
    return this.#contents.hashes.entriesUpTo(index);
  }

  /** How much the state holds, for metrics. */
  size(): StateSize {
    const { journal, tables, answers } = this.#contents;
    return {
      bytes: journal.sizeBytes,
      keys: tables.reduce((sum, { size }) => sum + size, 0),
      ...answers.size,
    };
  }

  #query({ path, input }: Call, observer: ReadObserver | undefined): unknown {
    if (path === emptyQuery.path) return undefined;
    const { queries, journal } = this.#contents;
    const query = queries.get(path);
    if (query === undefined) throw unknownFunction("query", path, queries);
    const facts = this.#contents.contextOf(query.definition);
    const context = observer === undefined ? facts : observed(facts, observer);
    journal.observer = observer;
    try {
      return plainData(query.run(query.tables, plainData(input), context));
    } finally {
      journal.observer = undefined;
    }
  }
}

/** Returns a context that reports when its time is read. Only for watches: getters cost more than most queries. */
function observed(context: Context, { onTime }: ReadObserver): Context {
  return {
    ...context,
    get now() {
      onTime();
      return context.now;
    },
    get termMs() {
      onTime();
      return context.termMs;
    },
  };
}

function unknownFunction(
  kind: "command" | "query",
  path: string,
  known: ReadonlyMap<string, unknown>,
): QuorateError {
  return new QuorateError({
    code: kind === "command" ? "QUORATE_COMMAND_UNKNOWN" : "QUORATE_QUERY_UNKNOWN",
    message: `there is no ${kind} ${path}; there are ${[...known.keys()].join(", ")}`,
    hint: `name a definition of the state, a dot, and its ${kind}; a server of an earlier version may lack it`,
  });
}

function notInForce(path: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_COMMAND_NOT_IN_FORCE",
    message: `the command ${path} is not in force yet`,
    hint: "update all members: a new command is put in force when every one of them knows it",
    retryable: true,
  });
}

function notACall(): QuorateError {
  return new QuorateError({
    code: "QUORATE_BYTES_MALFORMED",
    message: "the bytes are not a call",
    hint: "use `encodeCall` and the functions for sessions of the servers' version",
  });
}
