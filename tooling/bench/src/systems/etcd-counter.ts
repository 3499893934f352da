// A capped counter in etcd, which doesn't have an increment and so needs a compare-and-set loop.
import { setTimeout as delay } from "node:timers/promises";
import type { Sampler } from "../measure.ts";
import type { Shape } from "../workloads.ts";
import type { EtcdStore } from "./etcd.ts";
import type { Deployment } from "./system.ts";

const KEY = "quota";
/**
 * The longest pause after a conflict. Without one, almost all of etcd's work goes into failed
 * comparisons. This is so long that the winner runs almost unopposed, which is etcd's best case.
 */
const MAX_BACKOFF_MS = 20_000;

/** Measures how fast `inFlight` independent callers can raise a counter towards `max`. */
export function etcdGrants(
  max: number,
  { inFlight, connections, length }: Required<Omit<Shape, "onlyReads">>,
): (cluster: Deployment<EtcdStore>) => Sampler {
  return (cluster) => async (sampleMs) => {
    using store = await cluster.connect(connections);
    await store.put(0, KEY, textOf(0));
    const ending = new AbortController();
    const callers = Array.from({ length: inFlight }, (_, caller) =>
      takeGrants(store, { caller, max, signal: AbortSignal.any([ending.signal]) }),
    );
    // Skip the start, when all of the callers collide because none of them has backed off yet.
    const measuring = grantsPerSecond(store, length * sampleMs).finally(() => ending.abort());
    const [perSecond] = await Promise.all([measuring, ...callers]);
    return perSecond;
  };
}

async function grantsPerSecond(store: EtcdStore, forMs: number): Promise<number> {
  await delay(forMs);
  const before = await read(store, 0);
  const startMs = performance.now();
  await delay(forMs);
  const after = await read(store, 0);
  return (1000 * (after - before)) / (performance.now() - startMs);
}

type Caller = { readonly caller: number; readonly max: number; readonly signal: AbortSignal };

/** A caller that wins already knows the new value, so its next grant takes a single request. */
async function takeGrants(store: EtcdStore, { caller, max, signal }: Caller): Promise<void> {
  while (!signal.aborted) {
    let value = await read(store, caller);
    while (!signal.aborted && value < max && (await addOneTo(value, store, caller))) value += 1;
    await delay(Math.random() * MAX_BACKOFF_MS, undefined, { signal }).catch(() => {});
  }
}

/** Returns false if the counter no longer has this value. */
async function addOneTo(value: number, store: EtcdStore, caller: number): Promise<boolean> {
  // These are the fields of `TxnRequest` in etcd's API. The first two bytes select a comparison of
  // values.
  const compare = `\u0010\u0003${field(3, KEY)}${field(7, textOf(value))}`;
  const put = field(2, field(1, KEY) + field(2, textOf(value + 1)));
  const response = await store.call(caller, "Txn", [compare, put]);
  // `succeeded` is omitted if it's false. It follows the gRPC prefix and the response's header.
  const headerEnd = 7 + response.charCodeAt(6);
  return response.startsWith("\u0010\u0001", headerEnd);
}

async function read(store: EtcdStore, caller: number): Promise<number> {
  const response = await store.call(caller, "Range", [KEY]);
  return Number(/count=(\d+);/.exec(response)?.[1]);
}

/** The markers let us find the value in a response without decoding it. */
function textOf(value: number): string {
  return `count=${value};`;
}

/** Encodes a Protobuf field that's shorter than 128 bytes. */
function field(number: number, bytes: string): string {
  return String.fromCharCode(8 * number + 2, bytes.length) + bytes;
}
