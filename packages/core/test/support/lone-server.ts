// Runs a single core without a cluster. The test stands in for the other servers and the disk.

import {
  type Entry,
  type Message,
  Raft,
  type RaftOptions,
  type Ready,
  type RestoredState,
  type TermRun,
} from "../../src/index.ts";
import { READ_LEASE_MS } from "../../src/internal.ts";

/** Encodes a command string as UTF-8. */
export function bytes(command: string): Uint8Array {
  return new TextEncoder().encode(command);
}

/** Returns an entry's command as a string, or "·" for an empty entry. */
export function text(entry: Entry): string {
  return entry.kind === "empty" ? "·" : new TextDecoder().decode(entry.data);
}

/**
 * Returns a log with one entry for each of the given terms. For example, `logOf(1, 1, 2)` has three
 * entries.
 */
export function logOf(...terms: readonly number[]): readonly Entry[] {
  return terms.map((term, position) => entryOf(position + 1, term));
}

/** Returns a command entry. The command defaults to the entry's index and term, such as "2:1". */
export function entryOf(index: number, term: number, command = `${index}:${term}`): Entry {
  return { index, term, kind: "command", data: bytes(command) };
}

/** Returns the persisted state of a server with the given log, term and vote. */
export function restoredFrom(
  entries: readonly Entry[],
  term: number,
  votedFor?: string,
): RestoredState {
  const log = {
    base: { index: 0, term: 0 },
    lastIndex: entries.length,
    termRuns: termRunsOf(entries),
  };
  const configurations = entries.filter(({ kind }) => kind === "configuration");
  return { hardState: { term, votedFor }, log, configurations, applied: 0 };
}

export function termRunsOf(entries: readonly Entry[]): readonly TermRun[] {
  return entries
    .filter((entry, position) => entry.term !== entries[position - 1]?.term)
    .map((entry) => ({ firstIndex: entry.index, term: entry.term }));
}

type LoneOptions = Partial<RaftOptions> & {
  readonly members?: readonly string[];
  readonly log?: readonly Entry[];
  readonly term?: number;
  readonly votedFor?: string;
};

/** A single core whose writes only complete when the test allows them to. Its ID defaults to n1. */
export class LoneServer {
  readonly raft: Raft;
  readonly id: string;
  readonly disk: Entry[];
  readonly applied: Entry[] = [];
  now = 0;
  /** Writes that the core has issued but the test hasn't completed yet. */
  readonly pendingWrites: NonNullable<Ready["write"]>[] = [];

  constructor({
    members = ["n1", "n2", "n3"],
    log = [],
    term = 0,
    votedFor,
    ...options
  }: LoneOptions = {}) {
    this.id = options.id ?? "n1";
    this.disk = [...log];
    this.raft = new Raft(
      {
        id: this.id,
        configuration: { voters: members, learners: [] },
        random: () => 0.5,
        checkInvariants: true,
        ...options,
      },
      restoredFrom(log, term, votedFor),
    );
    this.raft.tick(0);
  }

  /**
   * Drains the core's output. Log reads are served immediately, but writes stay pending until
   * {@link completeWrites} is called.
   */
  ready(): Ready {
    const ready = this.raft.ready();
    if (ready.write !== undefined) this.pendingWrites.push(ready.write);
    for (const { logReadId, firstIndex, lastIndex } of ready.logReads) {
      this.raft.logRead(logReadId, this.disk.slice(firstIndex - 1, lastIndex));
    }
    for (const entry of ready.committed) {
      this.applied.push(entry);
      this.raft.applied(entry.index);
    }
    return ready;
  }

  /** Completes all pending writes in order, and returns the messages that were waiting for them. */
  completeWrites(): readonly Message[] {
    for (const write of this.pendingWrites.splice(0)) {
      if (write.truncateFrom !== undefined) this.disk.splice(write.truncateFrom - 1);
      this.disk.push(...write.entries);
      this.raft.persisted(write.sequence);
    }
    return this.ready().messages;
  }

  /** Completes all pending writes and returns every message that the core sends. */
  messages(): readonly Message[] {
    const messages: Message[] = [];
    for (let isBusy = true; isBusy;) {
      const { logReads, messages: said } = this.ready();
      messages.push(...said);
      isBusy = logReads.length > 0 || this.pendingWrites.length > 0;
      if (this.pendingWrites.length > 0) messages.push(...this.completeWrites());
    }
    return messages;
  }

  /** Delivers a message, completes all writes, and returns the messages that the core sends. */
  tell(message: DistributiveOmit<Message, "to">, incarnation?: string): readonly Message[] {
    this.raft.step({ ...message, to: this.id, incarnation }, this.now);
    return this.messages();
  }

  /** Advances the clock one millisecond at a time, and returns the messages sent along the way. */
  wait(ms: number): readonly Message[] {
    const said: Message[] = [];
    for (const end = this.now + ms; this.now < end;) {
      this.now += 1;
      if (this.now >= this.raft.nextDeadline()) this.raft.tick(this.now);
      said.push(...this.messages());
    }
    return said;
  }

  /**
   * Like `win`, but also waits for any previous leader's read leases to expire. Nothing can commit
   * until then, so a test that expects no commit would otherwise pass for the wrong reason.
   */
  elect(stores?: ReadonlyMap<string, string>): void {
    const hadLeader = this.raft.status().lastIndex > 0;
    this.win(stores);
    if (hadLeader) this.wait(READ_LEASE_MS);
  }

  /**
   * Elects the core leader for the next term by granting it every vote. `stores` maps voter IDs to
   * their incarnations.
   */
  win(stores: ReadonlyMap<string, string> = new Map()): void {
    this.wait(this.raft.nextDeadline() - this.now);
    const { configuration } = this.raft.status();
    const others = configuration.voters.filter((voter) => voter !== this.id);
    for (const from of others) {
      const { term } = this.raft.status();
      this.tell(
        { type: "preVoteResponse", from, term, campaignTerm: term + 1, granted: true },
        stores.get(from),
      );
    }
    for (const from of others) {
      this.tell(
        { type: "voteResponse", from, term: this.raft.status().term, granted: true },
        stores.get(from),
      );
    }
  }
}

/**
 * Elects a plain `Raft` instance leader at time `now` by granting it every vote. Writes become
 * durable immediately.
 */
export function electByHand(raft: Raft, now: number): void {
  const { id, term, configuration } = raft.status();
  const others = configuration.voters.filter((voter) => voter !== id);
  const persist = () => {
    const { write } = raft.ready();
    if (write !== undefined) raft.persisted(write.sequence);
  };
  raft.tick(now);
  for (const from of others) {
    raft.step(
      { type: "preVoteResponse", from, to: id, term, campaignTerm: term + 1, granted: true },
      now,
    );
  }
  persist();
  for (const from of others) {
    raft.step({ type: "voteResponse", from, to: id, term: term + 1, granted: true }, now);
  }
  persist();
}

type DistributiveOmit<T, K extends string> = T extends unknown ? Omit<T, K> : never;
