// The sessions and the committed answers, by sequence number and by idempotency key. This is the
// servers' half of "each call takes effect once" (thesis 6.3): a duplicate call gets its first
// answer from here.
//
// The cache is replicated state. An answer leaves it only when its caller acknowledges it, its
// session ends, or its key expires. leader/deduplicator.ts adds the answers of pending effect
// batches.

import { RecentMap } from "@quorate/contracts/internal";
import type { OpenedSession, Place } from "@quorate/state/internal";
import {
  type CacheChanges,
  type CachedAnswer,
  type SessionUse,
  sizeOf,
} from "../format/cache-changes.ts";
import { KeyCache } from "./key-cache.ts";

export type Session = {
  readonly opened: OpenedSession;
  /** The `elapsedMs` of the last batch with a request of the session. */
  usedAtMs: number;
  /** The caller has received the answers to all lower sequence numbers. They are discarded. */
  acknowledgedBelow: number;
  /** By sequence number. */
  readonly answers: RecentMap<CachedAnswer>;
};

export type AnswersSize = {
  readonly sessions: number;
  readonly idempotencyKeys: number;
  /** The memory of the cached answers, which `maxAnswerBytes` limits. */
  readonly answerBytes: number;
};

export class AnswerCache {
  readonly keys: KeyCache = new KeyCache();
  /** The number of the session that was opened last. */
  lastSession = 0;
  readonly #sessions = new Map<number, Session>();
  #sessionBytes = 0;

  get sessions(): ReadonlyMap<number, Session> {
    return this.#sessions;
  }

  get sizeBytes(): number {
    return this.#sessionBytes + this.keys.sizeBytes;
  }

  get size(): AnswersSize {
    return {
      sessions: this.#sessions.size,
      idempotencyKeys: this.keys.size,
      answerBytes: this.sizeBytes,
    };
  }

  /** Applies the changes of a batch, and records the batch's index and term in its answers. */
  commit(changes: CacheChanges, place: Place, elapsedMs: number): void {
    for (const opened of changes.opened) this.open(opened, elapsedMs);
    for (const [id, use] of changes.used) {
      for (const answer of use.answers.values()) setPlace(answer, place);
      const session = this.#sessions.get(id);
      if (session !== undefined) this.#use(session, use, elapsedMs);
    }
    // A call that was answered by its key had its effect in an earlier batch. Later duplicates must
    // report the index of that batch.
    for (const { session, sequence, key } of changes.duplicates) {
      const answer = changes.used.get(session)?.answers.get(sequence);
      const first = this.keys.get(key);
      if (answer !== undefined && first !== undefined) setPlace(answer, first);
    }
    for (const id of changes.ended) this.end(id);
    const windowMs = changes.keyWindowMs;
    for (const [key, answer] of changes.keys) {
      setPlace(answer, place);
      this.keys.add({
        key,
        answer,
        windowMs,
        keptUntilMs: elapsedMs + windowMs,
        isReplaced: false,
      });
    }
    this.keys.expire(elapsedMs);
  }

  open(opened: OpenedSession, usedAtMs: number): Session {
    const session = {
      opened,
      usedAtMs,
      acknowledgedBelow: 1,
      answers: new RecentMap<CachedAnswer>(),
    };
    this.#sessions.set(opened.session, session);
    this.lastSession = Math.max(this.lastSession, opened.session);
    return session;
  }

  save(session: Session, sequence: number, answer: CachedAnswer): void {
    this.#discard(session, sequence);
    session.answers.set(sequence, answer);
    this.#sessionBytes += sizeOf(answer);
  }

  end(id: number): void {
    const answers = this.#sessions.get(id)?.answers.values() ?? [];
    for (const answer of answers) this.#sessionBytes -= sizeOf(answer);
    this.#sessions.delete(id);
  }

  #use(session: Session, use: SessionUse, elapsedMs: number): void {
    session.usedAtMs = elapsedMs;
    this.#acknowledge(session, use.acknowledgedBelow);
    for (const [sequence, answer] of use.answers) {
      if (sequence >= session.acknowledgedBelow) this.save(session, sequence, answer);
    }
  }

  #acknowledge(session: Session, below: number): void {
    const from = session.acknowledgedBelow;
    if (below <= from) return;
    session.acknowledgedBelow = below;
    // `below` comes from the caller and can be huge. A loop up to it could take hours.
    if (below - from > session.opened.maxInFlight) {
      for (const [sequence] of session.answers.entries()) {
        if (sequence < below) this.#discard(session, sequence);
      }
      return;
    }
    for (let sequence = from; sequence < below; sequence += 1) this.#discard(session, sequence);
  }

  #discard({ answers }: Session, sequence: number): void {
    const answer = answers.get(sequence);
    if (answer === undefined) return;
    answers.delete(sequence);
    this.#sessionBytes -= sizeOf(answer);
  }
}

function setPlace(answer: CachedAnswer, { index, term }: Place): void {
  answer.index = index;
  answer.term = term;
}
