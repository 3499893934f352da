// A node that finds its store unsafe stops at once, but only says so after it has marked the store.

import { Readable } from "node:stream";
import type { LogStorage, Message } from "@quorate/contracts";
import { afterEach, describe, expect, test } from "vitest";
import { TestCluster, word } from "../support/cluster.ts";

let cluster: TestCluster;
afterEach(() => cluster.close());

/**
 * Restarts a follower on an earlier copy of its disk, and holds back the marker's write. If it has
 * `restarted` since the copy was taken, its generation gives it away, and otherwise its log does.
 */
async function startCopy({ restarted }: { readonly restarted: boolean }) {
  cluster = await TestCluster.started(3);
  const { leader, followerId: id } = await cluster.roles();
  const copy = structuredClone(cluster.disks.get(id));
  if (restarted) {
    await cluster.node(id).close({ timeoutMs: 0 });
    await cluster.start(id);
  }
  await cluster.clock.settle(leader.propose(word("acknowledged")));
  await cluster.clock.run(1000);
  await cluster.node(id).close({ timeoutMs: 0 });
  if (copy !== undefined) cluster.disks.set(id, copy);

  const disk = Promise.withResolvers<void>();
  const [real, transport] = [cluster.storage(id), cluster.network.transport(id)];
  const sent: Message[] = [];
  const storage: LogStorage = {
    ...real,
    async writeMetadata(text) {
      if (text.includes('"rejection"')) await disk.promise;
      await real.writeMetadata(text);
    },
  };
  const heard: string[] = [];
  const node = await cluster.start(id, {
    storage,
    transport: { ...transport, send: (message) => (sent.push(message), transport.send(message)) },
    onEvent: (event) => event.type === "failed" && heard.push(`event: ${event.detail}`),
  });
  const listen = (name: string, outcome: Promise<unknown>) =>
    void outcome.then(
      () => heard.push(`${name}: resolved`),
      (error) => heard.push(`${name}: ${error.code}`),
    );
  listen("ready", node.ready());
  listen("status", Readable.from(node.status()).toArray());
  await cluster.clock.run(2000);
  return { id, node, disk, sent, heard, listen };
}

describe.each([
  { restarted: true, code: "QUORATE_STORE_OUTDATED" },
  { restarted: false, code: "QUORATE_LOG_CORRUPT" },
])("a node that stops with $code", ({ restarted, code }) => {
  test("reports nothing until its marker is durable, and then never starts again", async () => {
    const { id, node, disk, heard, listen } = await startCopy({ restarted });
    listen("propose", node.propose(word("new"), { forward: true }));
    listen("query", node.query("all", { consistency: "stale" }));
    listen("second ready", node.ready());
    listen("snapshot", node.takeSnapshot());
    listen("transfer", node.transferLeadership());
    listen("change", node.changeMembership([{ type: "remove", id }]));
    await cluster.clock.run(1000);
    expect(heard).toEqual([]);
    expect(node.currentStatus()).toMatchObject({ state: "running", leaderId: undefined });

    disk.resolve();
    await cluster.clock.run(10);
    expect(node.currentStatus().state).toBe("failed");
    expect(heard).toContain("status: resolved");
    expect(heard.filter((text) => text.endsWith(code))).toHaveLength(7);
    await node.close();
    await expect(cluster.start(id)).rejects.toMatchObject({ code });
  });

  test("takes no part in the cluster while it waits", async () => {
    const { disk, sent } = await startCopy({ restarted });
    const count = sent.length;
    await cluster.node(await cluster.elect()).close({ timeoutMs: 0 });
    await cluster.clock.run(3000);
    expect(sent).toHaveLength(count);
    disk.resolve();
  });
});

test("closing the node while it waits doesn't hide the failure", async () => {
  const { node, disk } = await startCopy({ restarted: true });
  const events = Readable.from(node.events()).toArray();
  const closing = node.close();
  await cluster.clock.run(100);
  disk.resolve();
  await cluster.clock.settle(closing);
  expect(await events).toContainEqual(expect.objectContaining({ type: "failed" }));
});

test.each(["hangs", "fails"])(
  "if the write %s, the failure says to move the directory aside",
  async (trouble) => {
    const { disk, heard } = await startCopy({ restarted: true });
    if (trouble === "hangs") await cluster.clock.run(10_000);
    else disk.reject(new Error("EIO"));
    await cluster.clock.run(10);
    expect(heard).toContainEqual(expect.stringMatching(/^event: .*outdated.*couldn't be marked/));
  },
);
