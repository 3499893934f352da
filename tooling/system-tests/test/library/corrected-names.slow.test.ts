// A node can change its ID or cluster name until it has stored something from a cluster.

import type { LogStorage, LogWrite } from "@quorate/contracts";
import { alreadyInitialised } from "@quorate/contracts/adapter-kit";
import { memoryDisk, memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { RaftNode } from "@quorate/raft";
import { fileLogStorage } from "@quorate/storage-file";
import { sqliteLogStorage } from "@quorate/storage-sqlite";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, test } from "vitest";

const mistyped = { cluster: "shop", id: "n2" };
const corrections = [
  { names: { cluster: "shop", id: "n3" }, code: "QUORATE_NODE_MISMATCH" },
  { names: { cluster: "store", id: "n2" }, code: "QUORATE_CLUSTER_MISMATCH" },
];

/** Runs a node whose peers never start, so it can't join a cluster. */
async function startAndClose(storage: LogStorage, names: typeof mistyped): Promise<void> {
  const node = await RaftNode.start({
    ...names,
    members: { n1: {}, n2: {}, n3: {} },
    storage,
    transport: memoryNetwork().transport(names.id),
    stateMachine: {
      apply: () => [],
      query: () => 0,
      snapshot: () => new Uint8Array(),
      async restore() {},
    },
    onEvent() {},
  });
  await node.close();
}

async function open(storage: LogStorage, write?: LogWrite) {
  const stored = await storage.load();
  if (write !== undefined) await storage.write(write);
  await storage.close();
  return stored;
}

describe.each(["memory", "file", "sqlite"] as const)("with %s storage", (kind) => {
  function newDisk(): () => LogStorage {
    const directory = temporaryDirectory();
    const disk = memoryDisk();
    return {
      memory: () => memoryLogStorage(disk),
      file: () => fileLogStorage({ directory }),
      sqlite: () => sqliteLogStorage({ directory }),
    }[kind];
  }

  test.each(corrections)("a node that never joined can become $names", async ({ names }) => {
    const storage = newDisk();
    await startAndClose(storage(), mistyped);
    const before = await open(storage());

    await startAndClose(storage(), names);

    const { identity } = await open(storage());
    expect(identity).toMatchObject({ clusterName: names.cluster, nodeId: names.id });
    expect(identity?.incarnation).not.toBe(before.identity?.incarnation);
  });

  test.each(corrections)("a node that has voted can't become $names", async ({ names, code }) => {
    const storage = newDisk();
    await startAndClose(storage(), mistyped);
    const before = await open(storage(), { hardState: { term: 1, votedFor: "n1" }, entries: [] });

    await expect(startAndClose(storage(), names)).rejects.toMatchObject({ code });

    expect((await open(storage())).identity).toEqual(before.identity);
  });
});

test("an empty store that's known to be an older copy keeps its names", async () => {
  const disk = memoryDisk();
  await startAndClose(memoryLogStorage(disk), mistyped);
  const rejection = { nodeId: "n2", peer: "n1" };
  disk.metadata = JSON.stringify({ ...JSON.parse(disk.metadata ?? ""), rejection });
  const starting = startAndClose(memoryLogStorage(disk), { ...mistyped, id: "n3" });
  await expect(starting).rejects.toMatchObject({ code: "QUORATE_NODE_MISMATCH" });
});

test("if a storage can't replace an identity, the error says that it's safe to empty", async () => {
  const disk = memoryDisk();
  await startAndClose(memoryLogStorage(disk), mistyped);
  const storage: LogStorage = {
    ...memoryLogStorage(disk),
    initialise: (identity) => Promise.reject(alreadyInitialised(identity)),
  };
  await expect(startAndClose(storage, { ...mistyped, id: "n3" })).rejects.toMatchObject({
    hint: expect.stringContaining("never joined a cluster"),
  });
});
