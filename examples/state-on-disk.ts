// Three nodes store their state in SQLite files, using the state machine from sqlite-machine.ts.
// The third node loses its disk and recovers by receiving the leader's database, and then all three
// nodes restart.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { memoryNetwork } from "@quorate/memory";
import { RaftNode } from "@quorate/raft";
import { fileLogStorage } from "@quorate/storage-file";
import { SqliteMachine } from "./sqlite-machine.ts";

const data = mkdtempSync(join(tmpdir(), "state-on-disk-"));
const members = { a: {}, b: {}, c: {} };
const network = memoryNetwork();

async function startNode(id: string) {
  const node = await RaftNode.start({
    id,
    members,
    storage: fileLogStorage({ directory: join(data, id, "log") }),
    stateMachine: new SqliteMachine(join(data, id, "state")),
    snapshots: { retainEntries: 0 }, // forces an empty node to fetch a snapshot
    transport: network.transport(id),
  });
  await node.ready();
  return node;
}

async function run(title: string, increments: number): Promise<void> {
  const nodes = await Promise.all([startNode("a"), startNode("b"), startNode("c")]);
  for (let count = 0; count < increments; count += 1) {
    await nodes[0].propose(Buffer.from("hits"), { forward: true });
  }
  const reads = await Promise.all(nodes.map((node) => node.query("hits", { forward: true })));
  console.log(`${title}: ${reads.map(({ result }) => result).join(", ")}`);
  await Promise.all(nodes.map((node) => node.takeSnapshot()));
  await Promise.all(nodes.map((node) => node.close()));
}

await run("ten increments", 10);
rmSync(join(data, "c"), { recursive: true });
await run("after a lost disk", 0);
await run("after a restart", 0);
rmSync(data, { recursive: true });
