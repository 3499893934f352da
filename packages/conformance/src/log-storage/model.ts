// The model of the log storage suite: a log in an array. A test makes each call on the store and on
// the model, and then compares the two.

import type { LogStorage, LogStorageSupports, StoreIdentity } from "@quorate/contracts";
import type { Entry, EntryId, HardState } from "@quorate/core";
import { assertEqual, assertRejects, type Check, inFlight, type Suite } from "../harness.ts";
import { type StorageCrash, type StoreSetup, type StoreSession, withStore } from "../stores.ts";
import { callStorage, type Span, type StorageCall } from "./calls.ts";

/** The setup for the log storage suite. */
export type LogStorageConformance<Location> = StoreSetup<Location, LogStorage> & {
  /** The expected guarantees, compared with the adapter's `supports`. */
  readonly supports: LogStorageSupports;
  /** The first seed of the random histories. Default 1. */
  readonly seed?: number;
  /** The number of random histories, one for each seed. Default 40. */
  readonly runs?: number;
  /**
   * Simulates losses of power. Makes the calls on a new store, each after the previous call has
   * resolved. Between any two disk operations, yields the location as a crash could leave it. Data
   * that was not yet durable may be present, missing or torn.
   */
  crashes?(calls: readonly StorageCall[]): AsyncIterable<StorageCrash<Location>>;
};

/** An open store, and the model of its content. */
export type LogSession = StoreSession<LogStorage> & { readonly model: LogModel };
export type LogSuite = Suite<LogStorageConformance<unknown>, LogSession>;
export type Opener = Pick<LogStorageConformance<unknown>, "open">;

/** Runs the check with the store at this location and an empty model. */
export function withLog(setup: Opener, location: unknown, check: Check<LogSession>): Promise<void> {
  return withStore(setup, location, (session) =>
    check(Object.assign(session, { model: new LogModel() })),
  );
}

/**
 * The expected content of a store. The model shares no code with the adapter kit, because the suite
 * must find mistakes in the kit too.
 */
export class LogModel {
  identity: StoreIdentity | undefined;
  hardState: HardState = { term: 0, votedFor: undefined };
  base: EntryId = { index: 0, term: 0 };
  /** The entries after the base. */
  entries: readonly Entry[] = [];
  metadata: string | undefined;

  constructor(calls: readonly StorageCall[] = []) {
    for (const call of calls) this.take(call);
  }

  get lastIndex(): number {
    return this.base.index + this.entries.length;
  }

  /** Returns the term of an entry or of the base. */
  termAt(index: number): number | undefined {
    return [this.base, ...this.entries].find((one) => one.index === index)?.term;
  }

  take(call: StorageCall): void {
    if (call.type === "initialise") this.identity ??= call.identity;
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

/** Makes the call on the store and on the model. A test may wait for the result later. */
export function begin({ store, model }: LogSession, call: StorageCall): Promise<void> {
  model.take(call);
  return inFlight(callStorage(store, call));
}

/** A call, or a check such as `compare` or `restart`. */
export type Step = StorageCall | ((session: LogSession) => Promise<unknown>);

/** Runs each step after the previous one has resolved. */
export async function run(session: LogSession, ...steps: readonly Step[]): Promise<void> {
  for (const step of steps) {
    await (typeof step === "function" ? step(session) : begin(session, step));
  }
}

/** Declares a test for each script. The test runs the steps, and then `restart`. */
export function declareScripts(
  { law }: LogSuite,
  scripts: Readonly<Record<string, readonly Step[]>>,
): void {
  for (const [title, steps] of Object.entries(scripts)) {
    law(title, (session) => run(session, ...steps, restart));
  }
}

/** Fails unless the store returns the entries of the model, and no entry before them. */
export async function compare({
  store,
  model,
}: Pick<LogSession, "store" | "model">): Promise<void> {
  const { base, lastIndex, entries: expected } = model;
  if (base.index > 0) await assertOutOfRange(store, [base.index, base.index]);
  if (expected.length > 0) {
    assertEqual(await read(store, [base.index + 1, lastIndex]), expected, "entries of the log");
  }
}

/** Fails unless both the result of `load` and the entries of the store equal the model. */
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
  assertEqual(loaded.log, { base, lastIndex, termRuns }, "summary of the log");
  assertEqual(loaded.configurations, configurations, "configurations");
  assertEqual(loaded.metadata, model.metadata, "metadata");
  await compare(session);
}

/** Closes the store and opens it again. Fails unless the store then equals the model. */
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
    `a read of entries ${span.join(" to ")}`,
  );
}
