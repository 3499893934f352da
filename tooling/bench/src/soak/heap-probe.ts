// Measures a node's heap usage. This file is preloaded with `--require` so that it also runs in the
// Raft worker thread, because a thread can only trigger garbage collection on its own heap.
// oxlint-disable unicorn/require-post-message-target-origin -- only applies to browser windows
import assert from "node:assert";
import { once } from "node:events";
import { getHeapSpaceStatistics, writeHeapSnapshot } from "node:v8";
import { BroadcastChannel, isMainThread } from "node:worker_threads";

type Heap = Readonly<Record<"dataBytes" | "codeBytes" | "externalBytes" | "handles", number>>;

const channel = new BroadcastChannel("heap-probe");
channel.unref();
if (isMainThread) {
  process.on("SIGUSR2", () => {
    channel.postMessage("snapshot");
    writeHeapSnapshot();
  });
} else {
  channel.addEventListener("message", ({ data }) => {
    if (data === "snapshot") writeHeapSnapshot();
    if (data === "measure") channel.postMessage(measureOwnHeap());
  });
}

/** Returns the memory that each thread retains after a full garbage collection. */
export async function measureHeaps(): Promise<Record<"main" | "worker", Heap>> {
  channel.postMessage("measure");
  const [response] = await once(channel, "message", { signal: AbortSignal.timeout(120_000) });
  return { main: measureOwnHeap(), worker: response.data };
}

function measureOwnHeap(): Heap {
  assert(globalThis.gc !== undefined, "Node.js must be started with `--expose-gc`");
  globalThis.gc();
  let dataBytes = 0;
  let codeBytes = 0;
  for (const { space_name: name, space_used_size: usedBytes } of getHeapSpaceStatistics()) {
    // Count code separately, because V8 can take a long time to optimize rarely called functions,
    // and that growth would look like a leak. The trusted spaces hold bytecode and the tables for
    // optimized code.
    if (/code|trusted/.test(name)) codeBytes += usedBytes;
    else dataBytes += usedBytes;
  }
  const externalBytes = process.memoryUsage().external;
  return { dataBytes, codeBytes, externalBytes, handles: process.getActiveResourcesInfo().length };
}
