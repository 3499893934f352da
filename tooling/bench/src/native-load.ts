// Generates load with programs that are written in C. They need little processor time, which leaves
// more for the servers on the same machine.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { run, start } from "@quorate/testkit/processes";
import { foreignProgram } from "./foreign-programs.ts";
import { type Load, loadOf, type Sequence } from "./load.ts";
import type { Member } from "./systems/system.ts";

export interface Plan {
  /**
   * The number of requests in flight on all connections together. It is a multiple of
   * `connections`.
   */
  readonly inFlight: number;
  readonly connections: number;
  readonly forMs: number;
}

/** Keeps requests to one server in flight. */
export type NativeClient = (member: Member, plan: Plan) => Promise<Load>;

export interface HttpRequest {
  readonly url: string;
  /** Further arguments of h2load, such as headers. */
  readonly flags: readonly string[];
  readonly body: string | Uint8Array;
}

const MIN_H2LOAD_MS = 200;
/** Only a server that hangs is silent for this long. */
const DEADLINE_MS = 300_000;

/** Repeats one request. `bodyBytes` is the size of the bodies of all responses. */
export async function h2load(
  request: HttpRequest,
  plan: Plan,
): Promise<Load & { readonly bodyBytes: number }> {
  const { inFlight, connections } = plan;
  const forMs = Math.max(MIN_H2LOAD_MS, Math.ceil(plan.forMs));
  const flags = [
    `--clients=${connections}`,
    `--max-concurrent-streams=${inFlight / connections}`,
    `--duration=${forMs}ms`,
  ];
  // h2load never exits if one of its connections opens after the end of the duration.
  const { latenciesMs, failed, output } = await runH2load(request, flags, forMs + 3000);
  if (latenciesMs.length === 0) {
    if (forMs > DEADLINE_MS) throw new Error(`no response from ${request.url}:\n${output}`);
    // On a busy machine, the sample may have been shorter than the first request. Its abandoned
    // connections are still in the server's queue, and would starve the next attempt too. One
    // request behind them ends when they are gone.
    await h2loadOneByOne(request, { count: 1 });
    return h2load(request, { ...plan, forMs: 2 * forMs });
  }
  const bodyBytes = Number(/\((\d+)\) data$/m.exec(output)?.[1]);
  return { ...loadOf(latenciesMs, forMs), failed, bodyBytes };
}

/** Repeats one request, with one in flight. Rejects if any request fails. */
export async function h2loadOneByOne(
  request: HttpRequest,
  { count, everyMs }: Sequence,
): Promise<Load> {
  const pace = everyMs === undefined ? [] : [`--rps=${1000 / everyMs}`];
  const flags = [`--requests=${count}`, ...pace];
  const startMs = performance.now();
  const { latenciesMs, failed, output } = await runH2load(request, flags, DEADLINE_MS);
  if (latenciesMs.length - failed < count) {
    throw new Error(`requests to ${request.url} failed:\n${output}`);
  }
  return loadOf(latenciesMs, performance.now() - startMs);
}

async function runH2load(request: HttpRequest, flags: readonly string[], deadlineMs: number) {
  const { path, env } = await foreignProgram("h2load");
  using folder = temporaryFolder("h2load");
  writeFileSync(join(folder.path, "body"), request.body);
  const args = [...flags, "--data=body", "--log-file=log", ...request.flags, request.url];
  const place = { cwd: folder.path, env, deadlineMs };
  const { exitCode, output } = await start([path, ...args], place).ended;
  // A line has the start time, the HTTP status (-1 without a response), and the latency in µs.
  const log = exitCode === 0 ? readFileSync(join(folder.path, "log"), "utf8") : "";
  const lines = log.split("\n").slice(0, -1);
  const columns = lines.map((line) => line.split("\t"));
  return {
    latenciesMs: columns.map(([, , micros]) => Number(micros) / 1000),
    failed: columns.filter(([, status]) => !status?.startsWith("2")).length,
    output,
  };
}

/** Returns a client that repeats a command of Redis. It rejects at the first error. */
export function redisBenchmark(command: readonly string[]): NativeClient {
  // redis-benchmark takes a number of requests, not a duration. The rate of the previous sample
  // converts the duration to that number.
  let perSecond = 20_000;
  return async ({ client }, { inFlight, connections, forMs }) => {
    const completed = inFlight * Math.ceil((perSecond * forMs) / 1000 / inFlight);
    const { path, env } = await foreignProgram("redis-benchmark");
    const options = {
      "-p": client,
      "-c": connections,
      "-P": inFlight / connections,
      "-n": completed,
    };
    const args = Object.entries(options).flat().map(String);
    const output = await run([path, "--csv", ...args, ...command], { env });
    // The columns: command, requests per second, and the mean, min, p50, p95, p99 and max in ms.
    const columns = output.trimEnd().split("\n").at(-1)?.split('","') ?? [];
    const rate = Number(columns[1]);
    if (!Number.isFinite(rate)) throw new Error(`redis-benchmark reports no rate:\n${output}`);
    perSecond = rate;
    return {
      completed,
      perSecond,
      latenciesMs: { p50: Number(columns[4]), p99: Number(columns[6]) },
      allLatenciesMs: [],
    };
  };
}
