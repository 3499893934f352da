// Wraps load generators that are written in C. They use very little CPU, which leaves more for the
// servers running on the same host.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { run, start } from "@quorate/testkit/processes";
import { foreignProgram } from "./foreign-programs.ts";
import { type Load, loadOf, type Sequence } from "./load.ts";
import type { Member } from "./systems/system.ts";

export interface Plan {
  /**
   * The total number of in-flight requests across all connections. Must be a multiple of
   * `connections`.
   */
  readonly inFlight: number;
  readonly connections: number;
  readonly forMs: number;
}

/** Generates load against a single server according to `plan`. */
export type NativeClient = (member: Member, plan: Plan) => Promise<Load>;

export interface HttpRequest {
  readonly url: string;
  /** Extra arguments to pass to h2load, such as headers. */
  readonly flags: readonly string[];
  /** Omit this to send a GET request. */
  readonly body?: string | Uint8Array;
  /** The only status that counts as a success. By default, any 2xx status does. */
  readonly status?: number;
}

/**
 * Generates HTTP load against a single server. It builds the request and checks the outcome, while
 * `send` decides how often the request is sent, and on which connections.
 */
export type HttpClient = (
  member: Member,
  send: (request: HttpRequest) => Promise<Load>,
) => Promise<Load>;

/** One line of h2load's log. */
export interface LoggedRequest {
  /** The time since the Unix epoch. */
  readonly sentAtMs: number;
  readonly latencyMs: number;
  readonly hasFailed: boolean;
}

export const LOG_FILE = "log";
const MIN_H2LOAD_MS = 200;
/** A server that hasn't responded within this time is assumed to have hung. */
export const DEADLINE_MS = 300_000;

/** Runs `client` on new connections for every sample. See also `kept-connections.ts`. */
export function reconnecting(client: HttpClient): NativeClient {
  return (member, plan) => client(member, (request) => h2load(request, plan));
}

async function h2load(request: HttpRequest, plan: Plan): Promise<Load> {
  const forMs = Math.max(MIN_H2LOAD_MS, Math.ceil(plan.forMs));
  const flags = [...concurrencyFlags(plan), `--duration=${forMs}ms`];
  // Set a deadline, because h2load never exits if a connection opens after the duration has
  // elapsed.
  const { latenciesMs, failed, output } = await runH2load(request, flags, forMs + 3000);
  if (latenciesMs.length === 0) {
    if (forMs > DEADLINE_MS) throw new Error(`no response from ${request.url}:\n${output}`);
    // On a busy host, the sample can end before the first request completes. The abandoned
    // connections are still queued at the server and would starve the retry too, so send one
    // request after them and wait for its response to know that the queue has drained.
    await h2loadOneByOne(request, { count: 1 });
    return h2load(request, { ...plan, forMs: 2 * forMs });
  }
  return { ...loadOf(latenciesMs, forMs), failed };
}

/** Sends the same request repeatedly, one at a time. Rejects if any request fails. */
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
  const args = [...flags, ...prepareArguments(request, folder.path)];
  const place = { cwd: folder.path, env, deadlineMs };
  const { exitCode, output } = await start([path, ...args], place).ended;
  const log = exitCode === 0 ? readFileSync(join(folder.path, LOG_FILE), "utf8") : "";
  const logged = parseLog(log, request);
  return {
    latenciesMs: logged.map(({ latencyMs }) => latencyMs),
    failed: logged.filter(({ hasFailed }) => hasFailed).length,
    output,
  };
}

export function concurrencyFlags({ inFlight, connections }: Plan): readonly string[] {
  return [`--clients=${connections}`, `--max-concurrent-streams=${inFlight / connections}`];
}

/** Saves the request's body in `directory`, and returns the arguments for running h2load there. */
export function prepareArguments(request: HttpRequest, directory: string): readonly string[] {
  const args = [`--log-file=${LOG_FILE}`, ...request.flags, request.url];
  if (request.body === undefined) return args;
  writeFileSync(join(directory, "body"), request.body);
  return ["--data=body", ...args];
}

/** Parses the complete lines of h2load's log, which are in the order that the requests finished. */
export function parseLog(log: string, request: HttpRequest): readonly LoggedRequest[] {
  const expected = String(request.status ?? 2);
  const lines = log.split("\n").slice(0, -1);
  return lines.map((line) => {
    // The status is -1 if there was no response.
    const [sentAtMicros, status, latencyMicros] = line.split("\t");
    return {
      sentAtMs: Number(sentAtMicros) / 1000,
      latencyMs: Number(latencyMicros) / 1000,
      hasFailed: !status?.startsWith(expected),
    };
  });
}

/** Returns a client that sends the same Redis command repeatedly and rejects on the first error. */
export function redisBenchmark(command: readonly string[]): NativeClient {
  // redis-benchmark takes a request count rather than a duration, so estimate the count from the
  // previous sample's throughput.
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
    // The columns are the command, requests per second, and then the mean, min, p50, p95, p99 and
    // max latency in ms.
    const columns = output.trimEnd().split("\n").at(-1)?.split('","') ?? [];
    const rate = Number(columns[1]);
    if (!Number.isFinite(rate)) {
      throw new Error(`couldn't find a request rate in the redis-benchmark output:\n${output}`);
    }
    perSecond = rate;
    return {
      completed,
      perSecond,
      latenciesMs: { p50: Number(columns[4]), p99: Number(columns[6]) },
      allLatenciesMs: [],
    };
  };
}
