// Computes the size and checksum of this node's state at the index requested by comparison.ts.
//
// Calling `snapshot` blocks every node at the same time. Announcing that as a pause would delay
// failover, so a node only computes digests while they're too quick to trigger an election. After
// a slow one, it waits before it tries again, because the cause may just have been a busy host.

import { messageOf, type StateMachine } from "@quorate/contracts";
import { crc32, schema } from "@quorate/contracts/adapter-kit";
import { inEmptyContext, snapshotChunks } from "@quorate/contracts/internal";
import type { Loop } from "../loop/loop.ts";
import type { Replica } from "../loop/replica.ts";
import type { Blocking } from "./blocking.ts";
import type { SnapshotWork } from "./snapshots.ts";

const MiB = 2 ** 20;
const MAX_BYTES = 4 * MiB;
const PAUSE_MS_PER_MIB = 60_000;
/**
 * Limits comparisons to 1% of the node's time, for snapshots that are small but slow to produce,
 * such as compressed ones.
 */
const PAUSE_PER_BLOCKED_TIME = 100;
/** A snapshot is too slow to compare if it takes this share of the minimum election timeout. */
const SLOW_SHARE = 1 / 3;
/**
 * Adaptive timeouts grow after two noticeable delays within 10 s, which would slow down failover.
 * To avoid that, we wait `pauseMs` after any digest that takes more than `share` of the minimum
 * election timeout.
 */
const NOTICEABLE = { share: 1 / 10, pauseMs: 15_000 };
/** Each retry of a snapshot that really is slow can cost an election, so back off quickly. */
const RETRY = { firstMs: 180_000, factor: 8, maxMs: 86_400_000 };

/**
 * A summary of a node's state. `checksum` is the CRC-32 of the state machine's `snapshot` output.
 */
export type Digest = { readonly sizeBytes: number; readonly checksum: number };

export const digestSchema: schema.Schema = schema.object<Digest>({
  sizeBytes: schema.count,
  checksum: schema.count,
});

export type DigestParts = {
  readonly machine: StateMachine<never, unknown, unknown>;
  readonly replica: Replica<never, unknown, unknown>;
  readonly snapshots: SnapshotWork | undefined;
  readonly blocking: Blocking;
};

type Request = { readonly index: number; readonly resolve: (digest: Digest | undefined) => void };
/** Why a node's state can't be compared. */
type Reason = "tooLarge" | "slow" | "failed";

export class Digests {
  readonly #loop: Loop;
  readonly #parts: DigestParts;
  #request: Request | undefined;
  #pausedUntilMs = -Infinity;
  /** If the state was too large to compare, the index of the latest stored snapshot at the time. */
  #tooLargeAtSnapshot: number | undefined;
  /** How long the last digest blocked this node for. */
  #blockedMs = 0;
  /** The last value of `Blocking.lastSnapshotMs` that has been taken into account. */
  #seenSnapshotMs = 0;
  /** Set while the latest measurement is too slow. */
  #retry: { readonly atMs: number; readonly waitMs: number } | undefined;
  readonly #reported = new Set<Reason>();

  constructor(loop: Loop, parts: DigestParts) {
    this.#loop = loop;
    this.#parts = parts;
  }

  /**
   * The highest index that can be applied right now. While a digest is pending, batches are cut
   * short so that the state machine stops exactly at the requested index.
   */
  get applyLimit(): number {
    return this.#request?.index ?? Infinity;
  }

  /** The earliest time at which the leader may start another comparison. */
  get pausedUntilMs(): number {
    return this.#pausedUntilMs;
  }

  /**
   * Resolves with a digest of the state once this node has applied `index`. Resolves with undefined
   * if the node is already past that index, can't read its state, or receives another request
   * first.
   */
  requestAt(index: number): Promise<Digest | undefined> {
    this.#request?.resolve(undefined);
    const { promise, resolve } = Promise.withResolvers<Digest | undefined>();
    this.#request = { index, resolve };
    this.onStateChanged();
    return promise;
  }

  /** Must be called whenever a batch of entries is applied or a snapshot is installed. */
  onStateChanged(): void {
    const request = this.#request;
    const { index } = this.#parts.replica.last;
    if (request === undefined || index < request.index) return;
    this.#request = undefined;
    const isReadable = index === request.index && this.#isMachineIdle();
    request.resolve(isReadable ? this.#digestIfCheap() : undefined);
  }

  /**
   * Returns true if this node is sitting out comparisons because a recent digest or ordinary
   * snapshot was too slow. The first time that happens, it also reports an incident.
   */
  checkTooSlow(): boolean {
    const ms = this.#parts.blocking.lastSnapshotMs;
    // An ordinary snapshot may produce its chunks lazily, so a quick one doesn't excuse a digest.
    const isEvidence = ms > this.#limitMs() || this.#blockedMs <= this.#limitMs();
    if (ms !== this.#seenSnapshotMs && isEvidence) this.#onMeasured(ms);
    return this.#retry !== undefined && this.#loop.clock.now() < this.#retry.atMs;
  }

  #onMeasured(ms: number): void {
    this.#seenSnapshotMs = this.#parts.blocking.lastSnapshotMs;
    if (ms <= this.#limitMs()) {
      this.#retry = undefined;
      return;
    }
    const longerMs = this.#retry === undefined ? RETRY.firstMs : RETRY.factor * this.#retry.waitMs;
    const waitMs = Math.min(longerMs, RETRY.maxMs);
    this.#retry = { atMs: this.#loop.clock.now() + waitMs, waitMs };
    const cause =
      `\`snapshot()\` blocked the node for ${Math.round(ms)} ms, ` +
      `and the limit for comparisons is ${Math.round(this.#limitMs())} ms`;
    this.#reportOnce("slow", cause);
  }

  #timeoutMs(): number {
    return this.#loop.raft.options.timing.electionTimeoutMs[0];
  }

  #limitMs(): number {
    return SLOW_SHARE * this.#timeoutMs();
  }

  get #isKnownToBeLarge(): boolean {
    const { latestIndex = 0, latestBytes = 0 } = this.#parts.snapshots ?? {};
    // Once the state is too large, don't check again until the next snapshot is stored, since
    // that's the only free way to find out whether it has shrunk.
    return latestBytes > MAX_BYTES || this.#tooLargeAtSnapshot === latestIndex;
  }

  #isMachineIdle(): boolean {
    const { machine, replica, snapshots } = this.#parts;
    // A `zeroCopy` state machine is allowed to assume that only one snapshot is read at a time.
    const isBeingRead = machine.zeroCopy === true && snapshots?.isTaking === true;
    return !replica.isBusy && !replica.isStopped && !isBeingRead;
  }

  #digestIfCheap(): Digest | undefined {
    if (this.checkTooSlow()) return undefined;
    try {
      const outcome = this.#isKnownToBeLarge ? "tooLarge" : this.#digestAndPause();
      if (outcome === "tooLarge") {
        this.#tooLargeAtSnapshot = this.#parts.snapshots?.latestIndex ?? 0;
        this.#reportOnce("tooLarge", `its snapshot is larger than ${MAX_BYTES / MiB} MiB`);
      }
      return typeof outcome === "string" ? undefined : outcome;
    } catch (error) {
      const cause = `the state machine's \`snapshot()\` method failed: ${messageOf(error)}`;
      this.#reportOnce("failed", cause);
      return undefined;
    }
  }

  #digestAndPause(): ReturnType<typeof digestOf> {
    const { clock } = this.#loop;
    const { machine, blocking } = this.#parts;
    const startMs = clock.now();
    const isOverdue = () => clock.now() - startMs > this.#limitMs();
    let outcome: ReturnType<typeof digestOf>;
    try {
      outcome = inEmptyContext(() => digestOf(machine, isOverdue));
    } finally {
      // A `snapshot` that throws can be just as slow as one that succeeds.
      this.#blockedMs = clock.now() - startMs;
      this.#onMeasured(this.#blockedMs);
    }
    const sizeBytes = typeof outcome === "string" ? 0 : outcome.sizeBytes;
    this.#pausedUntilMs = startMs + this.#pauseMsAfter(sizeBytes);
    // Without `zeroCopy`, an ordinary snapshot blocks for as long as a full digest, so record the
    // time. An abandoned digest only gives a lower bound, but that's still useful if it was slow.
    const isInformative = typeof outcome !== "string" || isOverdue();
    if (isInformative && machine.zeroCopy !== true) blocking.record(this.#blockedMs);
    this.#seenSnapshotMs = blocking.lastSnapshotMs;
    return outcome;
  }

  #pauseMsAfter(sizeBytes: number): number {
    const forSizeMs = (PAUSE_MS_PER_MIB * sizeBytes) / MiB;
    const forTimeMs = PAUSE_PER_BLOCKED_TIME * this.#blockedMs;
    const wasNoticeable = this.#blockedMs > NOTICEABLE.share * this.#timeoutMs();
    return Math.max(forSizeMs, forTimeMs, wasNoticeable ? NOTICEABLE.pauseMs : 0);
  }

  #reportOnce(reason: Reason, cause: string): void {
    if (this.#reported.has(reason)) return;
    this.#reported.add(reason);
    const { raft, publish } = this.#loop;
    const detail =
      `the state on node "${raft.options.id}" can't be compared ` +
      `with the other nodes: ${cause}`;
    publish({ type: "incident", code: "QUORATE_SNAPSHOTS_NOT_COMPARED", reason, detail });
  }
}

/** Computes the state's digest, giving up as soon as the snapshot proves too large or too slow. */
function digestOf(
  machine: DigestParts["machine"],
  isOverdue: () => boolean,
): Digest | "tooLarge" | "slow" {
  let sizeBytes = 0;
  let checksum = 0;
  let isFirstChunk = true;
  for (const chunk of snapshotChunks(machine.snapshot())) {
    sizeBytes += chunk.byteLength;
    if (sizeBytes > MAX_BYTES) return "tooLarge";
    // Always finish the first chunk. Most snapshots have only one, and we've already paid for it.
    if (!isFirstChunk && isOverdue()) return "slow";
    isFirstChunk = false;
    checksum = crc32(chunk, checksum);
  }
  return { sizeBytes, checksum };
}
