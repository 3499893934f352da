// The changes that one effect batch makes to the sessions and the cached answers, and their bytes.
// committed/answer-cache.ts applies them.

import type { Decoder, Encoder, OpenedSession } from "@quorate/state/internal";

/** The first answer to a call. Every duplicate of the call receives it. */
export type CachedAnswer = {
  /** Detects a different request that uses the same sequence number or key. */
  readonly requestHash: number;
  /** Undefined for a retry that is started but has not run. See poison-guard.ts. */
  readonly outcome: Uint8Array | undefined;
  /** For a retry that is started, the `clearedStarts` of its request. */
  readonly clearedStarts?: number;
  /** The index and term of the batch in the log. Both are 0 while the batch is pending. */
  index: number;
  term: number;
};

/** The calls of one session within a batch. */
export type SessionUse = {
  acknowledgedBelow: number;
  /** By sequence number. */
  readonly answers: Map<number, CachedAnswer>;
};

/** A call with a request id that was answered by its key, with the answer of an earlier batch. */
export type Duplicate = {
  readonly session: number;
  readonly sequence: number;
  readonly key: string;
};

/** The estimated memory of the objects around a cached outcome. */
export const OVERHEAD_BYTES = 400;

export function sizeOf({ outcome }: CachedAnswer): number {
  return OVERHEAD_BYTES + (outcome?.length ?? 0);
}

export class CacheChanges {
  /** The sessions that the batch opens. */
  readonly opened: OpenedSession[] = [];
  /** The sessions that have requests in the batch, by their numbers. */
  readonly used: Map<number, SessionUse> = new Map();
  /** The sessions that were closed or have expired. */
  readonly ended: Set<number> = new Set();
  /** The new answers by idempotency key. */
  readonly keys: Map<string, CachedAnswer> = new Map();
  readonly duplicates: Duplicate[] = [];
  /**
   * How long the keys of this batch are kept. It is logged, so that a later leader with a shorter
   * window does not delete them early.
   */
  readonly keyWindowMs: number;
  /** The memory of the new answers. Only the leader counts it. */
  sizeBytes = 0;

  constructor(keyWindowMs: number) {
    this.keyWindowMs = keyWindowMs;
  }

  static read(reader: Decoder): CacheChanges {
    const changes = new CacheChanges(reader.wholeNumber(1));
    for (const opened of reader.list(() => readOpened(reader))) changes.opened.push(opened);
    const sessionCount = reader.wholeNumber(0);
    for (let position = 0; position < sessionCount; position += 1) {
      const session = reader.wholeNumber(1);
      const acknowledgedBelow = reader.wholeNumber(1);
      const { answers } = changes.use(session, acknowledgedBelow);
      for (let count = reader.wholeNumber(0); count > 0; count -= 1) {
        const sequence = reader.wholeNumber(1);
        answers.set(sequence, readAnswer(reader));
      }
    }
    for (const session of reader.list(() => reader.wholeNumber(1))) changes.ended.add(session);
    for (let count = reader.wholeNumber(0); count > 0; count -= 1) {
      const key = reader.string();
      changes.keys.set(key, readAnswer(reader));
    }
    for (const duplicate of reader.list(() => readDuplicate(reader))) {
      changes.duplicates.push(duplicate);
    }
    return changes;
  }

  write(writer: Encoder): void {
    writer.values(this.keyWindowMs, this.opened.length);
    for (const opened of this.opened) writeOpened(writer, opened);
    writer.value(this.used.size);
    for (const [session, { acknowledgedBelow, answers }] of this.used) {
      writer.values(session, acknowledgedBelow, answers.size);
      for (const [sequence, answer] of answers) {
        writer.value(sequence);
        writeAnswer(writer, answer);
      }
    }
    writer.value(this.ended.size);
    for (const session of this.ended) writer.value(session);
    writer.value(this.keys.size);
    for (const [key, answer] of this.keys) {
      writer.value(key);
      writeAnswer(writer, answer);
    }
    writer.value(this.duplicates.length);
    for (const { session, sequence, key } of this.duplicates) {
      writer.values(session, sequence, key);
    }
  }

  /** Records that a session is in use, and which answers its caller has received. */
  use(session: number, acknowledgedBelow: number): SessionUse {
    const use = this.used.get(session);
    if (use === undefined) {
      const first = { acknowledgedBelow, answers: new Map() };
      this.used.set(session, first);
      return first;
    }
    // Requests may arrive out of order, and an older request acknowledges fewer answers.
    use.acknowledgedBelow = Math.max(use.acknowledgedBelow, acknowledgedBelow);
    return use;
  }
}

export function writeOpened(writer: Encoder, opened: OpenedSession): void {
  writer.values(opened.session, opened.secret, opened.maxInFlight, opened.timeoutMs);
}

export function readOpened(reader: Decoder): OpenedSession {
  return {
    session: reader.wholeNumber(1),
    secret: reader.string(),
    maxInFlight: reader.wholeNumber(1),
    timeoutMs: reader.wholeNumber(1),
  };
}

export function writeAnswer(writer: Encoder, answer: CachedAnswer): void {
  writer.value(answer.requestHash);
  writer.value(answer.outcome);
  if (answer.outcome === undefined) writer.value(answer.clearedStarts ?? 0);
}

export function readAnswer(reader: Decoder): CachedAnswer {
  const requestHash = reader.wholeNumber(0);
  // `value` copies the bytes. A view would keep the whole entry in memory while the answer is
  // cached.
  const outcome = reader.value();
  if (outcome === undefined) {
    return { requestHash, outcome, clearedStarts: reader.wholeNumber(0), index: 0, term: 0 };
  }
  if (!(outcome instanceof Uint8Array)) reader.fail("an outcome expected");
  return { requestHash, outcome, index: 0, term: 0 };
}

function readDuplicate(reader: Decoder): Duplicate {
  return { session: reader.wholeNumber(1), sequence: reader.wholeNumber(1), key: reader.string() };
}
