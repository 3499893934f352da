// One running node. It connects the published core to a clock, a network, a disk and a service.
// docs/library/driver.md describes these duties.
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
  /** The time by which `fireTimer` has put this node's clock forward. */
  #skippedMs = 0;
  /** The last time that the core was told. Its status is as old as that. */
  #toldAt = 0;

  constructor(options: RaftOptions, surroundings: Surroundings) {
    this.#surroundings = surroundings;
    this.raft = new Raft(options, surroundings.disk.restore());
    this.service = new Service(this.raft, surroundings.disk.snapshot);
    this.tick();
  }

  /** The time until the election timeout, or for a leader until its next heartbeat. */
  get timerMs(): number {
    return this.raft.nextDeadline() - this.#now;
  }

  /** The longest election timeout that this node can draw. */
  get maxTimeoutMs(): number {
    return this.raft.options.timing.electionTimeoutMs[1];
  }

  /** True while the leader lease makes this follower reject votes. */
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

  /** Puts this node's clock forward to its next deadline. */
  fireTimer(): void {
    this.#skippedMs += Math.max(0, Math.ceil(this.timerMs));
    this.tick();
  }

  receive(message: Message): void {
    const { disk, send } = this.#surroundings;
    this.raft.step(message, this.#now);
    this.#performOutputs();
    // Each response to a heartbeat triggers the snapshot, so a lost snapshot is sent again.
    if (message.type === "heartbeatResponse" && needsSnapshot(this.raft, message.from)) {
      send(snapshotRequest(this.raft, message.from, disk.snapshot));
    }
  }

  accept(call: Call): void {
    this.service.accept(call);
    this.#performOutputs();
  }

  /** Replaces the applied entries with a snapshot. */
  compact(): void {
    const base = this.raft.compact(this.service.appliedIndex);
    this.#surroundings.disk.saveSnapshot({ ...base, state: this.service.state });
    this.#performOutputs();
  }

  get #now(): number {
    return this.#surroundings.now() + this.#skippedMs;
  }

  /** Performs outputs until none is left, because each completion can release further outputs. */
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

/** True if performing these outputs passes new inputs to the core. */
function reportsBack({ write, committed, logReads, snapshotChunks }: Ready): boolean {
  return write !== undefined || committed.length + logReads.length + snapshotChunks.length > 0;
}
