// Saves and loads snapshots of a `CommittedState`. The encoding is deterministic, so equal states
// produce identical bytes. A snapshot has the following sections, in order:
//
//   position    the last effect batch, the revision and the cluster time, and then any key notes
//   fragments   the fragments of an incomplete batch, if there is one
//   results     sessions and cached results
//   engines     one section per engine

import { fullCodeOf, messageOf } from "@quorate/contracts";
import { Decoder, Encoder } from "@quorate/state/internal";
import { ResultCache, type Session } from "../committed/result-cache.ts";
import type { CommittedState, CopyingEngine } from "../committed/committed-state.ts";
import type { CachedKey } from "../committed/key-cache.ts";
import {
  type CachedResult,
  readResult,
  readOpened,
  writeResult,
  writeOpened,
} from "./cache-changes.ts";
import {
  databaseFound,
  decodeEntry,
  encodeEntry,
  type Fragment,
  readName,
  versionUnknown,
} from "./entries.ts";
import { framed, FrameReader, snapshotCorrupt } from "./frames.ts";
import { type KeyNote, notesOf, readNotes, writeNotes } from "./key-notes.ts";

const FORMAT = "quorate-calls-1";
/**
 * Marks a snapshot that starts with database pages. `@quorate/sqlite` prepends the pages, and
 * strips them again before loading the sections.
 */
export const DATABASE_PREFIX = "QSQL";
const CHUNK_BYTES = 16 * 1024;
const NOTES_PER_CHUNK = 256;
/** An engine's section ID is `firstEngine` plus its engine number. */
const sections = { position: 0, fragments: 1, results: 2, firstEngine: 16 } as const;
/** Record types in the `results` section. */
const records = { session: 0, sessionResult: 1, keyedResult: 2 } as const;

type SessionView = Omit<Session, "results"> & {
  readonly results: readonly (readonly [sequence: number, CachedResult])[];
};

/**
 * Captures a point-in-time snapshot and returns an iterator over its chunks. The chunks are encoded
 * lazily, but aren't affected by later changes to the state.
 */
export function takeSnapshot(state: CommittedState): IterableIterator<Uint8Array> {
  const position = encodePosition(state);
  const { fragments } = state.assembler;
  const sessions = Array.from(state.results.sessions.values(), viewOf);
  const keys = state.results.keys.view();
  const engines = state.engines.map((engine) => engine.snapshot()[Symbol.iterator]());
  const release = (): void => engines.forEach((chunks) => chunks.return?.());
  function* allChunks(): Generator<Uint8Array, undefined> {
    try {
      yield* framed(sections.position, [position]);
      yield* framed(sections.position, encodeNotes(position, keys));
      for (const fragment of fragments) yield* framed(sections.fragments, [encodeEntry(fragment)]);
      yield* framed(sections.results, encodeResults(sessions, keys));
      for (const [number, chunks] of engines.entries()) {
        yield* framed(sections.firstEngine + number, { [Symbol.iterator]: () => chunks });
      }
    } finally {
      release();
    }
  }
  const chunks = allChunks();
  const snapshot = {
    next: () => chunks.next(),
    // Release the engines here as well, because a generator doesn't run its `finally` block if it
    // was never started.
    return: () => {
      release();
      return chunks.return(undefined);
    },
    [Symbol.iterator]: () => snapshot,
  };
  return snapshot;
}

/**
 * Replaces `state` with the contents of a snapshot. Rejects with `QUORATE_SNAPSHOT_CORRUPT` or
 * `QUORATE_VERSION_MISMATCH/log` if the snapshot can't be read.
 */
export async function loadSnapshot(
  state: CommittedState<CopyingEngine>,
  chunks: AsyncIterable<Uint8Array>,
): Promise<void> {
  const frames = new FrameReader(chunks);
  try {
    await loadSections(state, frames);
  } catch (error) {
    if (fullCodeOf(error) !== "QUORATE_INPUT_INVALID/malformedBytes") throw error;
    throw snapshotCorrupt(messageOf(error), error);
  } finally {
    await frames.close();
  }
}

async function loadSections(
  state: CommittedState<CopyingEngine>,
  frames: FrameReader,
): Promise<void> {
  if (await frames.startsWith(DATABASE_PREFIX)) throw databaseFound("snapshot");
  if ((await frames.nextSection()) !== sections.position) {
    throw snapshotCorrupt("it wasn't written by a node that uses replicated tables");
  }
  state.results = new ResultCache();
  state.assembler.discard();
  const notes = new Map<string, KeyNote>();
  for await (const chunk of frames.chunks(sections.position)) {
    const reader = new Decoder(chunk);
    loadPosition(state, reader);
    for (const [key, note] of readNotes(reader)) notes.set(key, note);
  }
  for await (const chunk of frames.chunks(sections.fragments)) {
    state.assembler.add(decodeFragment(chunk));
  }
  for await (const chunk of frames.chunks(sections.results)) {
    loadResults(state.results, chunk, notes);
  }
  for (const [number, engine] of state.engines.entries()) {
    await engine.restore(frames.chunks(sections.firstEngine + number));
  }
  const unknown = await frames.nextSection();
  if (unknown !== undefined) throw versionUnknown(`snapshot section ${unknown}`);
}

function encodePosition(state: CommittedState): Uint8Array {
  const { lastBatch, revision, elapsedMs, restoredAt, results } = state;
  const writer = new Encoder();
  writer.values(FORMAT, lastBatch.term, lastBatch.counter, revision, elapsedMs);
  writer.values(results.lastSession, results.keys.completeSinceMs, restoredAt);
  return writer.take();
}

/** Every chunk repeats the position, because that's all that a release without notes reads. */
function* encodeNotes(position: Uint8Array, keys: readonly CachedKey[]): Generator<Uint8Array> {
  const writer = new Encoder();
  for (let start = 0; start < keys.length; start += NOTES_PER_CHUNK) {
    const slice = keys.slice(start, start + NOTES_PER_CHUNK);
    const notes = notesOf(slice.map(({ key, result }) => [key, result]));
    if (notes.length === 0) continue;
    writer.raw(position);
    writeNotes(writer, notes);
    yield writer.take();
  }
}

function loadPosition(state: CommittedState<CopyingEngine>, reader: Decoder): void {
  const format = reader.string();
  if (format !== FORMAT) throw versionUnknown(`a snapshot in format "${format}"`);
  state.lastBatch = readName(reader);
  state.revision = reader.wholeNumber(0);
  state.elapsedMs = reader.wholeNumber(0);
  state.results.lastSession = reader.wholeNumber(0);
  state.results.keys.completeSinceMs = reader.wholeNumber(0);
  const restoredAt = reader.value();
  state.restoredAt = typeof restoredAt === "number" ? restoredAt : undefined;
}

function decodeFragment(chunk: Uint8Array): Fragment {
  const entry = decodeEntry(chunk);
  if (entry?.type !== "fragment") throw snapshotCorrupt("a batch fragment is corrupted");
  return entry;
}

function viewOf(session: Session): SessionView {
  return { ...session, results: session.results.entries().toSorted(([a], [b]) => a - b) };
}

function* encodeResults(
  sessions: readonly SessionView[],
  keys: readonly CachedKey[],
): Generator<Uint8Array> {
  const writer = new Encoder();
  for (const { opened, usedAtMs, acknowledgedBelow, results } of sessions) {
    writer.byte(records.session);
    writeOpened(writer, opened);
    writer.values(usedAtMs, acknowledgedBelow);
    for (const [sequence, result] of results) {
      writer.values(records.sessionResult, opened.session, sequence);
      writePlacedResult(writer, result);
      if (writer.length >= CHUNK_BYTES) yield writer.take();
    }
    if (writer.length >= CHUNK_BYTES) yield writer.take();
  }
  for (const { key, windowMs, keptUntilMs, result } of keys) {
    writer.values(records.keyedResult, key, windowMs, keptUntilMs);
    writePlacedResult(writer, result);
    if (writer.length >= CHUNK_BYTES) yield writer.take();
  }
  if (writer.length > 0) yield writer.take();
}

function loadResults(
  results: ResultCache,
  chunk: Uint8Array,
  notes: ReadonlyMap<string, KeyNote>,
): void {
  const reader: Decoder = new Decoder(chunk);
  while (!reader.isAtEnd) {
    const kind = reader.byte();
    if (kind === records.session) {
      const opened = readOpened(reader);
      const usedAtMs = reader.wholeNumber(0);
      const session = results.open(opened, usedAtMs);
      session.acknowledgedBelow = reader.wholeNumber(1);
    } else if (kind === records.sessionResult) {
      const session = results.sessions.get(reader.wholeNumber(1));
      if (session === undefined) reader.fail("found a result for an unknown session");
      results.save(session, reader.wholeNumber(1), readPlacedResult(reader));
    } else if (kind === records.keyedResult) {
      const key = reader.string();
      const windowMs = reader.wholeNumber(1);
      const keptUntilMs = reader.wholeNumber(0);
      const result = readPlacedResult(reader);
      if (notes.has(key)) result.note = notes.get(key);
      results.keys.add({ key, result, windowMs, keptUntilMs, isReplaced: false });
    } else {
      reader.fail(`unknown record kind ${kind}`);
    }
  }
}

/**
 * Writes a result along with its index and term. Batches don't need these, because they're implied
 * by the log entry.
 */
function writePlacedResult(writer: Encoder, result: CachedResult): void {
  writeResult(writer, result);
  writer.values(result.index, result.term);
}

function readPlacedResult(reader: Decoder): CachedResult {
  const result = readResult(reader);
  result.index = reader.wholeNumber(1);
  result.term = reader.wholeNumber(1);
  return result;
}
