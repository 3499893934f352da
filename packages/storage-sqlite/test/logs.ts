// Helpers that build small logs and read them back.

import {
  type Entry,
  type EntryId,
  fullCodeOf,
  type HardState,
  type LogStorage,
} from "@quorate/contracts";

/** All that a log storage holds. */
export type Found = {
  readonly hardState: HardState;
  readonly base: EntryId;
  readonly entries: readonly Entry[];
};

/** Loads a store and reads everything. */
export async function findIn(storage: LogStorage): Promise<Found> {
  const { hardState, log } = await storage.load();
  const { base, lastIndex } = log;
  if (lastIndex === base.index) return { hardState, base, entries: [] };
  const range = { firstIndex: base.index + 1, lastIndex, maxBytes: Number.MAX_SAFE_INTEGER };
  return { hardState, base, entries: await storage.read(range) };
}

/** A command with `bytes` bytes that differ from one entry to the next. */
export function command(index: number, term: number, bytes = 40): Entry {
  return {
    index,
    term,
    kind: "command",
    data: new Uint8Array(bytes).fill((index * 31 + term) % 256),
  };
}

/** Returns the code with which a promise rejects, or undefined if it resolves. */
export async function codeOfRejection(promise: Promise<unknown>): Promise<unknown> {
  return promise.then(
    () => undefined,
    (error: unknown) => fullCodeOf(error) || error,
  );
}
