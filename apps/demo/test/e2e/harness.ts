// Helpers for tests with real server processes. They start clusters, send requests to a single
// node, and end every process with its test.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { type IncomingMessage, request as httpRequest } from "node:http";
import { text as readText } from "node:stream/consumers";
import { connect, type StateClient } from "@quorate/client";
import type { ServiceState } from "@quorate/counter";
import { byDepth } from "@quorate/repo/depth";
import { onTestFinished } from "vitest";
import { Cluster } from "../../src/cluster.ts";
import { Observer } from "../../src/observer.ts";
import { serverCommand } from "../../src/server-command.ts";
import { until } from "../../src/wait.ts";

export type TestCluster = {
  readonly cluster: Cluster;
  readonly observer: Observer;
  readonly client: StateClient<ServiceState>;
};

export type TransportName = "tcp" | "tcp+tls" | "nats";

/**
 * The command that starts a node. The fast tests run the source, and the rest run the built bundle.
 */
export const testedCommand = serverCommand();

export const allTransports: readonly TransportName[] = ["tcp", "tcp+tls", "nats"];

/** For scenarios that hardly depend on the transport. A deep run repeats them over all. */
export const transports: readonly TransportName[] = byDepth({
  normal: ["tcp"],
  deep: allTransports,
});

/** For scenarios that the system tests also cover, so that only a deep run needs to repeat them. */
export const deepTransports: readonly TransportName[] = byDepth({
  normal: [],
  deep: allTransports,
});

/** Registers the function that stops a cluster. By default, it runs when the test finishes. */
type Defer = (close: () => Promise<void>) => void;

/** Writes the configuration of a cluster, but starts no process. */
export async function prepareCluster(
  nodes = 3,
  transport: TransportName = "tcp",
  defer: Defer = onTestFinished,
): Promise<TestCluster> {
  const cluster = await Cluster.create({
    command: testedCommand,
    nodes,
    transport,
    storage: "file",
  });
  const observer = new Observer(cluster);
  const client = connect<ServiceState>({ endpoints: cluster.urls, timeoutMs: 20_000 });
  defer(async () => {
    await client.close();
    await cluster.close();
  });
  return { cluster, observer, client };
}

/** Starts a cluster and waits for a leader. */
export async function startCluster(
  nodes = 3,
  transport: TransportName = "tcp",
  defer: Defer = onTestFinished,
): Promise<TestCluster> {
  const prepared = await prepareCluster(nodes, transport, defer);
  await prepared.cluster.startAll();
  // Wait until every node has the first entry. Otherwise a test could kill the only node that has
  // stored the first entry of the cluster.
  await prepared.observer.settled(1);
  return prepared;
}

/**
 * Waits until every node lists `id` as a voter, and `id` has applied everything that was committed
 * before the call.
 */
export async function toBeVoter(
  { cluster, observer }: Omit<TestCluster, "client">,
  id: string,
): Promise<void> {
  // Until the node's new store is recorded in the log, the node is still listed as a voter with its
  // old store. It applies entries only after that record, so wait for those first.
  await observer.applied((await observer.leader()).commitIndex, [id]);
  await until(
    { what: `${id} to be a voter that has caught up`, withinMs: 30_000, everyMs: 50 },
    async () => {
      const statuses = await observer.statuses();
      if (statuses.size < cluster.members.length) return undefined;
      const isVoter = [...statuses.values()].every(({ members }) =>
        members.some((one) => one.id === id && one.voter),
      );
      return isVoter ? true : undefined;
    },
  );
}

/** Runs a command of `quorate` in a child process, and waits until it exits. */
export async function quorate(
  args: readonly string[],
): Promise<{ readonly exitCode: number | null; readonly stdout: string; readonly stderr: string }> {
  const [program, ...first] = testedCommand;
  const child = spawn(program, [...first, ...args], { stdio: ["ignore", "pipe", "pipe"] });
  const ended = once(child, "close") as Promise<[number | null]>;
  const [[exitCode], stdout, stderr] = await Promise.all([
    ended,
    readText(child.stdout),
    readText(child.stderr),
  ]);
  return { exitCode, stdout, stderr };
}

/** Sends one request to one node, without following redirects. */
export async function ask(
  url: string,
  path: string,
  request: {
    readonly method?: string;
    readonly body?: unknown;
    readonly headers?: Readonly<Record<string, string>>;
  } = {},
): Promise<{
  readonly status: number;
  readonly headers: Headers;
  readonly body: Readonly<Record<string, unknown>>;
}> {
  const { method = "GET", body, headers = {} } = request;
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const sent = httpRequest(url + path, {
      method,
      headers: body === undefined ? headers : { "content-type": "application/json", ...headers },
      // `fetch` could reuse a connection that the node has closed, for example at a restart.
      agent: false,
      signal: AbortSignal.timeout(15_000),
    });
    sent.on("response", resolve).on("error", reject);
    sent.end(JSON.stringify(body));
  });
  const text = await readText(response);
  const fields = Object.entries(response.headers);
  // Every response body of the service is a JSON object.
  return {
    status: response.statusCode ?? 0,
    headers: new Headers(fields.map(([name, value]): [string, string] => [name, String(value)])),
    body: text === "" ? {} : JSON.parse(text),
  };
}

/** Members other than `id`. */
export function others(cluster: Cluster, id: string): readonly string[] {
  return cluster.members.map((member) => member.id).filter((member) => member !== id);
}

/** Runs `work` for the numbers 1 to `count`, at most `concurrency` at a time. */
export async function inParallel(
  count: number,
  concurrency: number,
  work: (each: number) => Promise<void>,
): Promise<void> {
  let next = 1;
  const worker = async (): Promise<void> => {
    while (next <= count) {
      const each = next;
      next += 1;
      await work(each);
    }
  };
  await Promise.all(Array.from({ length: concurrency }, worker));
}
