// Runs a cluster with an archive under the faults of both. Afterwards, a restore to a random index
// must equal the state that the cluster had at that index.

import assert from "node:assert/strict";
import { buffer } from "node:stream/consumers";
import type { Archive, CommittedCommand, StateMachine } from "@quorate/contracts";
import { crc32 } from "@quorate/contracts/adapter-kit";
import { snapshotBytes } from "@quorate/contracts/internal";
import { RaftNode, readArchive, verifyArchive } from "@quorate/raft";
import { type Build, registers, simulate } from "../../src/index.ts";
import { SeededRandom } from "../../src/world/random.ts";
import { FaultyStore } from "./faulty-archive.ts";

/** The simulator puts the applied index in front of each snapshot. */
const SNAPSHOT_HEADER_BYTES = 8;
const RESTORES_PER_PERIOD = 6;
const DURATION_MS = 30_000;

/** Returns how often the rare situations occurred. */
export async function simulateArchive(seed: number): Promise<Readonly<Record<string, number>>> {
  const random = new SeededRandom(seed);
  const store = new FaultyStore(random.fork(), DURATION_MS);
  const archiveRetentionMs = random.pick([3000, 15_000, 1e9]);
  const pinnedBytes = random.pick([2000, 2 ** 28]);
  const states = new Map<number, string>();
  const nodes: Pick<RaftNode<never, never, never>, "currentStatus">[] = [];
  const build: Build = {
    name: "archiving",
    async start(options, host) {
      host.world.settleAfterEveryEvent();
      const snapshots = { ...options.snapshots, pinnedBytes };
      const archive = store.seenBy(host);
      const node = await RaftNode.start({
        ...options,
        snapshots,
        archive,
        archiveKey: "none",
        archiveRetentionMs,
      });
      nodes.push(node);
      return node;
    },
  };
  await simulate({
    seed,
    nodes: random.pick([1, 3, 3, 5]),
    durationMs: DURATION_MS,
    // Empty nodes do not bootstrap beside their archive. simulate-lineage.ts restores them.
    mayLoseCluster: false,
    snapshots: { everyEntries: random.pick([20, 150]), retainEntries: 5 },
    shrinkRuns: 0,
    builds: [build],
    workload: registers().workload,
    stateMachine: () => hashedRegisters(states),
  });

  const reported = nodes.map((node) => node.currentStatus().archive?.archivedIndex ?? 0);
  if (Math.max(...reported) === 0) return { unchecked: 1 };
  const [cluster] = await verifyArchive(store.healed);
  const { periods = [], snapshots = 0, problems } = cluster ?? {};
  assert.deepEqual(problems, [], `seed ${seed}`);
  const { last } = await readArchive(store.healed);
  assert.ok(last.index >= Math.max(...reported), `seed ${seed}: a reported index is missing`);
  const indexes = periods.flatMap(({ from, to }) => {
    const draw = () => from.index + random.integer(to.index - from.index + 1);
    return [from.index, to.index, ...Array.from({ length: RESTORES_PER_PERIOD }, draw)];
  });
  for (const index of indexes) {
    const restored = await restoreState(store.healed, index);
    assert.equal(restored, stateAt(states, index), `seed ${seed}, index ${index}`);
  }
  return { ...store.counts, snapshots, gaps: periods.length - 1, restores: indexes.length };
}

async function restoreState(archive: Archive, at: number): Promise<string> {
  const { source, entries } = await readArchive(archive, { at });
  const machine = hashedRegisters(new Map());
  if (source !== undefined) {
    const content = await buffer(source.chunks());
    await machine.restore(once(content.subarray(SNAPSHOT_HEADER_BYTES)));
  }
  for await (const batch of entries()) {
    machine.apply(batch.filter(({ kind }) => kind === "command"));
  }
  return stateOf(machine);
}

/** Only commands change the state. */
function stateAt(states: ReadonlyMap<number, string>, index: number): string {
  if (index === 0) return stateOf(hashedRegisters(new Map()));
  return states.get(index) ?? stateAt(states, index - 1);
}

/** Registers with a hash of all commands, because a later write would hide a missing write. */
function hashedRegisters(states: Map<number, string>) {
  const inner = registers().stateMachine();
  const hash = Buffer.alloc(4);
  const machine = {
    apply: (commands: readonly CommittedCommand[]) =>
      commands.flatMap((command) => {
        const results = inner.apply([command]);
        assert.ok(!(results instanceof Promise));
        hash.writeUInt32BE(crc32(command.data, hash.readUInt32BE()));
        states.set(command.index, stateOf(machine));
        return results;
      }),
    query: inner.query.bind(inner),
    snapshot: (): Uint8Array => Buffer.concat([hash, snapshotBytes(inner.snapshot())]),
    async restore(chunks: AsyncIterable<Uint8Array>) {
      const content = await buffer(chunks);
      content.copy(hash);
      await inner.restore(once(content.subarray(hash.length)));
    },
  };
  return machine;
}

function stateOf(machine: Pick<StateMachine<never, unknown, unknown>, "snapshot">): string {
  return Buffer.from(snapshotBytes(machine.snapshot())).toString("hex");
}

async function* once(chunk: Uint8Array): AsyncIterable<Uint8Array> {
  yield chunk;
}
