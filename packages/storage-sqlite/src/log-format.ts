// The format of the log's database: its tables, and the checksums that SQLite does not have. Each entry's checksum covers its
// index and the previous checksum, so that damaged, missing and moved rows are detected. The state contains both ends of this
// chain.

import { crc32 } from "node:zlib";
import type { Entry, EntryKind, HardState, StoreIdentity } from "@quorate/contracts";
import { logCorrupt } from "@quorate/contracts/adapter-kit";
import type { DatabaseKind } from "./open-database.ts";

/** The database of a log. */
export const logDatabase: DatabaseKind = {
  fileName: "log.sqlite",
  // "QrtL"
  applicationId: 0x5172744c,
  formatVersion: 1,
  tables: [
    "CREATE TABLE state (id INTEGER PRIMARY KEY, content TEXT NOT NULL, checksum INTEGER NOT NULL) STRICT",
    "CREATE TABLE entries (entry_index INTEGER PRIMARY KEY, term INTEGER NOT NULL, kind TEXT NOT NULL, " +
      "checksum INTEGER NOT NULL, data BLOB NOT NULL) STRICT",
  ],
  damaged: logCorrupt,
};

/** An index of the log, with the checksum of everything up to it. */
export type ChainLink = { readonly index: number; readonly term: number; readonly checksum: number };

/** Everything except the entries: one row, rewritten with every transaction. */
export type LogState = {
  /** A random id, chosen when the log is created, so that entries of two logs cannot be mixed. */
  readonly logId: string;
  readonly identity: StoreIdentity | null;
  readonly term: number;
  /** Null without a vote, because JSON has no undefined. */
  readonly votedFor: string | null;
  /** The link before the first entry. */
  readonly base: ChainLink;
  /** The link of the last entry, or the base if the log is empty. */
  readonly last: ChainLink;
};

const kindCodes: Readonly<Record<EntryKind, number>> = { command: 1, configuration: 2, empty: 3 };

/** Returns the stored kind, or undefined if it is not valid. */
export function kindOf(text: unknown): EntryKind | undefined {
  return typeof text === "string" && Object.hasOwn(kindCodes, text) ? (text as EntryKind) : undefined;
}

/** Returns the first link of a log's chain. */
export function baseLink(logId: string, { index, term }: { readonly index: number; readonly term: number }): ChainLink {
  return { index, term, checksum: crc32(`${logId} ${index} ${term}`) };
}

const header = new DataView(new ArrayBuffer(28));
const headerBytes = new Uint8Array(header.buffer);

/** Returns the checksum of an entry after one with the checksum `previous`. */
export function entryChecksum(previous: number, { index, term, kind, data }: Entry): number {
  header.setUint32(0, previous);
  header.setFloat64(4, index);
  header.setFloat64(12, term);
  header.setUint32(20, kindCodes[kind]);
  header.setUint32(24, data.length);
  const checksum = crc32(headerBytes);
  // Node 22 returns 0 for an empty buffer, whatever the previous checksum is.
  return data.length === 0 ? checksum : crc32(data, checksum);
}

export function freshState(logId: string): LogState {
  const base = baseLink(logId, { index: 0, term: 0 });
  return { logId, identity: null, term: 0, votedFor: null, base, last: base };
}

export function hardStateOf({ term, votedFor }: LogState): HardState {
  return { term, votedFor: votedFor ?? undefined };
}

/** Encodes the state as the content and checksum of its row. */
export function encodeState(state: LogState): readonly [content: string, checksum: number] {
  const content = JSON.stringify(state);
  return [content, crc32(content)];
}

/** Decodes the state of a row. Returns undefined if the row is damaged. */
export function decodeState(row: Readonly<Record<string, unknown>> | undefined): LogState | undefined {
  const content = row?.["content"];
  if (typeof content !== "string" || crc32(content) !== row?.["checksum"]) return undefined;
  // The checksum proves that `encodeState` wrote this content.
  return JSON.parse(content) as LogState;
}
