// Computes the size and the checksum of this node's state at the index that comparison.ts requests.
// `snapshot` blocks all nodes at the same time, so this file also limits how often it runs.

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
/** A `snapshot` that is small but slow, such as a compressed one, gets 1 % of the time. */
const PAUSE_PER_BLOCKED_TIME = 100;

/** `checksum` is the CRC-32 of the bytes of `snapshot`. */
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
  /** Set when the state was too large: the index of the latest stored snapshot at that time. */
  #tooLargeAtSnapshot: number | undefined;
  #isAnnouncing = false;
  #hasReported = false;

  constructor(loop: Loop, parts: DigestParts) {
    this.#loop = loop;
    this.#parts = parts;
  }

  /** The last index that may be applied now. A batch of entries is cut at the requested index. */
  get applyLimit(): number {
    return this.#request?.index ?? Infinity;
  }

  /** A leader begins no comparison before this time. */
  get pausedUntilMs(): number {
    return this.#pausedUntilMs;
  }

  /**
   * Resolves when this node has applied `index`. Resolves with undefined if the node is past that
   * index, if it cannot read its state, or if the next request arrives first.
   */
  requestAt(index: number): Promise<Digest | undefined> {
    this.#request?.resolve(undefined);
    const { promise, resolve } = Promise.withResolvers<Digest | undefined>();
    this.#request = { index, resolve };
    this.onStateChanged();
    return promise;
  }

  /** Must be called after each applied batch and after each installed snapshot. */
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
    // Only the next stored snapshot can show without cost that the state has shrunk.
    return latestBytes > MAX_BYTES || this.#tooLargeAtSnapshot === latestIndex;
  }

  /** `applyLimit` keeps the state at the requested index meanwhile. */
  async #respondAfter(announcing: Promise<void>, request: Request): Promise<void> {
    this.#isAnnouncing = true;
    await announcing;
    this.#isAnnouncing = false;
    if (this.#request === request) this.#respond(request);
    this.#parts.blocking.end("digest");
    // Another request may have replaced this one.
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
    // A machine with `zeroCopy` may rely on the node reading one snapshot at a time.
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
      this.#reportOnce("failed", `snapshot of the state machine failed: ${messageOf(error)}`);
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
    const detail = `the state of ${raft.options.id} is not compared with the others: ${cause}`;
    publish({ type: "incident", code: "QUORATE_SNAPSHOTS_NOT_COMPARED", reason, detail });
  }
}

/** Returns undefined as soon as the chunks exceed `MAX_BYTES`. */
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
