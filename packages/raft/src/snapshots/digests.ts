// Computes the size and checksum of this node's state at the index requested by comparison.ts.
// Calling `snapshot` blocks every node at the same time, so this file also limits how often that
// happens.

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

export class Digests {
  readonly #loop: Loop;
  readonly #parts: DigestParts;
  #request: Request | undefined;
  #pausedUntilMs = -Infinity;
  /** If the state was too large to compare, the index of the latest stored snapshot at the time. */
  #tooLargeAtSnapshot: number | undefined;
  #isAnnouncing = false;
  #hasReported = false;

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
    if (request === undefined || index < request.index || this.#isAnnouncing) return;
    const { blocking, snapshots } = this.#parts;
    const willRead = index === request.index && !this.#isKnownToBeLarge;
    const announcing = willRead
      ? blocking.announce("digest", snapshots?.latestBytes ?? 0)
      : undefined;
    if (announcing === undefined) this.#respond(request);
    else void this.#respondAfter(announcing, request);
  }

  get #isKnownToBeLarge(): boolean {
    const { latestIndex = 0, latestBytes = 0 } = this.#parts.snapshots ?? {};
    // Once the state is too large, don't check again until the next snapshot is stored, since
    // that's the only free way to find out whether it has shrunk.
    return latestBytes > MAX_BYTES || this.#tooLargeAtSnapshot === latestIndex;
  }

  /**
   * Responds once the pause has been announced. In the meantime, `applyLimit` holds the state
   * machine at the requested index.
   */
  async #respondAfter(announcing: Promise<void>, request: Request): Promise<void> {
    this.#isAnnouncing = true;
    await announcing;
    this.#isAnnouncing = false;
    if (this.#request === request) this.#respond(request);
    this.#parts.blocking.end("digest");
    // A new request may have arrived while we were waiting, so check again.
    this.onStateChanged();
    this.#loop.scheduleTurn();
  }

  #respond({ index, resolve }: Request): void {
    this.#request = undefined;
    const isReadable = index === this.#parts.replica.last.index && this.#isMachineIdle();
    resolve(isReadable ? this.#digestIfSmall() : undefined);
  }

  #isMachineIdle(): boolean {
    const { machine, replica, snapshots } = this.#parts;
    // A `zeroCopy` state machine is allowed to assume that only one snapshot is read at a time.
    const isBeingRead = machine.zeroCopy === true && snapshots?.isTaking === true;
    return !replica.isBusy && !replica.isStopped && !isBeingRead;
  }

  #digestIfSmall(): Digest | undefined {
    try {
      const digest = this.#isKnownToBeLarge ? undefined : this.#digestAndPause();
      if (digest !== undefined) return digest;
      this.#tooLargeAtSnapshot = this.#parts.snapshots?.latestIndex ?? 0;
      this.#reportOnce("tooLarge", `its snapshot is larger than ${MAX_BYTES / MiB} MiB`);
    } catch (error) {
      this.#reportOnce(
        "failed",
        `the state machine's \`snapshot()\` method failed: ${messageOf(error)}`,
      );
    }
    return undefined;
  }

  #digestAndPause(): Digest | undefined {
    const { clock } = this.#loop;
    const startMs = clock.now();
    const digest = inEmptyContext(() => digestOf(this.#parts.machine));
    const blockedMs = clock.now() - startMs;
    this.#parts.blocking.record("digest", blockedMs);
    const forSizeMs = (PAUSE_MS_PER_MIB * (digest?.sizeBytes ?? 0)) / MiB;
    const forTimeMs = PAUSE_PER_BLOCKED_TIME * blockedMs;
    this.#pausedUntilMs = startMs + Math.max(forSizeMs, forTimeMs);
    return digest;
  }

  #reportOnce(reason: "tooLarge" | "failed", cause: string): void {
    if (this.#hasReported) return;
    this.#hasReported = true;
    const { raft, publish } = this.#loop;
    const detail =
      `the state on node "${raft.options.id}" can't be compared ` +
      `with the other nodes: ${cause}`;
    publish({ type: "incident", code: "QUORATE_SNAPSHOTS_NOT_COMPARED", reason, detail });
  }
}

/**
 * Computes the state's digest, giving up and returning undefined as soon as the snapshot exceeds
 * `MAX_BYTES`.
 */
function digestOf(machine: DigestParts["machine"]): Digest | undefined {
  let sizeBytes = 0;
  let checksum = 0;
  for (const chunk of snapshotChunks(machine.snapshot())) {
    sizeBytes += chunk.byteLength;
    if (sizeBytes > MAX_BYTES) return undefined;
    checksum = crc32(chunk, checksum);
  }
  return { sizeBytes, checksum };
}
