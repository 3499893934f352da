// The handover of a lock among three processes: from SIGKILL of the holder until another one holds it, and `-stop` the same for SIGSTOP.
// `-stale` counts the steps that the stopped holder takes after SIGCONT, because its signal is not aborted yet.
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { findFreePorts } from "@quorate/demo/ports";
import type { Benchmark, Sampler } from "../measure.ts";
import { etcd } from "../systems/etcd.ts";
import { builtCommand, quorate } from "../systems/quorate.ts";
import { redis } from "../systems/redis.ts";
import { type Deployment, on, type System } from "../systems/system.ts";

type Report = { readonly event: string; readonly atMs: number; readonly position: number };

const TTL_MS = 3000;
/** The time for which a resumed holder is observed. */
const RESUMED_MS = 1000;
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
  const next = (event: string, isMeant: (position: number) => boolean = () => true) =>
    servers.retry(async () => {
      const found = reports.find((report) => report.event === event && isMeant(report.position));
      if (found === undefined) throw new Error(`no contender of ${kind} reports "${event}"`);
      return found;
    });
  const start = async (position: number) => {
    const args = [kind, TTL_MS, position, ...ports].map(String);
    const child = fork(join(import.meta.dirname, "../lock-contender.ts"), args, {
      cwd: servers.folder.path,
    });
    children[position] = child.on("message", (report: Report) =>
      reports.push({ ...report, position }),
    );
    await next("ready", (each) => each === position);
  };
  const kill = async (child: ChildProcess | undefined) =>
    child?.kill("SIGKILL") === true && once(child, "exit");
  /** Signals the holder at a random moment between two renewals. */
  const strike = async (signal: NodeJS.Signals) => {
    await delay(200 + (Math.random() * TTL_MS) / 3);
    reports = [];
    const { position } = await next("acts");
    const struckAt = Date.now();
    children[position]?.kill(signal);
    return { position, ms: (await next("holds", (each) => each !== position)).atMs - struckAt };
  };
  resources.defer(async () => void (await Promise.all(children.map(kill))));
  await Promise.all([0, 1, 2].map(start));
  return async (_sampleMs, isWarmUp) => {
    if (isWarmUp) return 0;
    const killed = await strike("SIGKILL");
    await start(killed.position);
    const { position, ms } = await strike("SIGSTOP");
    reports = [];
    children[position]?.kill("SIGCONT");
    await delay(RESUMED_MS);
    const steps = reports.filter(
      (report) => report.event === "acts" && report.position === position,
    ).length;
    // A holder that has not noticed the loss would disturb the next sample.
    if (!reports.some(({ event }) => event === "lost"))
      await kill(children[position]).then(() => start(position));
    return { value: killed.ms, details: { stop: [ms, "ms"], stale: [steps, "steps"] } };
  };
}
