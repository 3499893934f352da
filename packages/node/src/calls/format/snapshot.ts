// Writes and loads the snapshot of a `CommittedState`. Equal states give equal bytes. The sections
// are, in this order:
//
//   position    the last effect batch, the revision and the time
//   fragments   the fragments of a batch that is not complete yet
//   answers     the sessions and the cached answers
//   engines     one section for each engine

import { fullCodeOf, messageOf } from "@quorate/contracts";
import { Decoder, Encoder } from "@quorate/state/internal";
import { AnswerCache, type Session } from "../committed/answer-cache.ts";
import type { CommittedState } from "../committed/committed-state.ts";
import type { CachedKey } from "../committed/key-cache.ts";
import {
  type CachedAnswer,
  readAnswer,
  readOpened,
  writeAnswer,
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

const FORMAT = "quorate-calls-1";
/** `@quorate/sqlite` puts its pages before the sections, and removes them before it loads those. */
const DATABASE_PREFIX = "QSQL";
const CHUNK_BYTES = 16 * 1024;
/** The section of an engine is `firstEngine` plus its number. */
const sections = { position: 0, fragments: 1, answers: 2, firstEngine: 16 } as const;
/** The kinds of records in the section `answers`. */
const records = { session: 0, sessionAnswer: 1, keyedAnswer: 2 } as const;

type SessionView = Omit<Session, "answers"> & {
  readonly answers: readonly (readonly [sequence: number, CachedAnswer])[];
};

/**
 * Captures the current state, and returns an iterator over its chunks. The chunks are encoded on
 * demand, and later changes of the state do not affect them.
 */
export function takeSnapshot(state: CommittedState): IterableIterator<Uint8Array> {
  const position = encodePosition(state);
  const { fragments } = state.assembler;
  const sessions = Array.from(state.answers.sessions.values(), viewOf);
  const keys = state.answers.keys.view();
  const engines = state.engines.map((engine) => engine.snapshot()[Symbol.iterator]());
  const release = (): void => engines.forEach((chunks) => chunks.return?.());
  function* allChunks(): Generator<Uint8Array, undefined> {
    try {
      yield* framed(sections.position, [position]);
      for (const fragment of fragments) yield* framed(sections.fragments, [encodeEntry(fragment)]);
      yield* framed(sections.answers, encodeAnswers(sessions, keys));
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
    // A generator that has not started does not run its `finally`, so release the engines here too.
    return: () => {
      release();
      return chunks.return(undefined);
    },
    [Symbol.iterator]: () => snapshot,
  };
  return snapshot;
}

/**
 * Replaces the state. Rejects with `QUORATE_SNAPSHOT_CORRUPT` or `QUORATE_VERSION_MISMATCH/log`.
 */
export async function loadSnapshot(
  state: CommittedState,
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

async function loadSections(state: CommittedState, frames: FrameReader): Promise<void> {
  if (await frames.startsWith(DATABASE_PREFIX)) throw databaseFound("snapshot");
  if ((await frames.nextSection()) !== sections.position) {
    throw snapshotCorrupt("it was not written for a replicated state with tables");
  }
  state.answers = new AnswerCache();
  state.assembler.discard();
  for await (const chunk of frames.chunks(sections.position)) loadPosition(state, chunk);
  for await (const chunk of frames.chunks(sections.fragments)) {
    state.assembler.add(decodeFragment(chunk));
  }
  for await (const chunk of frames.chunks(sections.answers)) loadAnswers(state.answers, chunk);
  for (const [number, engine] of state.engines.entries()) {
    await engine.restore(frames.chunks(sections.firstEngine + number));
  }
  const unknown = await frames.nextSection();
  if (unknown !== undefined) throw versionUnknown(`a snapshot with the section ${unknown}`);
}

function encodePosition(state: CommittedState): Uint8Array {
  const { lastBatch, revision, elapsedMs, restoredAt, answers } = state;
  const writer = new Encoder();
  writer.values(FORMAT, lastBatch.term, lastBatch.counter, revision, elapsedMs);
  writer.values(answers.lastSession, answers.keys.completeSinceMs, restoredAt);
  return writer.take();
}

function loadPosition(state: CommittedState, chunk: Uint8Array): void {
  const reader = new Decoder(chunk);
  const format = reader.string();
  if (format !== FORMAT) throw versionUnknown(`a snapshot in the format "${format}"`);
  state.lastBatch = readName(reader);
  state.revision = reader.wholeNumber(0);
  state.elapsedMs = reader.wholeNumber(0);
  state.answers.lastSession = reader.wholeNumber(0);
  state.answers.keys.completeSinceMs = reader.wholeNumber(0);
  const restoredAt = reader.value();
  state.restoredAt = typeof restoredAt === "number" ? restoredAt : undefined;
}

function decodeFragment(chunk: Uint8Array): Fragment {
  const entry = decodeEntry(chunk);
  if (entry?.type !== "fragment") throw snapshotCorrupt("a fragment of a batch is corrupted");
  return entry;
}

function viewOf(session: Session): SessionView {
  return { ...session, answers: session.answers.entries().toSorted(([a], [b]) => a - b) };
}

function* encodeAnswers(
  sessions: readonly SessionView[],
  keys: readonly CachedKey[],
): Generator<Uint8Array> {
  const writer = new Encoder();
  for (const { opened, usedAtMs, acknowledgedBelow, answers } of sessions) {
    writer.byte(records.session);
    writeOpened(writer, opened);
    writer.values(usedAtMs, acknowledgedBelow);
    for (const [sequence, answer] of answers) {
      writer.values(records.sessionAnswer, opened.session, sequence);
      writePlacedAnswer(writer, answer);
      if (writer.length >= CHUNK_BYTES) yield writer.take();
    }
    if (writer.length >= CHUNK_BYTES) yield writer.take();
  }
  for (const { key, windowMs, keptUntilMs, answer } of keys) {
    writer.values(records.keyedAnswer, key, windowMs, keptUntilMs);
    writePlacedAnswer(writer, answer);
    if (writer.length >= CHUNK_BYTES) yield writer.take();
  }
  if (writer.length > 0) yield writer.take();
}

function loadAnswers(answers: AnswerCache, chunk: Uint8Array): void {
  const reader: Decoder = new Decoder(chunk);
  while (!reader.isAtEnd) {
    const kind = reader.byte();
    if (kind === records.session) {
      const opened = readOpened(reader);
      const usedAtMs = reader.wholeNumber(0);
      const session = answers.open(opened, usedAtMs);
      session.acknowledgedBelow = reader.wholeNumber(1);
    } else if (kind === records.sessionAnswer) {
      const session = answers.sessions.get(reader.wholeNumber(1));
      if (session === undefined) reader.fail("an answer without its session");
      answers.save(session, reader.wholeNumber(1), readPlacedAnswer(reader));
    } else if (kind === records.keyedAnswer) {
      answers.keys.add({
        key: reader.string(),
        windowMs: reader.wholeNumber(1),
        keptUntilMs: reader.wholeNumber(0),
        answer: readPlacedAnswer(reader),
        isReplaced: false,
      });
    } else {
      reader.fail(`unknown kind of record ${kind}`);
    }
  }
}

/** Writes an answer with its index and term. In a batch, these follow from the entry. */
function writePlacedAnswer(writer: Encoder, answer: CachedAnswer): void {
  writeAnswer(writer, answer);
  writer.values(answer.index, answer.term);
}

function readPlacedAnswer(reader: Decoder): CachedAnswer {
  const answer = readAnswer(reader);
  answer.index = reader.wholeNumber(1);
  answer.term = reader.wholeNumber(1);
  return answer;
}
