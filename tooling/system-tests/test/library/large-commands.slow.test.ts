// Replicates large commands over the real adapters, which free their buffers early.

import { buffer } from "node:stream/consumers";
import { GCProfiler } from "node:v8";
import { msgpackCodec } from "@quorate/codec-msgpack";
import type { Codec, CommittedCommand } from "@quorate/contracts";
import { pacer } from "@quorate/contracts/internal";
import { RaftNode } from "@quorate/raft";
import { files } from "@quorate/storage-file";
import { findFreePorts } from "@quorate/testkit/ports";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { tcp } from "@quorate/transport-tcp";
import { expect, onTestFinished, test, vi } from "vitest";

const commandBytes = 512 * 1024;

/** Adds up the last byte of each command. */
class Sum {
  total = 0;
  apply = (commands: readonly CommittedCommand[]) =>
    commands.map(({ data }) => (this.total += data[commandBytes - 1] ?? Number.NaN));
  query = () => this.total;
  snapshot = () => Buffer.from(String(this.total));
  async restore(chunks: AsyncIterable<Uint8Array>) {
    this.total = Number(await buffer(chunks));
  }
}

/** Starts three nodes, and returns a function that replicates `count` more commands to them all. */
async function start(codec: Codec) {
  const ports = await findFreePorts(3);
  const members = Object.fromEntries(ports.map((port, at) => [`n${at}`, `127.0.0.1:${port}`]));
  const nodes = await Promise.all(
    Object.keys(members).map((id) =>
      RaftNode.start({
        id,
        members,
        storage: files(temporaryDirectory()),
        transport: tcp({ codec }),
        stateMachine: new Sum(),
        raft: { electionTimeoutMs: [1500, 3000], heartbeatMs: 100, diskStallMs: 60_000 },
      }),
    ),
  );
  onTestFinished(async () => {
    await Promise.all(nodes.map((node) => node.close({ handOver: false })));
  });
  await Promise.all(nodes.map((node) => node.ready()));
  const leader = nodes.find((node) => node.currentStatus().role === "leader");
  expect.assert(leader);
  const command = new Uint8Array(commandBytes).fill(1);
  const options = { forward: true, timeoutMs: 60_000 };
  let total = 0;
  return async (count: number) => {
    for (const target = total + count; total < target; total += 4) {
      await Promise.all([1, 2, 3, 4].map(() => leader.propose(command, options)));
    }
    for (const node of nodes) expect((await node.query(undefined, options)).result).toBe(total);
  };
}

async function fullCollectionsDuring(work: () => Promise<void>): Promise<number> {
  const profiler = new GCProfiler();
  profiler.start();
  await work();
  return profiler.stop().statistics.filter(({ gcType }) => gcType === "MarkSweepCompact").length;
}

test("large commands cause fewer full collections than with a wrapped codec", async () => {
  const withWrapper = await start({ ...msgpackCodec() });
  const withOwn = await start(msgpackCodec());
  const unfreed = await fullCollectionsDuring(() => withWrapper(200));
  const freed = await fullCollectionsDuring(() => withOwn(200));
  expect(freed).toBeLessThan(unfreed);
});

test("the nodes free all seven of their own copies of a command", async () => {
  const replicate = await start(msgpackCodec());
  const spy = vi.spyOn(pacer, "onFreed");
  onTestFinished(() => spy.mockRestore());
  await replicate(100);
  const freedBytes = spy.mock.calls.reduce((sum, [sizeBytes]) => sum + sizeBytes, 0);
  // The leader has the entry and two messages, and each follower has socket chunks and a frame.
  expect(freedBytes / (100 * commandBytes)).toBeGreaterThan(6.5);
});

test("a wrapped codec can keep everything that passes through it", async () => {
  const inner = msgpackCodec();
  const kept: Uint8Array[] = [];
  const keep = (bytes: Uint8Array) => {
    kept.push(bytes);
    return bytes;
  };
  const replicate = await start({
    ...inner,
    encode(envelope) {
      const entries = "entries" in envelope.message ? envelope.message.entries : [];
      for (const { kind, data } of entries) if (kind === "command") keep(data);
      return keep(inner.encode(envelope));
    },
    decode: (bytes) => inner.decode(keep(bytes)),
  });
  await replicate(12);
  expect(kept.filter(({ length }) => length >= commandBytes).length).toBeGreaterThan(24);
  expect(kept.filter(({ length }) => length === 0)).toEqual([]);
});
