// The bytes of a whole state. Equal states give equal bytes: tables in the order of their names, keys in the order in which they
// were added, answers in the order of the log.

import { QuorateError } from "@quorate/contracts";
import { Contents, versionUnknown } from "./contents.ts";
import type { HashParts } from "./data-hash.ts";
import type { State } from "./definition.ts";
import { DataReader, DataWriter } from "./encoding.ts";
import type { KeptCall, KeptKey, SessionView } from "./kept-answers.ts";
import { readResult, writeResult } from "./result.ts";
import type { TableView } from "./table-store.ts";

const FORMAT = "quorate-state-1";
const PIECE_BYTES = 16 * 1024;

/** Returns the state of this moment in pieces that are made one after the other, while commands go on. */
export function takeSnapshot(contents: Contents): Iterable<Uint8Array> {
  const writer = new DataWriter();
  const { now, term, termMs, index, rules, journal, answers, hashes } = contents;
  writer.values(FORMAT, now, term, termMs, index, rules, ...journal.hash.parts, hashes.kept.length);
  for (const kept of hashes.kept) writer.values(kept.index, kept.hash);
  const tables = contents.tables.filter(({ size }) => size > 0).map((table) => table.view());
  return writePieces(writer, { tables, ...answers.view() });
}

type SnapshotParts = {
  readonly tables: readonly TableView[];
  readonly sessions: readonly SessionView[];
  readonly keys: readonly KeptKey[];
};

function* writePieces(
  writer: DataWriter,
  { tables, sessions, keys }: SnapshotParts,
): Generator<Uint8Array> {
  writer.value(tables.length);
  for (const { name, size, entries } of tables) {
    writer.values(name, size);
    for (const [key, value] of entries) {
      writer.value(key);
      writer.value(value);
      if (writer.length >= PIECE_BYTES) yield writer.take();
    }
  }
  writer.value(sessions.length);
  for (const { id, usedAt, acknowledgedBelow, calls } of sessions) {
    writer.values(id, usedAt, acknowledgedBelow, calls.length);
    for (const [sequence, call] of calls) {
      writer.value(sequence);
      writeCall(writer, call);
      if (writer.length >= PIECE_BYTES) yield writer.take();
    }
  }
  writer.value(keys.length);
  for (const kept of keys) {
    writer.values(kept.key, ...kept.request, kept.keptUntil);
    writeCall(writer, kept);
    if (writer.length >= PIECE_BYTES) yield writer.take();
  }
  yield writer.take();
}

function writeCall(writer: DataWriter, { result, sizeBytes }: KeptCall): void {
  writer.value(sizeBytes);
  writeResult(writer, result);
}

function readCall(reader: DataReader): KeptCall {
  return { sizeBytes: reader.wholeNumber(0), result: readResult(reader) };
}

/** Reads a snapshot into new contents. Throws `QUORATE_SNAPSHOT_CORRUPT`, or `QUORATE_VERSION_UNKNOWN` for an unknown table. */
export function readSnapshot(bytes: Uint8Array, state: State): Contents {
  try {
    return read(new DataReader(bytes), new Contents(state));
  } catch (error) {
    if (error instanceof QuorateError && error.code === "QUORATE_VERSION_UNKNOWN") throw error;
    throw new QuorateError({
      code: "QUORATE_SNAPSHOT_CORRUPT",
      message: `the snapshot of the state cannot be read: ${error instanceof Error ? error.message : String(error)}`,
      hint: "remove the data directory and let the other servers bring this one up to date",
      cause: error,
    });
  }
}

function read(reader: DataReader, contents: Contents): Contents {
  const format = reader.text();
  if (format !== FORMAT) reader.fail(`format "${format}", expected "${FORMAT}"`);
  contents.now = reader.wholeNumber(0);
  contents.term = reader.wholeNumber(0);
  contents.termMs = reader.wholeNumber(0);
  contents.index = reader.wholeNumber(0);
  const rules = reader.value();
  if (rules !== undefined) contents.enforce(rules);
  const hash = readHash(reader);
  contents.hashes.kept = reader.list(() => ({ index: reader.wholeNumber(1), hash: reader.text() }));
  for (let tables = reader.wholeNumber(0); tables > 0; tables -= 1) readTable(reader, contents);
  for (const session of reader.list(() => readSession(reader)))
    contents.answers.loadSession(session);
  for (const key of reader.list(() => readKey(reader))) contents.answers.addKey(key);
  reader.end();
  contents.journal.hash.parts = hash;
  return contents;
}

function readTable(reader: DataReader, contents: Contents): void {
  const name = reader.text();
  const table = contents.table(name);
  if (table === undefined) throw versionUnknown(`the table "${name}"`);
  for (let keys = reader.wholeNumber(0); keys > 0; keys -= 1) {
    const key = reader.text();
    const value = reader.value();
    if (table.has(key)) reader.fail(`a key of table "${name}" is there twice`);
    table.load(key, value === undefined ? reader.fail("no value") : value);
  }
}

function readSession(reader: DataReader): SessionView {
  const [id, usedAt, acknowledgedBelow] = [
    reader.wholeNumber(1),
    reader.wholeNumber(0),
    reader.wholeNumber(1),
  ];
  const calls = reader.list(() => [reader.wholeNumber(1), readCall(reader)] as const);
  return { id, usedAt, acknowledgedBelow, calls };
}

function readKey(reader: DataReader): KeptKey {
  return {
    key: reader.text(),
    request: readHash(reader),
    keptUntil: reader.wholeNumber(0),
    ...readCall(reader),
  };
}

function readHash(reader: DataReader): HashParts {
  return [reader.wholeNumber(-(2 ** 31)), reader.wholeNumber(-(2 ** 31))];
}
