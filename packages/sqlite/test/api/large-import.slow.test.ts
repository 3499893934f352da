// An import that takes long enough to meet elections, slow checkpoints and a shutdown.

import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, it, onTestFinished, vi } from "vitest";
import { SqlEngine } from "../../src/engine/sql-engine.ts";
import { openDatabase } from "../../src/index.ts";
import { nodeSqlite } from "../../src/sql/node-sqlite.ts";
import { expectEqualFiles } from "../support/equal-files.ts";
import { loneTransport } from "../support/lone-transport.ts";
import { members, VirtualCluster } from "../support/virtual-cluster.ts";

const FILE_BYTES = 6_000_000;

function largeFile(): string {
  const path = join(temporaryDirectory(), "old.db");
  using source = new DatabaseSync(path);
  source.exec(`pragma synchronous = off; create table t as select randomblob(${FILE_BYTES}) as a`);
  return path;
}

it("an import does not send its pages again after a change of leader", async () => {
  const cluster = new VirtualCluster({ from: largeFile() });
  const run = vi.spyOn(SqlEngine.prototype, "run");
  onTestFinished(() => run.mockRestore());
  const sentBytes = () => run.mock.calls.reduce((sum, [request]) => sum + request.length, 0);
  let transferred: Promise<unknown> | undefined;
  cluster.isLost = ({ type, from }) => {
    if (type === "appendRequest" && sentBytes() > 0.7 * FILE_BYTES) {
      transferred ??= Promise.resolve().then(() =>
        cluster.nodes.get(from)?.raft.transferLeadership(),
      );
    }
    return false;
  };

  await cluster.settle(Promise.all(members.map((id) => cluster.start(id))));

  expect(await transferred).toBeDefined();
  expect(sentBytes()).toBeLessThan(1.3 * FILE_BYTES);
  await expectEqualFiles(cluster);
});

it("an import waits for the slow checkpoints of its leader", async () => {
  const cluster = new VirtualCluster({ from: largeFile(), limits: { checkpointFrames: 100 } });
  const { clock } = cluster;
  const begin = Reflect.get(SqlEngine.prototype, "beginCheckpoint");
  const slow = vi.spyOn(SqlEngine.prototype, "beginCheckpoint");
  onTestFinished(() => slow.mockRestore());
  slow.mockImplementation(function (this: SqlEngine) {
    const { chunks, end } = begin.call(this);
    const node = [...cluster.nodes.values()].find(({ machine }) => machine.database === this);
    if (node?.raft.currentStatus().role !== "leader") return { chunks, end };
    return { chunks, end: (isStored) => clock.schedule(clock.now() + 6000, () => end(isStored)) };
  });
  let peakBytes = 0;
  cluster.isLost = ({ from }) => {
    const { walBytes = 0 } = cluster.nodes.get(from)?.machine.database?.status?.() ?? {};
    peakBytes = Math.max(peakBytes, walBytes);
    return false;
  };

  await cluster.settle(Promise.all(members.map((id) => cluster.start(id))));

  expect(slow).toHaveBeenCalled();
  expect(peakBytes).toBeLessThan(FILE_BYTES / 2);
  slow.mockRestore();
  await clock.run(6000);
  await expectEqualFiles(cluster);
});

it.each([
  ["signal", "QUORATE_ABORTED"],
  ["close", "QUORATE_CLOSED"],
])("%s ends the copy of the file with %s", async (ending, code) => {
  const sqlite = nodeSqlite();
  const { backup } = sqlite;
  const aborter = new AbortController();
  const started = Promise.withResolvers<{ close(): Promise<void> }>();
  const copy = vi.spyOn(sqlite, "backup").mockImplementation(async (source, to, options) => {
    const node = await started.promise;
    if (ending === "signal") aborter.abort();
    else await node.close();
    return backup(source, to, { ...options, rate: 1 });
  });
  onTestFinished(() => copy.mockRestore());
  const options = { data: temporaryDirectory(), from: largeFile(), signal: aborter.signal };

  // With named members, the import continues after the start has resolved.
  const transport = {
    module: new URL("../support/lone-transport.ts", import.meta.url),
    export: loneTransport.name,
  };
  const db = await openDatabase({ ...options, id: "a", members: { a: {} }, transport });
  started.resolve(db);

  await expect(db.ready()).rejects.toMatchObject({ code });
  expect(copy.mock.settledResults).toMatchObject([{ type: "rejected" }]);
});
