// One real core with a disk, driven by the events of the specification through its public methods.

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

/** The core that is compared. It may have a planted mistake. */
export type Core = { readonly Raft: typeof Raft };

type Stored = HardState & { readonly log: readonly Entry[] };

const EMPTY_DISK: Stored = { term: 0, votedFor: undefined, log: [] };
/** The upper bounds of all timeouts. So no timer fires unless the specification says so. */
const NEVER_MS = 1e9;

export class RealServer {
  readonly id: string;
  raft: Raft;
  disk = EMPTY_DISK;
  writes: LogWrite[] = [];
  /** The reads that the last turn has confirmed. */
  confirmed: readonly Spec.Confirmed[] = [];
  /** The specification's number for each `readId` of the core. */
  readonly #reads = new Map<number, number>();
  #lastRequestId = 0;
  readonly #core: Core;
  readonly #timeoutMs: number;
  #incarnation = 1;
  #mayBootstrap = true;

  constructor(core: Core, { id, timerAt }: Spec.Server) {
    this.#core = core;
    this.id = id;
    // The timer of a new server fires after one timeout, from the time 0.
    this.#timeoutMs = timerAt * TICK_MS;
    this.raft = this.#start(0);
  }

  /** The log in memory: the disk after all writes in progress. */
  get log(): readonly Entry[] {
    return this.writes.reduce(written, this.disk).log;
  }

  read(number: number): void {
    const result = this.raft.readIndex({ forward: true });
    if (result.accepted) this.#reads.set(result.readId, number);
  }

  /** Performs an event other than a read or the arrival of a message. */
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

  /** Starts the write, and returns the messages that leave. */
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
        // Nearly 0, because the shortest timeout comes closest to breaking a promise. With this
        // value, the numbers of requests continue after a restart, as in the specification.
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
 * The core promotes a readmitted server at a time of its own choice. While a member lists no
 * initial voters it cannot, so the specification chooses the time.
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
