// A startup self-test that captures, undoes and applies a write on a scratch database. Those
// operations depend on two of SQLite's file formats, and on file writes being immediately visible
// through memory mappings. If either assumption didn't hold, a node would silently serve incorrect
// data.

import { readFileSync, writeFileSync } from "node:fs";
import { Reader } from "../engine/reader.ts";
import { Writer } from "../engine/writer.ts";
import { checksumsPath, databasePath } from "../pages/file-names.ts";
import { CHECKSUM_BYTES, checksumOf, emptyDatabase } from "../pages/page.ts";
import { decodePart } from "../replication/effects.ts";
import { ReplicatedPages } from "../replication/replicated-pages.ts";
import { emptySummary } from "../replication/summary.ts";
import { Connection, type Setup } from "../sql/connection.ts";
import { DatabaseFiles } from "../wal/database-files.ts";

const limits = { checkpointFrames: Infinity, largeFrames: Infinity, partPages: Infinity };

/**
 * Runs the self-test in `directory`, which must be empty. Throws if any step gives the wrong result
 * or if `setup` fails.
 */
export function runSelfTest(directory: string, setup: Setup | undefined): void {
  const name = { directory, generation: 0 };
  const checksum = Buffer.alloc(CHECKSUM_BYTES);
  checksum.writeUInt32LE(checksumOf(emptyDatabase()));
  writeFileSync(databasePath(name), emptyDatabase());
  writeFileSync(checksumsPath(name), checksum);
  const files = new DatabaseFiles(name);
  try {
    replicate(new ReplicatedPages({ files, limits, onCorruption }, emptySummary()));
    if (setup !== undefined) new Connection(files, "writer", { setup }).close();
  } finally {
    files.close();
  }
  if (!readFileSync(databasePath(name)).equals(emptyDatabase())) {
    throw new Error("SQLite unexpectedly ran its own checkpoint");
  }
}

function replicate(pages: ReplicatedPages): void {
  const writer = new Writer(pages, { setup: undefined });
  const reader = new Reader(pages.versions, { setup: undefined });
  const write = (sql: string): Uint8Array => {
    writer.write({ place: "alone", statements: [{ sql }] }, () => new Uint8Array(0));
    return pages.seal() ?? new Uint8Array(0);
  };
  const expectText = (expected: string, step: string): void => {
    const text = reader.read([{ sql: "select text from steps" }])[0]?.rows[0]?.[0];
    if (text !== expected) throw new Error(`a read returned ${String(text)} after ${step}`);
  };
  try {
    write("create table steps as select 'a' as text");
    pages.confirm();
    const effects = write("update steps set text = text || 'b'");
    write("update steps set text = text || 'x'");
    expectText("a", "capturing a write");
    writer.close();
    pages.undo();
    pages.apply(decodePart(effects)).next();
    expectText("ab", "undoing and reapplying a write");
    write("update steps set text = text || 'c'");
    pages.confirm();
    expectText("abc", "writing on top of an applied write");
  } finally {
    writer.close();
    reader.close();
  }
}

function onCorruption(pageNumber: number): never {
  throw new Error(`page ${pageNumber} doesn't match its checksum`);
}
