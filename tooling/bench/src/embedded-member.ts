// An application that embeds a node with file storage and TCP. It sticks to the public API so that
// `--against` can run it with packages from other commits.
//
// Usage: `embedded-member SETTINGS_AS_JSON`
import { setTimeout as delay } from "node:timers/promises";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { startNode } from "@quorate/node";
import { defineState, table } from "@quorate/state";
import { files } from "@quorate/storage-file";
import { tcp } from "@quorate/transport-tcp";
import { serveActions } from "./control-port.ts";
import { closedLoop, oneByOne, type Sequence } from "./load.ts";
import { StallMeter } from "./stall-meter.ts";

export interface Settings {
  readonly id: string;
  readonly members: Readonly<Record<string, string>>;
  readonly controlPort: number;
  readonly maxStateBytes: number;
  /**
   * Whether to run the stall meter. Throughput benchmarks turn it off because its timer uses CPU.
   */
  readonly measuresStalls: boolean;
  readonly usesWorker: boolean;
}

export type Actions = typeof actions;
export type OperationName = keyof typeof operations;
type Entry = { readonly key: string; readonly value: string };

const KEYS = 1000;
const FILL_BATCH = 100;
const FILL_IN_FLIGHT = 8;
const smallValue = "v".repeat(128);
/** Use a long timeout so that calls survive stalls and elections. */
const patiently = { timeoutMs: 240_000 };
const stale = { consistency: "stale" } as const;
const anyKey = (): string => `key-${Math.floor(Math.random() * KEYS)}`;

const store = defineState({
  tables: { texts: table<string>("texts"), counters: table<number>("counters") },
  commands: {
    put({ texts }, { key, value }: Entry) {
      texts.set(key, value);
    },
    increment({ counters }, name: string) {
      const value = (counters.get(name) ?? 0) + 1;
      counters.set(name, value);
      return value;
    },
  },
  queries: { get: ({ texts }, key: string) => texts.get(key) },
});

const settings: Settings = JSON.parse(process.argv[2] ?? "");
const stalls = new StallMeter();
if (settings.measuresStalls) stalls.start();
// Start the clock here so that startup time doesn't include loading modules.
const startedAtMs = performance.now();
const cpuAtStart = process.cpuUsage();
const node = await startNode({
  cluster: "bench",
  id: settings.id,
  members: settings.members,
  state: { store },
  stateLimits: { maxStateBytes: settings.maxStateBytes },
  ...(settings.usesWorker ? adaptersInWorker() : adaptersHere()),
});

const operations = {
  put: () => node.call.store.put({ key: anyKey(), value: smallValue }, patiently),
  increment: () => node.call.store.increment(anyKey(), patiently),
  staleRead: () => node.read.store.get(anyKey(), stale),
};

const actions = {
  status() {
    const { role, term, firstIndex } = node.raft.currentStatus();
    return { isLeader: role === "leader", term, isLogCompacted: firstIndex > 1 };
  },

  put: (entry: Entry) => node.call.store.put(entry, patiently),

  putOneByOne: (sequence: Sequence) => oneByOne(operations.put, sequence),

  load: (plan: { operation: OperationName; inFlight: number; forMs: number }) =>
    closedLoop(operations[plan.operation], plan.inFlight, plan.forMs),

  /** Writes the keys numbered from `from` (inclusive) to `to` (exclusive). */
  async fill({ from, to }: { from: number; to: number }) {
    let next = from;
    const writeBatches = async (): Promise<void> => {
      while (next < to) {
        const first = next;
        next = Math.min(to, first + FILL_BATCH);
        await putAll(Array.from({ length: next - first }, (_, at) => `key-${first + at}`));
      }
    };
    await Promise.all(Array.from({ length: FILL_IN_FLIGHT }, writeBatches));
  },

  async snapshot() {
    await node.raft.takeSnapshot();
  },

  /**
   * Waits until this node has applied the given write. Returns the wall-clock and CPU time since
   * the node started.
   */
  async catchUp({ key, value }: Entry) {
    // Ignore errors, because the node may reject reads while it's loading a snapshot.
    const read = () => node.read.store.get(key, stale).catch(() => undefined);
    while ((await read()) !== value) await delay(10);
    const { user, system } = process.cpuUsage(cpuAtStart);
    return { elapsedMs: performance.now() - startedAtMs, cpuMs: (user + system) / 1000 };
  },

  takeLongestStallMs: () => stalls.takeLongestMs(),

  /**
   * Returns the resident memory after a full garbage collection. The GC pause isn't counted as a
   * stall.
   */
  async residentBytes() {
    globalThis.gc?.();
    stalls.takeLongestMs();
    // Give the background threads time to return the freed pages to the operating system.
    await delay(200);
    return process.memoryUsage.rss();
  },
};

function adaptersHere() {
  const { storage, snapshots } = files(settings.id);
  // Retain fewer entries than the default. Otherwise the log would still hold the entire state, and
  // followers would never be sent a snapshot.
  const retained = settings.measuresStalls ? { retainEntries: 1000 } : {};
  const transport = tcp({ codec: msgpackCodec() });
  return { storage, snapshots: { ...snapshots, ...retained }, transport };
}

function adaptersInWorker() {
  const adapter = (name: string, exported: string, options?: unknown) => ({
    module: import.meta.resolve(name),
    export: exported,
    options,
  });
  const codec = adapter("@quorate/codec-msgpack", "msgpackCodec");
  return {
    worker: true,
    storage: adapter("@quorate/storage-file", "files", settings.id),
    transport: adapter("@quorate/transport-tcp", "tcp", { codec }),
  } as const;
}

async function putAll(keys: readonly string[]): Promise<void> {
  const results = await node.batch(
    (call) => keys.map((key) => call.store.put({ key, value: smallValue })),
    patiently,
  );
  for (const result of results) if (result.status === "rejected") throw result.reason;
}

serveActions(actions, settings.controlPort);
