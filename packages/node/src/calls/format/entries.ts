// The entries that the call layer appends to the log, and their bytes.

import { fullCodeOf, QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { Decoder, Encoder } from "@quorate/state/internal";

/**
 * The unique name of an effect batch: the term of its leader, and a counter within that term.
 *
 * A count of applied batches would not be unique. Suppose that the proposal of batch 5 times out,
 * and the leader makes another batch 5. If the first batch 5 commits after all, batch 6 would be
 * accepted, although it builds on the writes of the second.
 */
export type BatchName = { readonly term: number; readonly counter: number };

/** A range of the bytes of a batch. A batch takes effect with its last fragment. */
export type Fragment = {
  readonly type: "fragment";
  readonly name: BatchName;
  /** The position within the batch, from 0. */
  readonly position: number;
  readonly isLast: boolean;
  readonly bytes: Uint8Array;
};

export type LayerEntry =
  | Fragment
  /** An entry without effect. When it is applied, every earlier batch is applied or lost. */
  | { readonly type: "barrier"; readonly name: BatchName }
  /** The first entry of a restored cluster. `restoredAt` counts ms since 1970. */
  | { readonly type: "restore"; readonly restoredAt: number };

/** The largest size of a fragment's entry without its `bytes`. */
export const FRAGMENT_HEADER_BYTES = 32;

const kinds = { fragment: 0x30, barrier: 0x31, restore: 0x32 } as const;
/** The kinds up to this value are reserved for later versions of Quorate. */
const LAST_RESERVED_KIND = 0x3f;

// The annotation keeps the encoder out of bundles that use only `RaftNode`.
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
 * Returns undefined for bytes that this layer has not written, such as a direct proposal to the
 * Raft node. Every node ignores such an entry.
 *
 * Throws `QUORATE_VERSION_MISMATCH/log` for an entry of a later version of Quorate. Newer nodes
 * apply that entry, so ignoring it would make this node's state diverge.
 */
export function decodeEntry(bytes: Uint8Array): LayerEntry | undefined {
  try {
    return readEntry(new Decoder(bytes));
  } catch (error) {
    if (fullCodeOf(error) === "QUORATE_INPUT_INVALID/malformedBytes") return undefined;
    throw error;
  }
}

/** The error that stops a node whose version of Quorate is too old for the log or a snapshot. */
export function versionUnknown(found: string): QuorateError {
  const message = `the data of the cluster has ${found}, which this version of Quorate cannot read`;
  return new QuorateError({ code: "QUORATE_VERSION_MISMATCH", reason: "log", message });
}

/** Returns the error of a node that finds data of `@quorate/sqlite`, but lacks its engine. */
export function databaseFound(place: "log" | "snapshot"): QuorateError {
  const message = `the ${place} contains a SQLite database, but this node was started without it`;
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
 * Returns the first command of a restored state, for `writeNewCluster`. It runs `onRestore`.
 * `restoredAt` counts ms since 1970. Default: now.
 */
export function restoreCommand(restoredAt: number = Date.now()): Uint8Array {
  checkArgument(schema.count, "restoredAt", restoredAt);
  return encodeEntry({ type: "restore", restoredAt });
}
