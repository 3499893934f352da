// Benchmarks a two-node cluster with a witness. Compares its failover time with a three-node
// cluster's, and compares its latency with a slow S3 bucket and a fast one.
import assert from "node:assert";
import { S3Server, s3Credentials } from "@quorate/testkit/s3-server";
import { closedLoop, latencyOf, longestMsOf } from "../load.ts";
import { type Benchmark, SAMPLE_LENGTH } from "../measure.ts";
import { builtCommand, quorate, type ServiceStore } from "../systems/quorate.ts";
import { Deployment, smallValue } from "../systems/system.ts";
import { failover } from "./situations.ts";

/** The typical latency of an S3 request. */
const USUAL_MS = 50;
/**
 * Well above the noise, so that even a single call that waits on the bucket shows up in `longest`.
 */
const SLOW_MS = 1000;

type Command = () => readonly string[];
type Operation = (store: ServiceStore) => Promise<unknown>;

const write: Operation = (store) => store.put(0, "key", smallValue);
const read: Operation = (store) => store.get(0, "key");

/**
 * Returns the witness benchmarks. `command` supplies the command line for starting the counter
 * service.
 */
export function witnessBenchmarks(command: Command = builtCommand): Benchmark[] {
  const latencies = Object.entries({ write, read }).flatMap(([name, operation]) =>
    compared(`witness-${name}`, latency(command, operation, SLOW_MS), {
      suffix: "fast-bucket",
      open: latency(command, operation, 0),
    }),
  );
  const threeNodes = { suffix: "three-nodes", open: killedLeader(command, 3) };
  return [...compared("witness-failover", killedLeader(command, 2), threeNodes), ...latencies];
}

function compared(
  name: string,
  open: Benchmark["open"],
  other: { readonly suffix: string; readonly open: Benchmark["open"] },
): Benchmark[] {
  const common = { group: name, unit: "ms", needs: ["rclone"] } as const;
  const comparedTo = `${name}-${other.suffix}`;
  return [
    { ...common, name, comparedTo, open },
    { ...common, name: comparedTo, open: other.open },
  ];
}

/**
 * Measures failover after killing the leader. There's no warm-up, because every sample starts fresh
 * servers.
 */
function killedLeader(command: Command, nodes: number): Benchmark["open"] {
  return () => async (sampleMs, isWarmUp) => {
    if (isWarmUp) return Number.NaN;
    await using resources = new AsyncDisposableStack();
    const { s3, cluster } = await startCluster(resources, command, nodes);
    s3.latencyMs = USUAL_MS;
    const untilReady = () => untilWhole(cluster);
    const sample = failover(cluster, { signal: "SIGKILL", isIdle: false, untilReady });
    return await sample(sampleMs, false);
  };
}

function latency(command: Command, operation: Operation, bucketMs: number): Benchmark["open"] {
  return async (resources) => {
    const { s3, cluster } = await startCluster(resources, command, 2);
    s3.latencyMs = bucketMs;
    return async (sampleMs) => {
      // Make sure both nodes are voting. If a host stall had left one node running alone, it would
      // be faster than the pair we want to measure.
      await untilWhole(cluster);
      using store = await cluster.connect(1);
      await write(store);
      const load = await closedLoop(() => operation(store), 1, SAMPLE_LENGTH * sampleMs);
      const { value, details } = latencyOf(load);
      return { value, details: { ...details, longest: [longestMsOf(load), "ms"] } };
    };
  };
}

async function startCluster(resources: AsyncDisposableStack, command: Command, nodes: number) {
  Object.assign(process.env, s3Credentials);
  const s3 = resources.use(await S3Server.start());
  const system = quorate(command, {
    archive: s3.urlOf("bench"),
    archiveKey: "none",
    witness: nodes === 2,
  });
  const cluster = resources.use(await Deployment.start(system, nodes));
  await untilWhole(cluster);
  return { s3, cluster };
}

function untilWhole(cluster: Deployment): Promise<void> {
  return cluster.retry(async () => {
    const { leader } = await cluster.roles();
    const response = await fetch(`http://127.0.0.1:${leader.http}/v1/status`);
    const { tolerates } = Object(await response.json());
    assert(tolerates === 1, "the cluster can't tolerate a node failure yet");
  });
}
