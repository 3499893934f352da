// Tests snapshot transfers, which send a sliding window of chunks, over slow or faulty links and
// disks.
import { QuorateError, type SnapshotReader, systemClock } from "@quorate/contracts";
import { crc32 } from "@quorate/contracts/adapter-kit";
import { memorySnapshotStore } from "@quorate/memory";
import { seedsOf } from "@quorate/repo/seeds";
import { expect, test } from "vitest";
import { ChecksumReader } from "../../src/snapshots/checksum.ts";
import { WINDOW_CHUNKS } from "../../src/snapshots/window.ts";
import { CHUNK_BYTES, HEARTBEAT_MS, SnapshotLink } from "../support/snapshot-link.ts";

const ROUND_TRIP_MS = 20;
const WINDOW_BYTES = WINDOW_CHUNKS * CHUNK_BYTES;

function seeded(seed: number): () => number {
  let state = seed * 7919;
  return () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
}

/** Returns a predicate that's only true for the first matching value. */
function once<Value>(matches: (value: Value) => boolean): (value: Value) => boolean {
  let isOver = false;
  return (value) => !isOver && (isOver = matches(value));
}

function withoutChecksum(reader: SnapshotReader): SnapshotReader {
  const { checksum: _, ...snapshot } = reader.snapshot;
  return { ...reader, snapshot };
}

/** Wraps a reader so that it silently corrupts one byte of each read that `isHit` selects. */
function corrupted(
  reader: SnapshotReader,
  isHit: (offsetBytes: number) => boolean,
): SnapshotReader {
  const read: SnapshotReader["read"] = async (offsetBytes, lengthBytes) => {
    const data = await reader.read(offsetBytes, lengthBytes);
    return isHit(offsetBytes) ? data.map((byte, at) => (at === 0 ? byte ^ 1 : byte)) : data;
  };
  return { ...reader, read };
}

test.each([10, 100])(
  "with %i ms latency, a transfer is ten times faster than one chunk per round trip",
  async (latencyMs) => {
    const link = await SnapshotLink.started({ chunks: 320, latencyMs });
    expect(await link.run()).toBeLessThan((320 * 2 * latencyMs) / 10);
    expect(link.isComplete).toBe(true);
    expect(link.chunks).toHaveLength(320);
    expect(link.mostUnwrittenBytes).toBe(WINDOW_BYTES);
  },
);

test.each([0, 0.5, 1, 2.5])("a snapshot of %d chunks is transferred", async (chunks) => {
  const link = await SnapshotLink.started({ chunks });
  expect(await link.run()).toBeLessThan(2 * ROUND_TRIP_MS);
  expect(link.isComplete).toBe(true);
});

test("only the last chunk carries the checksum, even if the store doesn't provide it", async () => {
  const link = await SnapshotLink.started({ chunks: 3, reader: withoutChecksum });
  await link.run();
  const checksums = link.chunks.map(({ checksum }) => checksum);
  expect(checksums).toEqual([undefined, undefined, crc32(link.content)]);
  expect(link.isComplete).toBe(true);
});

test.each([0, 40, 99])("if chunk %i is lost, only that chunk is resent", async (position) => {
  const isLost = once((offsetBytes: number) => offsetBytes === position * CHUNK_BYTES);
  const link = await SnapshotLink.started({
    copies: (sent) => ("data" in sent && sent.data.length && isLost(sent.offsetBytes) ? [] : [0]),
  });
  expect(await link.run()).toBeLessThan(1_000);
  expect(link.isComplete).toBe(true);
  expect(link.chunks).toHaveLength(101);
});

test("a lost response doesn't cause a resend if a later response arrives", async () => {
  const link = await SnapshotLink.started({
    copies: ({ type, sequence }) => (type === "snapshotResponse" && sequence % 3 === 0 ? [] : [0]),
  });
  await link.run();
  expect(link.isComplete).toBe(true);
  expect(link.chunks).toHaveLength(100);
});

test("duplicated and reordered messages don't restart or slow down a transfer", async () => {
  const random = seeded(1);
  const link = await SnapshotLink.started({ copies: () => [15 * random(), 300 * random()] });
  expect(await link.run()).toBeLessThan((100 * ROUND_TRIP_MS) / 3);
  expect(link.isComplete).toBe(true);
  expect(link.chunks).toHaveLength(100);
});

test.each(seedsOf(8))(
  "a transfer survives loss, duplicates, delays and restarts on both sides (seed %i)",
  async (seed) => {
    const random = seeded(seed);
    const copies = () => [0, 1].filter(() => random() < 0.6).map(() => 80 * random());
    const link = await SnapshotLink.started({ chunks: 60, copies });
    await link.run(1_000 * random());
    await link.startReceiver();
    await link.run(1_000 * random());
    await link.startSender({ chunkBytes: 3_000 });
    await link.run();
    expect(link.isComplete).toBe(true);
    expect(link.errors).toEqual([]);
    expect(link.chunks.length).toBeLessThan(200);
  },
);

test("a transfer only sends probes during a partition, and resumes afterwards", async () => {
  let isCut = false;
  const link = await SnapshotLink.started({ copies: () => (isCut ? [] : [0]) });
  await link.run(100);
  isCut = true;
  await link.run(ROUND_TRIP_MS);
  const sent = link.chunks.length;
  await link.run(10_000);
  expect(link.chunks).toHaveLength(sent);
  isCut = false;
  await link.run();
  expect(link.isComplete).toBe(true);
  expect(link.chunks.length).toBeLessThanOrEqual(100 + WINDOW_CHUNKS);
});

test("a restarted sender resumes, and its checksum includes the skipped bytes", async () => {
  const link = await SnapshotLink.started({ reader: withoutChecksum });
  await link.run(140);
  await link.startSender();
  await link.run();
  expect(link.isComplete).toBe(true);
  expect(link.chunks.length).toBeLessThanOrEqual(100 + WINDOW_CHUNKS + 1);
});

test("an empty node discards its partial snapshot when it joins another cluster", async () => {
  const link = await SnapshotLink.started();
  await link.run(140);
  link.clusterId = "c2";
  await link.startSender();
  await link.run();
  expect(link.isComplete).toBe(true);
  expect(link.chunks.filter(({ offsetBytes }) => offsetBytes === CHUNK_BYTES)).toHaveLength(2);
});

test("a transfer from a different sender starts from the first byte", async () => {
  const link = await SnapshotLink.started();
  await link.run(140);
  link.content.reverse();
  await link.startSender({ id: "n3" });
  await link.run();
  expect(link.isComplete).toBe(true);
  expect(link.chunks.filter(({ from }) => from === "n3")).toHaveLength(100);
});

test("a sender with a new disk doesn't complete its old disk's partial snapshot", async () => {
  const link = await SnapshotLink.started();
  await link.run(140);
  link.content.reverse();
  await link.startSender();
  await link.run();
  expect(link.isComplete).toBe(true);
  expect(link.errors).toEqual([]);
});

test("a restarted receiver gets the snapshot again from the first byte", async () => {
  const link = await SnapshotLink.started();
  await link.run(140);
  await link.startReceiver();
  expect(await link.run()).toBeLessThan(500);
  expect(link.isComplete).toBe(true);
});

test.each([5, 2_000])(
  "a disk that takes %i ms per chunk gets each chunk once, at most a window at a time",
  async (writeMs) => {
    const link: SnapshotLink = await SnapshotLink.started({
      chunks: 24,
      beforeWrite: () =>
        new Promise((resolve) => link.clock.schedule(link.clock.now() + writeMs, resolve)),
    });
    await link.run();
    expect(link.isComplete).toBe(true);
    expect(link.chunks).toHaveLength(24);
    expect(link.mostUnwrittenBytes).toBeLessThanOrEqual(WINDOW_BYTES);
  },
);

test("a full disk is reported, and the transfer starts over", async () => {
  const full = new QuorateError({ code: "QUORATE_STORAGE_FULL", message: "full" });
  const isFull = once((offsetBytes: number) => offsetBytes === 50 * CHUNK_BYTES);
  const link = await SnapshotLink.started({
    beforeWrite: (offsetBytes) => (isFull(offsetBytes) ? Promise.reject(full) : undefined),
  });
  await link.run();
  expect(link.errors).toEqual([full]);
  expect(link.isComplete).toBe(true);
});

test.each([4, 20, 100, 1_500])(
  "a link that takes %i ms per chunk is kept busy without building a long queue",
  async (chunkMs) => {
    const chunks = chunkMs < 100 ? 200 : 20;
    const link = await SnapshotLink.started({ chunks, chunkMs });
    expect(await link.run()).toBeLessThan(1.25 * chunks * chunkMs);
    expect(link.isComplete).toBe(true);
    expect(link.chunks).toHaveLength(chunks);
    expect(link.longestQueueMs).toBeLessThanOrEqual(Math.max(chunkMs, 2 * HEARTBEAT_MS));
  },
);

test("chunks are rarely resent when probes overtake them on a slow link", async () => {
  const link = await SnapshotLink.started({
    chunks: 20,
    copies: (sent) => ("data" in sent && sent.data.length > 0 ? [1_500] : [0]),
  });
  await link.run();
  expect(link.isComplete).toBe(true);
  expect(link.chunks.length).toBeLessThan(25);
});

test.each([1, 4])("few chunks are dropped if the transport queues %i", async (queueChunks) => {
  // Each read from the sender's disk takes a millisecond.
  const reader = (inner: SnapshotReader): SnapshotReader => ({
    ...inner,
    async read(offsetBytes, lengthBytes) {
      await new Promise<void>((resolve) => link.clock.schedule(link.clock.now() + 1, resolve));
      return inner.read(offsetBytes, lengthBytes);
    },
  });
  const link = new SnapshotLink({ chunks: 200, chunkMs: 2, queueChunks, reader });
  await link.startReceiver();
  await link.startSender();
  expect(await link.run()).toBeLessThan(200 * (ROUND_TRIP_MS + 2));
  expect(link.isComplete).toBe(true);
  expect(link.chunks.length).toBeLessThan(250);
});

test.each<[string, (reader: SnapshotReader) => SnapshotReader]>([
  [
    "has a changed byte",
    (reader) => corrupted(reader, (offsetBytes) => offsetBytes === CHUNK_BYTES),
  ],
  ["is too short", (reader) => ({ ...reader, read: async () => new Uint8Array(0) })],
])("a sender fails if its snapshot %s, and nothing is installed", async (_, reader) => {
  const link = await SnapshotLink.started({ reader });
  await link.run(2_000);
  expect(link.errors).toMatchObject([{ code: "QUORATE_SNAPSHOT_CORRUPT" }]);
  expect(link.target.snapshot).toBeUndefined();
});

test("a snapshot is resent if it doesn't match the checksum in the last chunk", async () => {
  const isHit = once((offsetBytes: number) => offsetBytes === CHUNK_BYTES);
  const link = await SnapshotLink.started({
    copies: (sent) => {
      if ("data" in sent && isHit(sent.offsetBytes)) sent.data.fill(0);
      return [0];
    },
    reader: (reader) => ({
      ...reader,
      read: async (...range) => (await reader.read(...range)).slice(),
    }),
  });
  await link.run();
  expect(link.isComplete).toBe(true);
  expect(link.chunks).toHaveLength(200);
});

test("a backup gets a checksum even if the store doesn't provide one", async () => {
  const link = await SnapshotLink.started();
  await link.run();
  const store = memorySnapshotStore({ ...link.target });
  await store.load();
  const reader = await store.openLatest();
  const content = reader && new ChecksumReader(withoutChecksum(reader), systemClock);
  expect(await content?.describe()).toMatchObject({ checksum: crc32(link.content) });
});
