// A leader as the source of objects: turns its log and its snapshots into uploads.

import type { Archive, Entry, SnapshotReader } from "@quorate/contracts";
import type { Loop } from "../../loop/loop.ts";
import { ChecksumReader } from "../../snapshots/checksum.ts";
import { type KeyFields, keyOf, type Writer } from "../format/keys.ts";
import { type CommitTime, putObject } from "../format/object.ts";
import { encodeSegment } from "../format/segment.ts";
import type { Timeline } from "./timeline.ts";

export type SourceParts = {
  readonly loop: Loop;
  readonly cluster: string;
  readonly timeline: Timeline;
  readonly isIdleEntry: ((entry: Entry) => boolean) | undefined;
};

/** These limits bound the memory of an upload, and the time for which it blocks the loop. */
const SEGMENT_BYTES = 4 * 2 ** 20;
const SEGMENT_ENTRIES = 20_000;
const READ_BYTES = 256 * 1024;

export class Source {
  readonly writer: Writer;
  readonly clusterId: string;
  /** The commit index of this leader. It stays when the leadership ends. */
  commitIndex = 0;
  /** See `markDiverged`. A leader uploads one marker, and no further one at each retry. */
  hasPutMarker = false;
  readonly #parts: SourceParts;
  /** The monotonic time at which `elapsedMs` was 0. */
  #originMs: number;

  constructor(parts: SourceParts, writer: Writer) {
    this.writer = writer;
    this.clusterId = parts.loop.clusterId();
    this.#parts = parts;
    this.#originMs = parts.loop.clock.now();
  }

  /** See `KeyFields.elapsedMs`. */
  get elapsedMs(): number {
    return Math.floor(this.#parts.loop.clock.now() - this.#originMs);
  }

  /** The first entry that the log still has. */
  get firstIndex(): number {
    return this.#parts.loop.raft.status().firstIndex;
  }

  /**
   * Continues the `elapsedMs` of the latest writer. A delayed object of an earlier writer could
   * make the count jump, and all objects would look older than they are.
   */
  continueAfter(objects: readonly KeyFields[]): void {
    const latestTerm = objects.reduce((term, { writer }) => Math.max(term, writer.term), 0);
    for (const { writer, elapsedMs } of objects) {
      if (writer.term === latestTerm) this.#originMs -= Math.max(0, elapsedMs - this.elapsedMs);
    }
  }

  /** Returns the entries of a range, both ends inclusive, as far as they fit one segment. */
  read(firstIndex: number, lastIndex: number): Promise<readonly Entry[]> {
    return this.#parts.loop.storage.read({ firstIndex, lastIndex, maxBytes: SEGMENT_BYTES });
  }

  /**
   * Uploads one segment, and returns its last index and its size. The segment ends before
   * `afterLoss`, an existing segment whose commit times may be more exact than this node's.
   */
  async putSegment(
    archive: Archive,
    firstIndex: number,
    afterLoss: KeyFields | undefined,
  ): Promise<{ readonly index: number; readonly sizeBytes: number }> {
    const { loop, timeline } = this.#parts;
    const configuration = loop.raft.configurationAt(firstIndex);
    const { firstIndex: endIndex = Infinity, firstMs: latestMs = Infinity } = afterLoss ?? {};
    const lastIndex = Math.min(this.commitIndex, endIndex - 1, firstIndex + SEGMENT_ENTRIES - 1);
    const entries = await this.read(firstIndex, lastIndex);
    const noted = timeline.between({ firstIndex, lastIndex: firstIndex + entries.length - 1 });
    const narrowed = await this.#narrowToWrites(noted, entries);
    const times = narrowed.map(
      ([upTo, atMs, slackMs]) => [upTo, Math.min(atMs, latestMs), slackMs] as const,
    );
    const [, firstMs] = required(times[0]);
    const [index, lastMs] = required(times.at(-1));
    const { term } = required(entries[0]);
    const body = encodeSegment(entries.slice(0, index - firstIndex + 1));
    const names = this.#namesOf({ folder: "log", index, firstIndex, firstMs, lastMs });
    const header = { ...names, term, configuration, times, bodyBytes: body.length };
    await putObject(archive, header, [body]);
    return { index, sizeBytes: body.length };
  }

  async putSnapshot(archive: Archive, reader: SnapshotReader): Promise<void> {
    const { index, term, configuration, sizeBytes } = reader.snapshot;
    // A snapshot with entries of a later leader would look like diverged histories.
    if (index > this.commitIndex) throw new Error("the leadership has ended");
    const times = this.#parts.timeline.between({ firstIndex: index, lastIndex: index });
    const [, atMs] = required(times[0]);
    const position = { index, firstIndex: index, firstMs: atMs, lastMs: atMs };
    const names = this.#namesOf({ folder: "snapshots", ...position });
    const header = { ...names, term, configuration, times: [], bodyBytes: sizeBytes };
    await putObject(archive, header, this.#chunksOf(reader));
  }

  /**
   * Reduces the uncertainty (`slackMs`) of entries that are no writes. A restart loses their times,
   * and a restore would reject every time in a quiet night as ambiguous.
   *
   * A restore reads only the first slack after its time. So the slack of entries without a write
   * must still cover the next write, or that write would be omitted silently.
   */
  async #narrowToWrites(
    times: readonly CommitTime[],
    entries: readonly Entry[],
  ): Promise<readonly CommitTime[]> {
    const baseIndex = required(entries[0]).index - 1;
    const [lastIndex, , lastSlackMs] = required(times.at(-1));
    let nextWriteMs = lastSlackMs > 0 ? await this.#earliestWriteMsAfter(lastIndex) : Infinity;
    const narrowed: CommitTime[] = [];
    for (const [position, [index, atMs, slackMs]] of [...times.entries()].toReversed()) {
      const previousIndex = times[position - 1]?.[0] ?? baseIndex;
      const covered = entries.slice(previousIndex - baseIndex, index - baseIndex);
      const keepsSlack = slackMs === 0 || covered.some((entry) => this.isWrite(entry));
      if (keepsSlack) nextWriteMs = atMs - slackMs;
      narrowed.push([index, atMs, Math.min(slackMs, Math.max(0, atMs - nextWriteMs))]);
    }
    return narrowed.toReversed();
  }

  /** Returns the earliest possible time of the first write after `index`, or Infinity. */
  async #earliestWriteMsAfter(index: number): Promise<number> {
    for (let readIndex = index; readIndex < this.commitIndex; ) {
      const lastIndex = Math.min(this.commitIndex, readIndex + SEGMENT_ENTRIES);
      const entries = await this.read(readIndex + 1, lastIndex);
      const write = entries.find((entry) => this.isWrite(entry));
      if (write !== undefined) {
        const range = { firstIndex: write.index, lastIndex: write.index };
        const [, atMs, slackMs] = required(this.#parts.timeline.between(range)[0]);
        return atMs - slackMs;
      }
      readIndex = required(entries.at(-1)).index;
    }
    return Infinity;
  }

  isWrite(entry: Entry): boolean {
    return entry.kind === "command" && this.#parts.isIdleEntry?.(entry) !== true;
  }

  async *#chunksOf(reader: SnapshotReader): AsyncIterable<Uint8Array> {
    const { clock } = this.#parts.loop;
    const { sizeBytes } = reader.snapshot;
    const checked = new ChecksumReader(reader, clock);
    for (let offsetBytes = 0; offsetBytes < sizeBytes; offsetBytes += READ_BYTES) {
      const endBytes = Math.min(offsetBytes + READ_BYTES, sizeBytes);
      const { data } = await checked.read({ offsetBytes, endBytes });
      yield data;
      // Reads from memory never yield to the event loop, and would delay heartbeats.
      await new Promise<void>((resolve) => clock.defer(resolve));
    }
  }

  #namesOf(fields: Omit<KeyFields, "clusterId" | "elapsedMs" | "writer">) {
    const { clusterId, elapsedMs, writer } = this;
    const { cluster, loop } = this.#parts;
    const key = keyOf({ ...fields, clusterId, elapsedMs, writer });
    return { key, cluster, node: loop.raft.options.id };
  }
}

function required<Value>(value: Value | undefined): Value {
  if (value === undefined) throw new Error("a committed entry or its time is missing");
  return value;
}
