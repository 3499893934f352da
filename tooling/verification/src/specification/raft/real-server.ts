// Wraps a real Raft core and a simulated disk, and turns the specification's events into calls to
// the core's public API.

import type { Entry, HardState, LogWrite, Message, Raft, RestoredState } from "@quorate/core";
import type * as Spec from "./trace.ts";
import {
  BOOTSTRAP_ENTRY,
  HEARTBEAT_MS,
  TICK_MS,
  toChanges,
  toCommand,
  toIncarnation,
} from "./translate.ts";

/** The core implementation under test, which may contain an injected bug. */
export type Core = { readonly Raft: typeof Raft };

type Stored = HardState & { readonly log: readonly Entry[] };

const EMPTY_DISK: Stored = { term: 0, votedFor: undefined, log: [] };
/**
 * Used as the upper bound for timeouts, so that timers only fire when the specification says so.
 */
const NEVER_MS = 1e9;

export class RealServer {
  readonly id: string;
  raft: Raft;
  disk = EMPTY_DISK;
  writes: LogWrite[] = [];
  /** The reads that were confirmed in the last turn. */
  confirmed: readonly Spec.Confirmed[] = [];
  /** Maps the core's `readId` to the specification's read number. */
  readonly #reads = new Map<number, number>();
  #lastRequestId = 0;
  readonly #core: Core;
  readonly #timeoutMs: number;
  #incarnation = 1;
  #mayBootstrap = true;

  constructor(core: Core, { id, timerAt }: Spec.Server) {
    this.#core = core;
    this.id = id;
    // A new server's timer starts at time 0, so its first deadline equals the election timeout.
    this.#timeoutMs = timerAt * TICK_MS;
    this.raft = this.#start(0);
  }

  /** The in-memory log, which is what the disk will contain once all pending writes complete. */
  get log(): readonly Entry[] {
    return this.writes.reduce(written, this.disk).log;
  }

  read(number: number): void {
    const result = this.raft.readIndex({ forward: true });
    if (result.accepted) this.#reads.set(result.readId, number);
  }

  /** Handles any event except reads and incoming messages. */
  perform(event: Spec.Event, now: number): void {
    const { raft } = this;
    switch (event.tag) {
      case "Timeout":
      case "Campaign":
        return raft.campaign(now);
      case "Propose":
        return void raft.propose(toCommand(event.value));
      case "Heartbeat":
        raft.expectPause(event.value * TICK_MS, now);
        raft.checkPeers(now);
        return raft.tick(now);
      case "Reconfigure":
        return this.#reconfigure(event.value);
      case "HandOver":
        return void raft.transferLeadership(event.value, now);
      case "Disconnect":
        return raft.reportDisconnect(raft.status().leaderId ?? this.id, now);
      case "Persist":
        return this.#persist(now);
      case "Permit":
        this.#mayBootstrap = event.value;
        return raft.allowBootstrap(event.value);
      case "Wipe":
        this.#incarnation += 1;
        this.disk = EMPTY_DISK;
        return this.#restart(now);
      case "Restart":
        return this.#restart(now);
      default:
    }
  }

  /** Processes the core's output, queuing any disk write, and returns the outgoing messages. */
  endTurn(now: number): readonly Message[] {
    const { write, messages, committed, logReads, confirmedReads } = this.raft.ready(now);
    this.confirmed = confirmedReads.map(({ readId, index }) => ({
      read: this.#reads.get(readId) ?? 0,
      index,
    }));
    for (const message of messages) {
      if (message.type === "readIndexRequest") this.#lastRequestId = message.requestId;
    }
    if (write !== undefined) this.writes.push(write);
    for (const { index } of committed) this.raft.applied(index);
    for (const { logReadId, firstIndex, lastIndex } of logReads) {
      this.raft.logRead(logReadId, this.log.slice(firstIndex - 1, lastIndex));
    }
    const incarnation = toIncarnation(this.#incarnation);
    return messages.map((message) => ({ ...message, incarnation }));
  }

  #start(now: number): Raft {
    const raft = new this.#core.Raft(
      {
        id: this.id,
        incarnation: toIncarnation(this.#incarnation),
        configuration: BOOTSTRAP_ENTRY,
        // Return almost 0, because the shortest timeout is the most likely to break the server's
        // promise not to campaign. This exact value also makes request IDs continue from where they
        // left off after a restart, as they do in the specification.
        random: () => this.#lastRequestId / 2 ** 48,
        timing: {
          electionTimeoutMs: [this.#timeoutMs, NEVER_MS],
          heartbeatMs: HEARTBEAT_MS,
          diskStallMs: NEVER_MS,
          adaptive: true,
        },
        protection: { checkQuorum: false },
        membership: { readmission: "manual" },
      },
      restored(this.disk),
    );
    raft.allowBootstrap(this.#mayBootstrap);
    preventChangesOfVoters(raft);
    raft.tick(now);
    return raft;
  }

  #restart(now: number): void {
    this.writes = [];
    this.raft = this.#start(now);
  }

  #persist(now: number): void {
    const write = this.writes.shift();
    if (write === undefined) return;
    this.disk = written(this.disk, write);
    this.raft.persisted(write.sequence, now);
  }

  #reconfigure(change: Spec.Change): void {
    const { raft } = this;
    const changes = toChanges(change, raft.latestConfiguration.configuration.voters);
    raft.reportInitialVoters(new Map());
    raft.proposeConfiguration({ changes, force: true });
    preventChangesOfVoters(raft);
  }
}

/**
 * Stops the core from promoting a readmitted server on its own schedule, so that the specification
 * controls the timing. This works because the core won't change the voters while a member reports
 * an empty list of initial voters.
 */
function preventChangesOfVoters(raft: Raft): void {
  raft.reportInitialVoters(new Map(["a", "b", "c", "d"].map((id) => [id, []])));
}

function written(disk: Stored, { hardState, truncateFrom, entries }: LogWrite): Stored {
  const kept = disk.log.filter(({ index }) => truncateFrom === undefined || index < truncateFrom);
  return { ...disk, ...hardState, log: [...kept, ...entries] };
}

function restored({ term, votedFor, log }: Stored): RestoredState {
  const firstOfTerms = log.filter((entry, position) => entry.term !== log[position - 1]?.term);
  const termRuns = firstOfTerms.map((entry) => ({ firstIndex: entry.index, term: entry.term }));
  return {
    hardState: { term, votedFor },
    log: { base: { index: 0, term: 0 }, lastIndex: log.length, termRuns },
    configurations: log.filter(({ kind }) => kind === "configuration"),
    applied: 0,
  };
}
