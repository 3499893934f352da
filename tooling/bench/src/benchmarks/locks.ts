// Measures lock handover between three competing processes. Each benchmark reports three values:
//
// - The main result is the time from killing the holder with SIGKILL until another process acquires
//   the lock.
// - `-stop` is the same measurement with SIGSTOP.
// - `-stale` is the number of steps that the stopped holder performs after SIGCONT, before its
//   abort signal fires.
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { findFreePorts } from "@quorate/testkit/ports";
import type { Benchmark, Sampler } from "../measure.ts";
import { etcd } from "../systems/etcd.ts";
import { builtCommand, quorate } from "../systems/quorate.ts";
import { redis } from "../systems/redis.ts";
import { type Deployment, on, type System } from "../systems/system.ts";

type Report = { readonly event: string; readonly atMs: number; readonly position: number };

const TTL_MS = 3000;
/** How long to keep watching the former lock holder after resuming it. */
const RESUMED_MS = 1000;
// The lock implementations to test, each with its backing system and the number of servers to
// start. `member` doesn't need any servers, because its contenders bootstrap their own cluster.
const contenders: readonly (readonly [kind: string, system: System, count: number])[] = [
  ["member", quorate(builtCommand), 0],
  ["service", quorate(builtCommand), 3],
  ["redlock", redis, 1],
  ["etcd", etcd, 3],
];

export const lockBenchmarks: readonly Benchmark[] = contenders.map(([kind, system, count]) => ({
  group: "lock",
  name: `lock-${kind}`,
  unit: "ms",
  comparedTo: kind === "etcd" ? undefined : "lock-etcd",
  needs: system.program && [system.program],
  open: on(system, (servers, resources) => handover(kind, servers, resources), count),
}));

async function handover(
  kind: string,
  servers: Deployment,
  resources: AsyncDisposableStack,
): Promise<Sampler> {
  if (servers.members.length > 1) await servers.leader();
  const ports =
    kind === "member" ? await findFreePorts(3) : servers.members.map(({ client }) => client);
  const children: ChildProcess[] = [];
  let reports: Report[] = [];
  const waitFor = (event: string, isWanted: (position: number) => boolean = () => true) =>
    servers.retry(async () => {
      const found = reports.find((report) => report.event === event && isWanted(report.position));
      if (found === undefined) {
        throw new Error(`no "${kind}" lock contender has reported "${event}"`);
      }
      return found;
    });
  const start = async (position: number) => {
    const args = [kind, TTL_MS, position, ...ports].map(String);
    const child = fork(join(import.meta.dirname, "../lock-contender.ts"), args, {
      cwd: servers.folder.path,
    });
    child.on("message", (report: Report) => reports.push({ ...report, position }));
    children[position] = child;
    await waitFor("ready", (each) => each === position);
  };
  const kill = async (child: ChildProcess | undefined) => {
    if (child?.kill("SIGKILL") === true) await once(child, "exit");
  };
  /** Signals the lock holder at a random point between two renewals, and times the handover. */
  const signalHolder = async (signal: NodeJS.Signals) => {
    await delay(200 + (Math.random() * TTL_MS) / 3);
    reports = [];
    const { position } = await waitFor("acts");
    const signalledAtMs = Date.now();
    children[position]?.kill(signal);
    const successor = await waitFor("holds", (each) => each !== position);
    return { position, ms: successor.atMs - signalledAtMs };
  };
  resources.defer(async () => {
    await Promise.all(children.map(kill));
  });
  await Promise.all([0, 1, 2].map(start));
  return async (_sampleMs, isWarmUp) => {
    if (isWarmUp) return 0;
    const killed = await signalHolder("SIGKILL");
    await start(killed.position);
    const { position, ms } = await signalHolder("SIGSTOP");
    reports = [];
    children[position]?.kill("SIGCONT");
    await delay(RESUMED_MS);
    const steps = reports.filter(
      (report) => report.event === "acts" && report.position === position,
    ).length;
    // Restart the former holder if it hasn't noticed that it lost the lock, or it would interfere
    // with the next sample.
    if (!reports.some(({ event }) => event === "lost")) {
      await kill(children[position]);
      await start(position);
    }
    return { value: killed.ms, details: { stop: [ms, "ms"], stale: [steps, "steps"] } };
  };
}
