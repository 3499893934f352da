// Compares `RaftNode` with hashicorp/raft, and each alternative adapter with the standard one.
import { randomBytes } from "node:crypto";
import type { Plan } from "../library/member.ts";
import { firstWrites, steady } from "../library/samplers.ts";
import type { Benchmark } from "../measure.ts";
import {
  hashicorp,
  type NodeCommand,
  raftNode,
  startBroker,
  withBuiltPackages,
} from "../systems/library.ts";
import { separately, sharing, type System } from "../systems/system.ts";

type Loads = Readonly<Record<string, Partial<Plan>>>;

const smallLoads: Loads = {
  "write-1": { inFlight: 1 },
  "write-16": { inFlight: 16 },
  "write-256": { inFlight: 256 },
  "forward-1": { operation: "forward", inFlight: 1 },
  "forward-256": { operation: "forward", inFlight: 256 },
  "read-1": { operation: "read", inFlight: 1 },
  "read-256": { operation: "read", inFlight: 256 },
};
const mediumLoads: Loads = { medium: { commandBytes: 4096, inFlight: 256 } };
const largeLoads: Loads = {
  large: { commandBytes: 512 * 1024, keys: 8, inFlight: 4 },
  bulk: { commandBytes: 512 * 1024, keys: 8, inFlight: 32 },
};
/** The workloads that also run on hashicorp/raft with a log that only fsyncs once per batch. */
const idealLogLoads = new Set(["write-1", "write-256", "medium", "bulk"]);

export function libraryBenchmarks(node: NodeCommand = withBuiltPackages): readonly Benchmark[] {
  const ours = raftNode(node);
  return [
    ...smallCommands("library-small", node),
    ...steadyLoads("library-medium", mediumLoads, { ours }),
    ...steadyLoads("library-large", largeLoads, { ours, tuning: { cachedEntries: 64 } }),
    ...besideHashicorp(
      { name: "library-cold", group: "library-cold", unit: "writes/s" },
      {
        ours: separately(ours, firstWrites),
        // Match Quorate's election timeout. With a longer one, hashicorp/raft's startup time would
        // mostly reflect that setting.
        theirs: separately(hashicorp({ electionTimeoutMs: 150 }), firstWrites),
      },
    ),
  ];
}

/**
 * Schedules each adapter benchmark right next to its baseline, because the host's performance
 * drifts over time.
 */
function smallCommands(group: string, node: NodeCommand): readonly Benchmark[] {
  const adapters = otherAdapters(group, node);
  return steadyLoads(group, smallLoads, { ours: raftNode(node) }).flatMap((benchmark) => [
    ...adapters.filter(({ comparedTo }) => comparedTo === benchmark.name),
    benchmark,
  ]);
}

function steadyLoads(
  group: string,
  loads: Loads,
  { ours, tuning }: { readonly ours: System; readonly tuning?: { readonly cachedEntries: number } },
): readonly Benchmark[] {
  const onOurs = sharing(ours);
  const onBoltDb = sharing(hashicorp(tuning));
  const onIdealLog = sharing(hashicorp({ ...tuning, hasIdealLog: true }));
  return Object.entries(loads).flatMap(([load, plan]) => {
    const unit = plan.operation === "read" ? "reads/s" : "writes/s";
    const row = { name: `library-${load}`, group, unit };
    const sampler = steady(plan);
    const pair = besideHashicorp(row, { ours: onOurs(sampler), theirs: onBoltDb(sampler) });
    if (!idealLogLoads.has(load)) return pair;
    const ideal: Benchmark = {
      ...row,
      name: `${row.name}-hashicorp-ideal`,
      comparedTo: row.name,
      needs: ["hashicorp/raft"],
      open: onIdealLog(sampler),
    };
    return [...pair, ideal];
  });
}

function otherAdapters(group: string, node: NodeCommand): readonly Benchmark[] {
  const clusters = {
    tls: sharing(raftNode(node, { secret: randomBytes(32).toString("base64") })),
    nats: sharing(async (resources) => raftNode(node, { natsUrl: await startBroker(resources) })),
    sqlite: sharing(raftNode(node, { storage: "sqlite" })),
    json: sharing(raftNode(node, { codec: "json" })),
  };
  return Object.entries(clusters).flatMap(([adapter, onCluster]) =>
    [1, 256].map((inFlight) => ({
      name: `library-${adapter}-${inFlight}`,
      group,
      unit: "writes/s",
      comparedTo: `library-write-${inFlight}`,
      needs: adapter === "nats" ? ["nats-server" as const] : [],
      open: onCluster(steady({ inFlight })),
    })),
  );
}

function besideHashicorp(
  row: Pick<Benchmark, "name" | "group" | "unit">,
  { ours, theirs }: Record<"ours" | "theirs", Benchmark["open"]>,
): readonly Benchmark[] {
  const theirName = `${row.name}-hashicorp`;
  return [
    { ...row, comparedTo: theirName, open: ours },
    { ...row, name: theirName, needs: ["hashicorp/raft"], open: theirs },
  ];
}
