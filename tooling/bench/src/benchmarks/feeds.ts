// Measures the counter service's change feed:
//
// - `feed-prefix-N` is the time to copy the 100 registers under one prefix, in a table that has N
//   others. It shouldn't depend on N.
// - `feed-writer-N` is the rate at which a reader receives one busy client's writes of N bytes.
//   `-share` is that rate as a percentage of the writer's, and is close to 100 if it keeps up.
import assert from "node:assert";
import { codeOf } from "@quorate/contracts";
import { closedLoop } from "../load.ts";
import { type Benchmark, SAMPLE_LENGTH, type Sampler } from "../measure.ts";
import { builtCommand, quorate } from "../systems/quorate.ts";
import { connectToLeader, fillRegisters, type ServiceClient } from "../systems/service-client.ts";
import { type Deployment, on, smallValue } from "../systems/system.ts";
import { scaledCount } from "../workloads.ts";

const COPIED_KEYS = 100;
const WRITES_IN_FLIGHT = 64;
const [FEW_KEYS, MANY_KEYS] = [2000, 200_000];
/** The key of the write that tells the reader to stop. */
const LAST_KEY = "last";

export function feedBenchmarks(): readonly Benchmark[] {
  const copies = [FEW_KEYS, MANY_KEYS].map((keys) => ({
    group: "feed-prefix",
    name: `feed-prefix-${keys}`,
    unit: "ms",
    comparedTo: keys === FEW_KEYS ? undefined : `feed-prefix-${FEW_KEYS}`,
    open: on(quorate(builtCommand), (servers) => copyPrefix(servers, keys)),
  }));
  const readers = [128, 4096].map((valueBytes) => ({
    group: "feed-writer",
    name: `feed-writer-${valueBytes}`,
    unit: "writes/s",
    open: on(quorate(builtCommand), (servers) => followWriter(servers, "v".repeat(valueBytes))),
  }));
  return [...copies, ...readers];
}

function copyPrefix(servers: Deployment, otherKeys: number): Sampler {
  return async (sampleMs, isWarmUp) => {
    if (isWarmUp) {
      await using client = await connectToLeader(servers);
      const count = scaledCount(otherKeys / 2, sampleMs);
      await fillRegisters(client, { prefix: "a/", count, value: smallValue });
      await fillRegisters(client, { prefix: "m/", count: COPIED_KEYS, value: smallValue });
      await fillRegisters(client, { prefix: "z/", count, value: smallValue });
    }
    const { leader } = await servers.roles();
    const url = `http://127.0.0.1:${leader.http}/v1/changes/registers?prefix=m/`;
    const { latenciesMs } = await closedLoop(() => readCopy(url), 1, SAMPLE_LENGTH * sampleMs);
    return latenciesMs.p50;
  };
}

/** Reads a feed over HTTP up to its first cursor, which marks the end of the initial copy. */
async function readCopy(url: string): Promise<void> {
  const { body } = await fetch(url);
  let text = "";
  for await (const chunk of body?.pipeThrough(new TextDecoderStream()) ?? []) {
    text += chunk;
    if (text.includes('"cursor"') && text.endsWith("\n\n")) break;
  }
  assert.equal(text.match(/"key"/g)?.length, COPIED_KEYS, "the copy has the wrong number of keys");
}

function followWriter(servers: Deployment, value: string): Sampler {
  return async (sampleMs) => {
    await using writer = await connectToLeader(servers);
    await using reader = await connectToLeader(servers);
    const write = (key: number | string) => writer.call.registers.set({ key: String(key), value });
    const writeAll = async () => {
      const { perSecond } = await closedLoop(write, WRITES_IN_FLIGHT, SAMPLE_LENGTH * sampleMs);
      await write(LAST_KEY);
      return perSecond;
    };
    const after = await currentCursor(reader);

    const [read, written] = await Promise.all([readPerSecond(reader, after), writeAll()]);
    return { value: read, details: { share: [(100 * read) / written, "%"] } };
  };
}

async function currentCursor(reader: ServiceClient): Promise<string> {
  for await (const { cursor } of reader.changes.registers.registers()) {
    if (cursor !== undefined) return cursor;
  }
  return assert.fail("the feed ended during its initial copy");
}

/** Follows the feed until the last write arrives, or until the reader is too far behind. */
async function readPerSecond(reader: ServiceClient, after: string): Promise<number> {
  const startMs = performance.now();
  let count = 0;
  try {
    for await (const { writes } of reader.changes.registers.registers({ after })) {
      if (writes.some(({ key }) => key === LAST_KEY)) break;
      count += writes.length;
    }
  } catch (error) {
    if (codeOf(error) !== "QUORATE_CURSOR_EXPIRED") throw error;
  }
  return (1000 * count) / (performance.now() - startMs);
}
