// Drives a single running node by connecting the real Raft core to a simulated clock, network, disk
// and service. See docs/library/driver.md for what a driver has to do.
import { type Message, Raft, type RaftEvent, type RaftOptions, type Ready } from "@quorate/core";
import type { Call } from "./call.ts";
import type { Disk, Snapshot } from "./disk.ts";
import { Service } from "./service.ts";
import { needsSnapshot, snapshotIn, snapshotRequest } from "./snapshots.ts";

export interface Surroundings {
  readonly disk: Disk;
  readonly now: () => number;
  readonly send: (message: Message) => void;
  readonly report: (event: RaftEvent) => void;
}

export class Driver {
  readonly raft: Raft;
  readonly service: Service;
  readonly #surroundings: Surroundings;
  /** How far `fireTimer` has moved this node's clock ahead of the cluster's. */
  #skippedMs = 0;
  /** When the core was last given the time. Durations in its status are relative to this. */
  #toldAt = 0;

  constructor(options: RaftOptions, surroundings: Surroundings) {
    this.#surroundings = surroundings;
    this.raft = new Raft(options, surroundings.disk.restore());
    this.service = new Service(this.raft, surroundings.disk.snapshot);
    this.tick();
  }

  /** The time remaining until the election timeout or, on a leader, the next heartbeat. */
  get timerMs(): number {
    return this.raft.nextDeadline() - this.#now;
  }

  /** The upper bound of this node's randomized election timeout. */
  get maxTimeoutMs(): number {
    return this.raft.options.timing.electionTimeoutMs[1];
  }

  /** True while this follower rejects vote requests because of the leader lease. */
  get isBoundByLease(): boolean {
    const { leaderHeardMsAgo } = this.raft.status();
    const { protection, timing } = this.raft.options;
    if (!protection.leaderLease || leaderHeardMsAgo === undefined) return false;
    const [minTimeoutMs] = timing.electionTimeoutMs;
    return leaderHeardMsAgo + (this.#now - this.#toldAt) < minTimeoutMs;
  }

  tick(): void {
    if (this.timerMs > 0) return;
    this.raft.tick(this.#now);
    this.#performOutputs();
  }

  /** Fast-forwards this node's clock to its next deadline. */
  fireTimer(): void {
    this.#skippedMs += Math.max(0, Math.ceil(this.timerMs));
    this.tick();
  }

  receive(message: Message): void {
    const { disk, send } = this.#surroundings;
    this.raft.step(message, this.#now);
    this.#performOutputs();
    // Send the snapshot after every heartbeat response, so that it's retried if it gets lost.
    if (message.type === "heartbeatResponse" && needsSnapshot(this.raft, message.from)) {
      send(snapshotRequest(this.raft, message.from, disk.snapshot));
    }
  }

  accept(call: Call): void {
    this.service.accept(call);
    this.#performOutputs();
  }

  /** Compacts the log by replacing all applied entries with a snapshot. */
  compact(): void {
    const base = this.raft.compact(this.service.appliedIndex);
    this.#surroundings.disk.saveSnapshot({ ...base, state: this.service.state });
    this.#performOutputs();
  }

  get #now(): number {
    return this.#surroundings.now() + this.#skippedMs;
  }

  /** Drains the core's outputs. This has to loop, because completing one can produce more. */
  #performOutputs(): void {
    this.#toldAt = this.#now;
    let ready: Ready;
    do {
      ready = this.raft.ready(this.#now);
      this.#perform(ready);
    } while (reportsBack(ready));
  }

  #perform(ready: Ready): void {
    const { disk, send, report } = this.#surroundings;
    if (ready.write !== undefined) {
      disk.write(ready.write);
      this.raft.persisted(ready.write.sequence);
    }
    for (const message of ready.messages) send(message);
    for (const event of ready.events) report(event);
    for (const read of ready.logReads) this.raft.logRead(read.logReadId, disk.read(read));
    this.service.onReady(ready);
    for (const request of ready.snapshotChunks) this.#install(snapshotIn(request));
  }

  #install(snapshot: Snapshot): void {
    const { configuration } = this.raft.options;
    const position = { index: snapshot.index, term: snapshot.term, configuration };
    if (!this.raft.snapshotInstalled(position)) return;
    this.#surroundings.disk.saveSnapshot(snapshot);
    this.service.restore(snapshot);
  }
}

/** Returns true if handling this `Ready` feeds new input back into the core. */
function reportsBack({ write, committed, logReads, snapshotChunks }: Ready): boolean {
  return write !== undefined || committed.length + logReads.length + snapshotChunks.length > 0;
}
