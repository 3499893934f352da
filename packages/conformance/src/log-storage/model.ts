// The reference model for the log storage suite, which keeps the log in an array. Tests apply each
// call to both the store and the model, then compare the two.

import type { LogStorage, LogStorageSupports, StoreIdentity } from "@quorate/contracts";
import type { Entry, EntryId, HardState } from "@quorate/core";
import { assertEqual, assertRejects, type Check, inFlight, type Suite } from "../harness.ts";
import { type StorageCrash, type StoreSetup, type StoreSession, withStore } from "../stores.ts";
import { callStorage, type Span, type StorageCall } from "./calls.ts";

/** Options for `logStorageConformance`. */
export type LogStorageConformance<Location> = StoreSetup<Location, LogStorage> & {
  /** The guarantees you expect the adapter to offer. These must match its `supports` property. */
  readonly supports: LogStorageSupports;
  /** The seed for the first random sequence of calls. Defaults to 1. */
  readonly seed?: number;
  /** The number of random call sequences to test, each with its own seed. Defaults to 40. */
  readonly runs?: number;
  /**
   * Simulates power failures. This should make the calls one at a time on a new store and, between
   * every two disk operations, yield a location in a state that a crash could have left it in. Data
   * that wasn't durable yet may be present, missing or torn.
   */
  crashes?(calls: readonly StorageCall[]): AsyncIterable<StorageCrash<Location>>;
};

/** An open store, along with a model of what it should contain. */
export type LogSession = StoreSession<LogStorage> & { readonly model: LogModel };
export type LogSuite = Suite<LogStorageConformance<unknown>, LogSession>;
export type Opener = Pick<LogStorageConformance<unknown>, "open">;

/** Opens the store at `location` and runs `check` with an empty model. */
export function withLog(setup: Opener, location: unknown, check: Check<LogSession>): Promise<void> {
  return withStore(setup, location, (session) =>
    check(Object.assign(session, { model: new LogModel() })),
  );
}

/**
 * Models the expected contents of a store. It deliberately shares no code with the adapter kit, so
 * that the suite can catch bugs in the kit too.
 */
export class LogModel {
  identity: StoreIdentity | undefined;
  hardState: HardState = { term: 0, votedFor: undefined };
  base: EntryId = { index: 0, term: 0 };
  /** The entries that follow `base`. */
  entries: readonly Entry[] = [];
  metadata: string | undefined;

  constructor(calls: readonly StorageCall[] = []) {
    for (const call of calls) this.take(call);
  }

  get lastIndex(): number {
    return this.base.index + this.entries.length;
  }

  /** Returns the term at `index`, which may be the base index. */
  termAt(index: number): number | undefined {
    return [this.base, ...this.entries].find((one) => one.index === index)?.term;
  }

  take(call: StorageCall): void {
    if (call.type === "initialise") this.identity = call.identity;
    if (call.type === "writeMetadata") this.metadata = call.metadata;
    if (call.type === "write") {
      const { hardState = this.hardState, truncateFrom = Infinity, entries: appended } = call.write;
      this.entries = [...this.entries.filter(({ index }) => index < truncateFrom), ...appended];
      this.hardState = hardState;
    }
    if (call.type === "compact" && call.base.index > this.base.index) {
      const isInLog = this.termAt(call.base.index) === call.base.term;
      this.entries = isInLog ? this.entries.filter(({ index }) => index > call.base.index) : [];
      this.base = call.base;
    }
  }
}

/**
 * Applies a call to the model and starts it on the store. The returned promise can safely be
 * awaited later.
 */
export function begin({ store, model }: LogSession, call: StorageCall): Promise<void> {
  model.take(call);
  return inFlight(callStorage(store, call));
}

/** Either a storage call or a check such as `compare` or `restart`. */
export type Step = StorageCall | ((session: LogSession) => Promise<unknown>);

/** Runs the steps in order, waiting for each one to finish. */
export async function run(session: LogSession, ...steps: readonly Step[]): Promise<void> {
  for (const step of steps) {
    await (typeof step === "function" ? step(session) : begin(session, step));
  }
}

/**
 * Registers one test per script. Each test runs the script's steps, then restarts the store and
 * verifies its contents.
 */
export function declareScripts(
  { law }: LogSuite,
  scripts: Readonly<Record<string, readonly Step[]>>,
): void {
  for (const [title, steps] of Object.entries(scripts)) {
    law(title, (session) => run(session, ...steps, restart));
  }
}

/**
 * Asserts that the store returns the same entries as the model, and that compacted entries can't be
 * read.
 */
export async function compare({
  store,
  model,
}: Pick<LogSession, "store" | "model">): Promise<void> {
  const { base, lastIndex, entries: expected } = model;
  if (base.index > 0) await assertOutOfRange(store, [base.index, base.index]);
  if (expected.length > 0) {
    assertEqual(await read(store, [base.index + 1, lastIndex]), expected, "the log entries");
  }
}

/** Asserts that both the result of `load` and the stored entries match the model. */
export async function compareLoaded(
  session: Pick<LogSession, "store" | "loaded" | "model">,
): Promise<void> {
  const { model, loaded } = session;
  const { base, lastIndex, entries: log } = model;
  const termRuns = log
    .filter((one, position) => one.term !== log[position - 1]?.term)
    .map((one) => ({ firstIndex: one.index, term: one.term }));
  const configurations = log.filter((one) => one.kind === "configuration");
  assertEqual(loaded.identity, model.identity, "identity");
  assertEqual(loaded.hardState, model.hardState, "hard state");
  assertEqual(loaded.log, { base, lastIndex, termRuns }, "the log summary");
  assertEqual(loaded.configurations, configurations, "configurations");
  assertEqual(loaded.metadata, model.metadata, "metadata");
  await compare(session);
}

/** Closes and reopens the store, then asserts that it still matches the model. */
export async function restart(session: LogSession): Promise<void> {
  await session.reopen();
  await compareLoaded(session);
}

const unlimited = Number.MAX_SAFE_INTEGER;

export function read(
  store: LogStorage,
  span: Span,
  maxBytes: number = unlimited,
): Promise<readonly Entry[]> {
  return inFlight(store.read({ firstIndex: span[0], lastIndex: span[1], maxBytes }));
}

export function assertOutOfRange(store: LogStorage, span: Span): Promise<unknown> {
  return assertRejects(
    read(store, span),
    "QUORATE_OUT_OF_RANGE",
    `reading entries ${span.join(" to ")}`,
  );
}
