// Computes the size and the checksum of this node's state at the index that comparison.ts requests.
// `snapshot` blocks all nodes at the same time, so this file also limits how often it runs.

import { messageOf, type StateMachine } from "@quorate/contracts";
import { crc32, schema } from "@quorate/contracts/adapter-kit";
import { inEmptyContext, snapshotChunks } from "@quorate/contracts/internal";
import type { Loop } from "../driver/loop.ts";
import type { Replica } from "../driver/replica.ts";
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
};

type Request = { readonly index: number; readonly resolve: (digest: Digest | undefined) => void };

export class Digests {
  readonly #loop: Loop;
  readonly #parts: DigestParts;
  #request: Request | undefined;
  #pausedUntilMs = -Infinity;
  /** Set when the state was too large: the index of the latest stored snapshot at that time. */
  #tooLargeAtSnapshot: number | undefined;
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
  at(index: number): Promise<Digest | undefined> {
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
    if (request === undefined || index < request.index) return;
    this.#request = undefined;
    const isReadable = index === request.index && this.#isMachineIdle();
    request.resolve(isReadable ? this.#digestIfSmall() : undefined);
  }

  #isMachineIdle(): boolean {
    const { machine, replica, snapshots } = this.#parts;
    // A machine with `zeroCopy` may rely on the node reading one snapshot at a time.
    const isBeingRead = machine.zeroCopy === true && snapshots?.isTaking === true;
    return !replica.isBusy && !isBeingRead;
  }

  #digestIfSmall(): Digest | undefined {
    const { latestIndex = 0, latestBytes = 0 } = this.#parts.snapshots ?? {};
    // Only the next stored snapshot can show without cost that the state has shrunk.
    if (this.#tooLargeAtSnapshot === latestIndex) return undefined;
    try {
      const digest = latestBytes > MAX_BYTES ? undefined : this.#digestAndPause();
      if (digest !== undefined) return digest;
      this.#tooLargeAtSnapshot = latestIndex;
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
    const forSizeMs = (PAUSE_MS_PER_MIB * (digest?.sizeBytes ?? 0)) / MiB;
    const forTimeMs = PAUSE_PER_BLOCKED_TIME * (clock.now() - startMs);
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
