// Defines and encodes the log entries written by the call layer.

import { fullCodeOf, QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { Decoder, Encoder } from "@quorate/state/internal";

/**
 * Uniquely identifies an effect batch by the leader's term and a counter within that term.
 *
 * Simply counting applied batches wouldn't be unique. Suppose the proposal for batch 5 times out
 * and the leader creates another batch 5. If the first one commits after all, batch 6 would be
 * accepted even though it depends on the writes of the second.
 */
export type BatchName = { readonly term: number; readonly counter: number };

/** A slice of an encoded batch. The batch only takes effect when its last fragment is applied. */
export type Fragment = {
  readonly type: "fragment";
  readonly name: BatchName;
  /** The zero-based position of this fragment within the batch. */
  readonly position: number;
  readonly isLast: boolean;
  readonly bytes: Uint8Array;
};

export type LayerEntry =
  | Fragment
  /**
   * A no-op entry. Once it's applied, every earlier batch has either been applied or been lost for
   * good.
   */
  | { readonly type: "barrier"; readonly name: BatchName }
  /** The first entry of a restored cluster. `restoredAt` is in ms since the Unix epoch. */
  | { readonly type: "restore"; readonly restoredAt: number };

/** The maximum size of a fragment entry, excluding its payload. */
export const FRAGMENT_HEADER_BYTES = 32;

const kinds = { fragment: 0x30, barrier: 0x31, restore: 0x32 } as const;
/** Unused kinds up to this value are reserved for future versions of Quorate. */
const LAST_RESERVED_KIND = 0x3f;

// The annotation lets bundlers drop the encoder from applications that only use `RaftNode`.
const writer = /* @__PURE__ */ new Encoder();

export function isSameName(one: BatchName, other: BatchName): boolean {
  return one.term === other.term && one.counter === other.counter;
}

export function encodeEntry(entry: LayerEntry): Uint8Array {
  writer.byte(kinds[entry.type]);
  if (entry.type === "restore") writer.value(entry.restoredAt);
  else writer.values(entry.name.term, entry.name.counter);
  if (entry.type === "fragment") {
    writer.values(entry.position, entry.isLast);
    writer.raw(entry.bytes);
  }
  return writer.takePooled();
}

/**
 * Decodes a log entry. Returns undefined if the entry wasn't written by this layer, for example
 * because it was proposed directly to the Raft node. All nodes ignore those entries.
 *
 * Throws `QUORATE_VERSION_MISMATCH/log` if the entry was written by a newer version of Quorate.
 * Newer nodes will apply it, so ignoring it would cause this node's state to diverge.
 */
export function decodeEntry(bytes: Uint8Array): LayerEntry | undefined {
  try {
    return readEntry(new Decoder(bytes));
  } catch (error) {
    if (fullCodeOf(error) === "QUORATE_INPUT_INVALID/malformedBytes") return undefined;
    throw error;
  }
}

/**
 * Builds the fatal error for a log entry or snapshot that this version of Quorate is too old to
 * read.
 */
export function versionUnknown(found: string): QuorateError {
  const message = `the cluster's data contains ${found}, which this version of Quorate can't read`;
  return new QuorateError({ code: "QUORATE_VERSION_MISMATCH", reason: "log", message });
}

/**
 * Builds the error for a node that finds `@quorate/sqlite` data but wasn't started with the SQLite
 * engine.
 */
export function databaseFound(place: "log" | "snapshot"): QuorateError {
  const message = `the ${place} contains a SQLite database, but this node was started without one`;
  return new QuorateError({ code: "QUORATE_STORAGE_MISMATCH", reason: "database", message });
}

export function readName(reader: Decoder): BatchName {
  return { term: reader.wholeNumber(0), counter: reader.wholeNumber(0) };
}

function readEntry(reader: Decoder): LayerEntry | undefined {
  const kind = reader.byte();
  switch (kind) {
    case kinds.fragment:
      return {
        type: "fragment",
        name: readName(reader),
        position: reader.wholeNumber(0),
        isLast: reader.value() === true,
        bytes: reader.rest(),
      };
    case kinds.barrier:
      return { type: "barrier", name: readName(reader) };
    case kinds.restore:
      return { type: "restore", restoredAt: reader.wholeNumber(0) };
    default:
      if (kind < kinds.fragment || kind > LAST_RESERVED_KIND) return undefined;
      throw versionUnknown(`an entry of kind ${kind}`);
  }
}

/**
 * Returns the command to pass to `writeNewCluster` as the first entry of a restored cluster, which
 * causes `onRestore` to run. `restoredAt` is in milliseconds since the Unix epoch and defaults to
 * the current time.
 */
export function restoreCommand(restoredAt: number = Date.now()): Uint8Array {
  checkArgument(schema.count, "restoredAt", restoredAt);
  return encodeEntry({ type: "restore", restoredAt });
}
