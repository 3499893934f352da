// The option `worker` with real threads and processes.

import { execFile } from "node:child_process";
import { randomUUID } from "node:crypto";
import { cp, symlink } from "node:fs/promises";
import { once } from "node:events";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { Worker } from "node:worker_threads";
import { systemClock } from "@quorate/contracts";
import { memoryLogStorage } from "@quorate/memory";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished, test } from "vitest";
import { startNode, type WorkerNodeOptions } from "../../src/index.ts";
import { counters, hit } from "../support/state-cluster.ts";
import { makeFail } from "../support/worker-adapters.ts";

const module = new URL("../support/worker-adapters.ts", import.meta.url);
const state = { counters };

function optionsOf(network: string = randomUUID()): WorkerNodeOptions<typeof state> {
  const name = { module, export: "networkName", options: { name: network } };
  return {
    cluster: "threads",
    id: "a",
    members: { a: "a" },
    state,
    worker: true,
    storage: { module, export: "stores" },
    transport: { module, export: "broadcast", options: { network: name } },
    onEvent: () => {},
  };
}

test("the worker transfers leadership while the application's thread is blocked", async () => {
  const network = randomUUID();
  const options = { ...optionsOf(network), members: { a: "a", b: "b" } };
  await using a = await startNode({ ...options, worker: { hangMs: 200 } });
  // A leader hands over only to a member whose application responds, so b needs its own thread.
  const ledTerm = new Int32Array(new SharedArrayBuffer(4));
  const b = new Worker(new URL("../support/second-member.ts", import.meta.url), {
    workerData: { options: JSON.stringify({ ...options, id: "b", state: undefined }), ledTerm },
  });
  onTestFinished(async () => void (await b.terminate()));
  await a.ready();
  await expect
    .poll(async () => {
      await a.raft.transferLeadership("a", { forward: true }).catch(() => {});
      return a.raft.currentStatus().role;
    })
    .toBe("leader");
  const { term } = a.raft.currentStatus();
  const ledBefore = Atomics.load(ledTerm, 0);
  if (ledBefore < term) Atomics.wait(ledTerm, 0, ledBefore, 60_000);
  expect(Atomics.load(ledTerm, 0)).toBeGreaterThan(term);
  expect(await a.call.counters.add(hit, { timeoutMs: 60_000 })).toBe(1);
});

test.each([
  ["alone", { transport: undefined }, { client: "127.0.0.1:8200" }],
  [
    "with peers",
    { peers: ["127.0.0.9:7100"], listen: "127.0.0.9:7100", voters: 1 },
    { peer: "127.0.0.9:7100", client: "127.0.0.9:8200" },
  ],
])("a node %s has the id and the addresses that its worker found", async (_, place, addresses) => {
  await using node = await startNode({
    ...optionsOf(),
    id: undefined,
    members: undefined,
    transport: { module, export: "ownNetwork" },
    advertise: { client: "{host}:8200" },
    ...place,
  });
  await node.ready();
  expect(node.raft.currentStatus().configuration.voters).toEqual([node.id]);
  expect(node.addresses.of(node.id)).toEqual(addresses);
  expect(node.monitor.lastElection?.leaderId).toBe(node.id);
});

test("a snapshot in the worker's store can be read", async () => {
  await using node = await startNode(optionsOf());
  await node.call.counters.add(hit, { timeoutMs: 60_000 });
  const source = await node.openSnapshot();
  let sizeBytes = 0;
  for await (const chunk of source?.chunks() ?? []) sizeBytes += chunk.byteLength;
  expect(sizeBytes).toBe(source?.snapshot.sizeBytes);
});

test.each([
  ["throw", "crashed: a defect of the adapter"],
  ["exit", "it exited with code 3"],
  ["fill", "out of heap memory"],
])("a worker that ends by %s fails its node", async (how, text) => {
  const network = randomUUID();
  await using node = await startNode({ ...optionsOf(network), worker: { maxHeapBytes: 2 ** 25 } });
  makeFail(network, how);
  await once(node.signal, "abort");
  const error = { code: "QUORATE_WORKER_FAILED", message: expect.stringContaining(text) };
  await expect(node.call.counters.add(hit)).rejects.toMatchObject(error);
});

test.each<[string, object]>([
  ["storage", { storage: { ...memoryLogStorage() } }],
  ["transport", { transport: () => {} }],
  ["snapshots.store", { snapshots: { store: { load() {} } } }],
  ["storage.options.onFull", { storage: { module, export: "stores", options: { onFull() {} } } }],
  ["storage.options[0]", { storage: { module, export: "stores", options: [new Map()] } }],
  ["storage.module", { storage: { module: "@quorate/memory", export: "stores" } }],
  ["storage.module", { storage: { module: new URL("none.js", module), export: "stores" } }],
  ["storage.export", { storage: { module, export: "none" } }],
  ["storage", { storage: { module, export: "networkName", options: { name: "no storage" } } }],
  ["transport", { worker: false }],
  ["storage", { worker: false, transport: () => {} }],
  ["id", { id: "A", transport: { module, export: "ownNetwork" } }],
  ["worker.hangMs", { worker: { hangMs: 0 } }],
  ["clock", { clock: systemClock }],
  ["random", { random: Math.random }],
])("a wrong option %s is rejected by its name", async (option, wrong) => {
  const error = { code: "QUORATE_OPTIONS_INVALID", details: { option } };
  await expect(startNode({ ...optionsOf(), ...wrong })).rejects.toMatchObject(error);
});

/** Runs a program that starts a node from `entry`, and must end by itself. */
async function outputOf(entry: URL): Promise<string> {
  const program = `
    import { startNode } from "${entry.href}";
    try {
      const node = await startNode({ ...${JSON.stringify(optionsOf())}, state: {} });
      await node.ready();
      await node.close();
      console.log("closed");
    } catch (error) {
      console.log(error.code, error.details.reason, error.hint);
    }`;
  const flags = ["--max-old-space-size=256", "--input-type=module"];
  return (await promisify(execFile)(process.execPath, [...flags, "--eval", program])).stdout;
}

test("a process with flags that workers reject starts a node, and ends after close", async () => {
  expect(await outputOf(new URL("../../dist/index.js", import.meta.url))).toBe("closed\n");
});

test("without the worker's file, the start says what to keep external", async () => {
  const directory = temporaryDirectory();
  const root = join(import.meta.dirname, "../..");
  const filter = (path: string) => !path.endsWith("main.js");
  await cp(join(root, "dist"), join(directory, "dist"), { recursive: true, filter });
  await symlink(join(root, "node_modules"), join(directory, "node_modules"));
  const output = await outputOf(pathToFileURL(join(directory, "dist/index.js")));
  expect(output).toMatch(/^QUORATE_WORKER_FAILED notStarted .*@quorate\/node.* external/);
});
