// The changes that one effect batch makes to the sessions and the cached results, and their bytes.
// committed/result-cache.ts applies them.

import type { Decoder, Encoder, OpenedSession } from "@quorate/state/internal";

/** The first result of a call. Every duplicate of the call receives it. */
export type CachedResult = {
  /** Detects a different request that uses the same sequence number or key. */
  readonly requestHash: number;
  /** Undefined for a retry that is started but has not run. See poison-guard.ts. */
  readonly completion: Uint8Array | undefined;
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
  readonly results: Map<number, CachedResult>;
};

/** A call with a request id that was found by its key, with the result of an earlier batch. */
export type Duplicate = {
  readonly session: number;
  readonly sequence: number;
  readonly key: string;
};

/** The estimated memory of the objects around a cached completion. */
export const OVERHEAD_BYTES = 400;

export function sizeOf({ completion }: CachedResult): number {
  return OVERHEAD_BYTES + (completion?.length ?? 0);
}

export class CacheChanges {
  /** The sessions that the batch opens. */
  readonly opened: OpenedSession[] = [];
  /** The sessions that have requests in the batch, by their numbers. */
  readonly used: Map<number, SessionUse> = new Map();
  /** The sessions that were closed or have expired. */
  readonly ended: Set<number> = new Set();
  /** The new results by idempotency key. */
  readonly keys: Map<string, CachedResult> = new Map();
  readonly duplicates: Duplicate[] = [];
  /**
   * How long the keys of this batch are kept. It is logged, so that a later leader with a shorter
   * window does not delete them early.
   */
  readonly keyWindowMs: number;
  /** The memory of the new results. Only the leader counts it. */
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
      const { results } = changes.use(session, acknowledgedBelow);
      for (let count = reader.wholeNumber(0); count > 0; count -= 1) {
        const sequence = reader.wholeNumber(1);
        results.set(sequence, readResult(reader));
      }
    }
    for (const session of reader.list(() => reader.wholeNumber(1))) changes.ended.add(session);
    for (let count = reader.wholeNumber(0); count > 0; count -= 1) {
      const key = reader.string();
      changes.keys.set(key, readResult(reader));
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
    for (const [session, { acknowledgedBelow, results }] of this.used) {
      writer.values(session, acknowledgedBelow, results.size);
      for (const [sequence, result] of results) {
        writer.value(sequence);
        writeResult(writer, result);
      }
    }
    writer.value(this.ended.size);
    for (const session of this.ended) writer.value(session);
    writer.value(this.keys.size);
    for (const [key, result] of this.keys) {
      writer.value(key);
      writeResult(writer, result);
    }
    writer.value(this.duplicates.length);
    for (const { session, sequence, key } of this.duplicates) {
      writer.values(session, sequence, key);
    }
  }

  /** Records that a session is in use, and which results its caller has received. */
  use(session: number, acknowledgedBelow: number): SessionUse {
    const use = this.used.get(session);
    if (use === undefined) {
      const first = { acknowledgedBelow, results: new Map() };
      this.used.set(session, first);
      return first;
    }
    // Requests may arrive out of order, and an older request acknowledges fewer results.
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

export function writeResult(writer: Encoder, result: CachedResult): void {
  writer.value(result.requestHash);
  writer.value(result.completion);
  if (result.completion === undefined) writer.value(result.clearedStarts ?? 0);
}

export function readResult(reader: Decoder): CachedResult {
  const requestHash = reader.wholeNumber(0);
  // `value` copies the bytes. A view would keep the whole entry in memory while the result is
  // cached.
  const completion = reader.value();
  if (completion === undefined) {
    return { requestHash, completion, clearedStarts: reader.wholeNumber(0), index: 0, term: 0 };
  }
  if (!(completion instanceof Uint8Array)) reader.fail("a completion expected");
  return { requestHash, completion, index: 0, term: 0 };
}

function readDuplicate(reader: Decoder): Duplicate {
  return { session: reader.wholeNumber(1), sequence: reader.wholeNumber(1), key: reader.string() };
}
