// Opens the two-node cluster that an earlier release stored. Its nodes depend on their metadata to
// recognize each other's stores, and on their ticket to carry on alone.

import { join } from "node:path";
import { memoryArchive, memoryNetwork } from "@quorate/memory";
import { RaftNode } from "@quorate/raft";
import { files } from "@quorate/storage-file";
import { expect, onTestFinished, test } from "vitest";
import { filesIn } from "./files.ts";
import { Journal } from "./programs.ts";
import { copySample, logger, recordedWith } from "./samples.ts";

type Recorded = { readonly clusterId: string; readonly configuration: { readonly ticket: string } };

const { clusterId, configuration } = recordedWith("format-1", "pair") as Recorded;
const patient = { timeoutMs: 60_000, forward: true };

function copyPair() {
  const sample = copySample("format-1", "pair");
  const network = memoryNetwork();
  const bucket = filesIn(join(sample, "bucket"));
  async function open(id: string, directory = id, archive = memoryArchive(bucket)) {
    const node = await RaftNode.start({
      id,
      cluster: "journal",
      members: { a: {}, b: {} },
      storage: files(join(sample, directory)),
      transport: network.transport(id),
      stateMachine: new Journal(),
      archive,
      archiveKey: "none",
      witness: true,
      logger,
    });
    onTestFinished(() => node.close({ timeoutMs: 0 }));
    return node;
  }
  return { open, bucket };
}

test("both nodes have their configuration and commands, and accept another", async () => {
  const { open } = copyPair();
  const a = await open("a");
  expect(a.currentStatus()).toMatchObject({ clusterId, configuration });
  const b = await open("b");
  await Promise.all([a.ready(), b.ready()]);
  await a.propose(Buffer.from("four"), patient);
  for (const node of [a, b]) {
    expect(node.currentStatus().clusterId).toBe(clusterId);
    const { result } = await node.query(undefined, patient);
    expect(result).toEqual(["one", "two", "three", "four"]);
  }
});

test.each(["a", "b"])("node %s wins the stored ticket and carries on alone", async (id) => {
  const { open, bucket } = copyPair();
  const node = await open(id);
  await node.ready({ timeoutMs: patient.timeoutMs });
  await node.propose(Buffer.from("four"), patient);
  const { result } = await node.query(undefined, patient);
  expect(result).toEqual(["one", "two", "three", "four"]);
  const mark = `witness/${clusterId}/${configuration.ticket}/process-`;
  expect([...bucket.keys()]).toContainEqual(expect.stringContaining(mark));
});

test("a node remembers enough about its peer to reject an outdated copy", async () => {
  const { open } = copyPair();
  // These nodes don't have the ticket in their bucket, so only the metadata can stop the copy.
  await open("a", "a", memoryArchive());
  const copy = await open("b", "b-older", memoryArchive());
  await expect.poll(() => copy.currentStatus().state).toBe("failed");
  await copy.close();
  await expect(open("b", "b-older")).rejects.toMatchObject({ code: "QUORATE_STORE_OUTDATED" });
});

test("a copy that was rejected still refuses to start", async () => {
  const { open } = copyPair();
  await expect(open("b", "b-rejected")).rejects.toMatchObject({ code: "QUORATE_STORE_OUTDATED" });
});
